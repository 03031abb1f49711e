// Each exception of the checks: the history that it accepts, and the nearest one that is refused.
import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import { historyOf, operation, operations, remove } from './testkit/compose-history.ts';

const alarmsIn = (runs, rest = {}, options = {}) => [
  ...new Set(checkHistory(historyOf(runs, rest), options).map((one) => one.class)),
];
const run = (id, own, more = {}) => ({ id, level: 'causal', nodes: { f: own }, ...more });
const clock = (entries) => new Map(Object.entries(entries));

const dotted = (write, writer, context = {}) => ({
  ...write,
  dot: { writer, count: 1 },
  context: clock(context),
});
const stamped = (text, time, context = {}) => ({
  ...operation(text),
  dot: { writer: 'lww', count: time },
  context: clock({ lww: time - 1, ...context }),
  stamp: { time, writer: 'w' },
});
/** A read of all siblings and tombstones of x. */
const read = (values, version) => ({
  kind: 'read',
  key: 'x',
  values,
  isPick: false,
  version: clock(version),
});
const atRest = (...values) => ({
  atRest: [{ place: 'storage', held: [{ key: 'x', values, isPick: false }] }],
});

test('[EX1] a stamped put stands beside the tombstone of an expiry that it has read, and of no delete', () => {
  const after = (writer, time) => [
    run('old', [stamped('w x1', 5)], { level: 'lww' }),
    run('gone', [dotted(remove('x', 'gone'), writer, { lww: 5 })]),
    run('new', [read(['gone'], { lww: 5, [writer]: 1 }), stamped('w x2', time)], {
      level: 'repeatable-read',
    }),
  ];
  expect(alarmsIn(after('expiry', 9))).toEqual([]);
  expect(alarmsIn(after('a', 9))).toEqual(['sibling-growth']);
  // This put does not outlast what has expired.
  expect(alarmsIn(after('expiry', 3))).toEqual(['sibling-growth']);
});

test('[EX1] that tombstone is read beside a stamped put whose context has it', () => {
  const beside = (writer) => [
    run('gone', [dotted(remove('x', 'gone'), writer)]),
    run('new', [stamped('w x2', 9, { [writer]: 1 })], { level: 'lww' }),
    run('reader', [read(['x2', 'gone'], { lww: 9, [writer]: 1 })]),
  ];
  expect(alarmsIn(beside('expiry'))).toEqual([]);
  expect(alarmsIn(beside('a'))).toEqual(['sibling-growth']);
});

const putAfterAbsence = (context) =>
  run('put', [read([], {}), dotted(operation('w x2'), 'c', context)]);

test("[EX2] a put's context may have an unseen value that a write of unknown outcome in it has replaced", () => {
  const after = (status, context) => [
    run('old', [dotted(operation('w x1'), 'a')]),
    run('gone', [dotted(remove('x', 'gone'), 'b', { a: 1 })], { status }),
    putAfterAbsence(context),
  ];
  expect(alarmsIn(after('unknown', { a: 1, b: 1 }))).toEqual([]);
  expect(alarmsIn(after('unknown', { a: 1 }))).toEqual(['lost-update']);
  expect(alarmsIn(after('abandoned', { a: 1, b: 1 }))).toEqual(['lost-update']);
});

test('[EX3] a put that has read its key removes an unseen delete, or a value that is replaced already', () => {
  const old = run('old', [dotted(operation('w x1'), 'a')]);
  const gone = (context) => run('gone', [dotted(remove('x', 'gone'), 'b', context)]);
  expect(alarmsIn([gone({}), putAfterAbsence({ b: 1 })])).toEqual([]);
  expect(alarmsIn([old, gone({ a: 1 }), putAfterAbsence({ a: 1, b: 1 })])).toEqual([]);
  expect(alarmsIn([old, gone({}), putAfterAbsence({ a: 1, b: 1 })])).toEqual(['lost-update']);
});

test('[EX4] a delete, and a put that has not read its key, replace an unseen value', () => {
  const old = run('old', operations('w x1'));
  expect(alarmsIn([old, run('put', operations('w x2'))], atRest('x2'))).toEqual([]);
  expect(alarmsIn([old, run('gone', [operation('r x0'), remove('x', 'gone')])], atRest())).toEqual(
    [],
  );
  expect(alarmsIn([old, run('put', operations('r x0, w x2'))], atRest('x2'))).toEqual([
    'lost-update',
  ]);
});

test('[EX5] an attempt reads an uncommitted write only if it takes no effect itself', () => {
  const writer = run('writer', operations('w x1'), { status: 'abandoned' });
  const reader = (status) => run('reader', operations('r x1'), { status });
  expect(alarmsIn([writer, reader('abandoned')])).toEqual([]);
  expect(alarmsIn([writer, reader('committed')])).toEqual(['dirty-read']);
});

test('[EX6] a put is visible without its commit only if it was flushed', () => {
  const failing = (more) =>
    run('writer', [{ ...operation('w x1'), ...more }], { status: 'abandoned' });
  expect(alarmsIn([failing({ status: 'ok' })], atRest('x1'))).toEqual([]);
  expect(alarmsIn([failing({})], atRest('x1'))).toEqual(['resurrected']);
});

test('[EX7] a write of unknown outcome is there or not', () => {
  const writer = (status) => [run('writer', operations('w x1'), { status })];
  expect(alarmsIn(writer('unknown'), atRest('x1'))).toEqual([]);
  expect(alarmsIn(writer('unknown'), atRest())).toEqual([]);
  expect(alarmsIn(writer('committed'), atRest())).toEqual(['lost-write']);
  expect(alarmsIn(writer('abandoned'), atRest('x1'))).toEqual(['resurrected']);
});

test("[EX8] only at lww does another session's later put or delete hide an own put", () => {
  const hidden = (level, other, found) => [
    run('other', [other], { level }),
    run('own', operations(`w x1, r ${found}`), { level }),
  ];
  for (const [other, found] of [
    [operation('w x2'), 'x2'],
    [remove('x', 'gone'), 'x0'],
  ]) {
    expect(alarmsIn(hidden('lww', other, found))).toEqual([]);
  }
  expect(alarmsIn(hidden('repeatable-read', remove('x', 'gone'), 'x0'))).toEqual([
    'own-write-lost',
  ]);
  const complete = [operation('w x1'), { ...operation('r x2'), isPick: false }];
  const beside = (level) => [
    run('other', operations('w x2'), { level }),
    run('own', complete, { level }),
  ];
  expect(alarmsIn(beside('lww'))).toEqual([]);
  expect(alarmsIn(beside('repeatable-read'))).toEqual(['own-write-lost']);
});

test("[EX9] only at lww may a stamp be below that of an upstream function's read", () => {
  const below = (level, nodes) => [
    run('old', [stamped('w x1', 5)], { level }),
    { id: 'new', level, nodes },
  ];
  const [seen, put] = [operation('r x1'), stamped('w x2', 3)];
  expect(alarmsIn(below('lww', { f: [seen], g: [put] }))).toEqual([]);
  expect(alarmsIn(below('lww', { f: [seen, put] }))).toEqual(['clock-inversion']);
  expect(alarmsIn(below('repeatable-read', { f: [seen], g: [put] }))).toEqual(['clock-inversion']);
});

test.each(['repeatable-read', 'causal-cut'])(
  '[EX10] at %s branches read two versions only in an attempt that does not commit',
  (level) => {
    const nodes = { f: operations('r x0'), g: operations('r x1') };
    const alarms = (more) =>
      alarmsIn(
        [run('put', operations('w x1')), { id: 'both', level, nodes, ...more }],
        {},
        { isCutPinned: true },
      );
    expect(alarms({ edges: [], status: 'abandoned' })).toEqual([]);
    expect(alarms({ edges: [], status: 'committed' })).toContain('join-conflict');
    expect(alarms({ status: 'abandoned' })).toContain('non-repeatable-read');
  },
);

test('[EX11] a plain get shows one sibling, and a get of siblings all', () => {
  const siblings = [run('a', operations('w x1, w y1')), run('b', operations('r x0, w x2'))];
  const reader = (isPick) => run('reader', [operation('r y1'), { ...operation('r x2'), isPick }]);
  expect(alarmsIn([...siblings, reader(true)])).toEqual([]);
  expect(alarmsIn([...siblings, reader(false)])).toEqual(['monotonic-writes']);
});

test('[EX12] a write at lww brings no dependencies', () => {
  const after = (level) => [
    run('writer', operations('w x1, w y1'), { level }),
    run('reader', operations('r y1, r x0')),
  ];
  expect(alarmsIn(after('lww'))).toEqual([]);
  expect(alarmsIn(after('causal'))).toEqual(['monotonic-writes']);
});
