import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import type { Invocation, Level, Operation, RecordedHistory, WriteOperation } from './history.ts';
import { historyOf, operations, runsHistory } from './testkit/compose-history.ts';

const classesOf = (history: RecordedHistory): readonly string[] =>
  checkHistory(history).map((found) => found.class);
const serial = (text: string): RecordedHistory => runsHistory(text, 'serializable');
const REFUSED = ['no-serial-order'];

/** Changes the invocations, in their order. */
const changed = (history: RecordedHistory, ...changes: Partial<Invocation>[]): RecordedHistory => ({
  ...history,
  invocations: history.invocations.map((invocation, index) => ({
    ...invocation,
    ...changes[index],
  })),
});

test.each([
  ['a lost update', '[r x0, w x1] | [r x1, w x2]', '[r x0, w x1] | [r x0, w x2]'],
  ['write skew', '[r y0, w x1] | [r x1, w y1]', '[r y0, w x1] | [r x0, w y1]'],
  [
    'a long fork',
    '[w x1] | [w y1] | [r x1, r y0] | [r y1, r x1]',
    '[w x1] | [w y1] | [r x1, r y0] | [r y1, r x0]',
  ],
  [
    'a reader that contradicts the only order of two writers',
    '[r x0, r y0, w y1] | [r x0, w x1] | [r x1, r y1]',
    '[r x0, r y0, w y1] | [r x0, w x1] | [r x1, r y0]',
  ],
])('[SER1] %s has no serial order, and passes at causal-cut', (_, accepted, refused) => {
  expect(classesOf(serial(accepted))).toEqual([]);
  expect(classesOf(serial(refused))).toEqual(REFUSED);
  expect(classesOf(runsHistory(refused, 'causal-cut'))).toEqual([]);
});

test('[SER1] the order fits real time, and the sentence gives each reason', () => {
  const history = serial('[r y0, w x1] | [w y1] | [r x0]');
  const at = (begunAtUs: number) => changed(history, {}, { answeredAtUs: 5 }, { begunAtUs });
  expect(classesOf(at(5))).toEqual([]);
  expect(checkHistory(at(6)).map(({ sentence }) => sentence)).toEqual([
    'No serial order fits: s0.0/1/f[0] got nothing at y and did not see s1.0/1/f[0] put y1 at y; ' +
      's1.0 was answered before s2.0 began; ' +
      's2.0/1/f[0] got nothing at x and did not see s0.0/1/f[1] put x1 at x',
  ]);
});

test('[SER1] the reads behind an error count, and those of another abandoned attempt do not', () => {
  const history = serial('[w x1] | [w y1] | [r x1, r y0] | [r y1, r x0]');
  const attempts = [{ number: 1, status: 'abandoned' }] as const;
  const having = (thrownBy?: string): RecordedHistory =>
    changed(history, {}, {}, { attempts, answers: [{ status: 'failed', thrownBy }] });
  expect(classesOf(having())).toEqual([]);
  expect(classesOf(having('f'))).toEqual(REFUSED);
});

test('[SER1] a run of unknown outcome counts once its write was read', () => {
  const unknown: Partial<Invocation> = { attempts: [{ number: 1, status: 'unknown' }] };
  const skew = '[r y0, w x1] | [r x0, w y1]';
  expect(classesOf(changed(serial(skew), unknown))).toEqual([]);
  expect(classesOf(changed(serial(`${skew} | [r x1]`), unknown))).toEqual(REFUSED);
});

const put = (writer: string, ...replaced: string[]): WriteOperation => ({
  kind: 'write',
  key: 'x',
  value: writer,
  effect: { kind: 'put' },
  dot: { writer, count: 1 },
  context: new Map(replaced.map((one) => [one, 1])),
});

test('[SER1] versions order merges and blind puts', () => {
  const of = (...runs: Operation[][]) =>
    classesOf(
      historyOf(runs.map((f, n) => ({ id: `i${n}`, level: 'serializable', nodes: { f } }))),
    );
  expect(of([put('a')], [put('b', 'a')])).toEqual([]);
  expect(of([put('a')], [put('b')])).toEqual(REFUSED);
  const add: Operation = { ...put('a'), effect: { kind: 'max', value: 1 } };
  const sum = (...seen: string[]): Operation => ({
    kind: 'read',
    key: 'x',
    isPick: false,
    version: new Map(seen.map((one) => [one, 1])),
  });
  const adder = [...operations('r y0'), add];
  expect(of(adder, [sum('a'), ...operations('w y1')])).toEqual([]);
  expect(of(adder, [sum(), ...operations('w y1')])).toEqual(REFUSED);
});

test.each<Level>(['lww', 'causal'])('[SER2] at %s validated updates are never lost', (level) => {
  const of = (isValidated: boolean, ...runs: string[]) =>
    classesOf(
      historyOf(
        runs.map((text, n) => ({
          id: `i${n}`,
          level,
          nodes: { f: operations(text).map((operation) => ({ ...operation, isValidated })) },
        })),
      ),
    );
  expect(of(true, 'r x0, w x1', 'r x1, w x2', 'r x2, w x3')).toEqual([]);
  expect(of(true, 'r x0, w x1', 'r x1, w x2', 'r x1, w x3')).toEqual(REFUSED);
  expect(of(true, 'r x0, w x1', 'r x0, w x2')).toEqual(REFUSED);
  expect(of(false, 'r x0, w x1', 'r x0, w x2')).toEqual([]);
});

test('[SER3] a validated read sees what a run at another level wrote before', () => {
  const at = (begunAtUs: number) =>
    classesOf(changed(serial('[w x1] | [r x0]'), { level: 'lww', answeredAtUs: 5 }, { begunAtUs }));
  expect(at(4)).toEqual([]);
  expect(at(6)).toEqual(['stale-validated-read']);
});

test('[EX13] a plain put may stand beside a validated one that it overlaps', () => {
  const history = serial('[r x0, w x1] | [r x0, w x2]');
  expect(classesOf(changed(history, { level: 'causal' }))).toEqual([]);
  expect(classesOf(history)).toEqual(REFUSED);
});

test('[EX14] a blind validated put replaces what its session has not read', () => {
  const at = (level: Level) =>
    classesOf(
      historyOf([
        { id: 'reader', level, nodes: { f: operations('r x0') } },
        { id: 'other', level, nodes: { f: [put('a')] } },
        { id: 'blind', level, nodes: { f: [put('b', 'a')] }, continues: 'reader' },
      ]),
    );
  expect(at('serializable')).toEqual([]);
  expect(at('causal-cut')).toEqual(['lost-update']);
});
