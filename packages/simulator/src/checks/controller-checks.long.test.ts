// The checks of the controller's services on histories written by hand: each accepted one beside its
// rejected neighbours.
import { expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { effectKeysOf } from '../schedule/service-steps.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';
import { checkAccepted } from './check-accepted.ts';
import { checkBatches, checkCopies } from './check-changes.ts';
import { checkJointLog } from './check-joint-log.ts';
import { checkSchedules } from './check-schedules.ts';

const kindsOf = (violations) => violations.map(({ kind }) => kind);
const saved = (atMs, keys, term = 1) => ({
  kind: 'controller-saved',
  atUs: atMs * 1000,
  term,
  keys,
});
const requested = (what, fields) => ({
  kind: 'requested',
  what,
  name: 'x',
  outcome: 'ok',
  ...fields,
});
/** Each name with its count and its two marks. */
const effects = (left, healedAtMs = 0) => ({
  kind: 'effects',
  healedAtMs,
  values: new Map(
    Object.entries(left).flatMap(([name, values]) =>
      effectKeysOf(name).map((key, at) => [key, `${values[at]}`]),
    ),
  ),
});

test('[SVC1] a 202 is durable, is found, and takes effect once and whole', () => {
  const [record, answer] = [
    saved(0, ['accepted/i']),
    requested('accept', { run: 'i', isAccepted: true }),
  ];
  const judge = ({ start = [record, answer], left = { x: [1, 7, 7] }, ...found }) => {
    const last = { kind: 'looked-up', name: 'x', status: 'succeeded', output: '7', isLast: true };
    return kindsOf(checkAccepted([...start, { ...last, ...found }, effects(left)]));
  };
  expect(judge({})).toEqual([]);
  expect(judge({ start: [answer, record] })).toEqual(['accepted-early']);
  expect(judge({ left: { x: [2, 7, 7] } })).toEqual(['accepted-effect']);
  expect(judge({ left: { x: [1, 7, 8] } })).toEqual(['accepted-effect']);
  expect(judge({ left: {} })).toContain('accepted-effect');
  for (const found of [{ status: undefined }, { status: 'running' }, { output: '8' }])
    expect(judge(found)).toEqual(['accepted-status']);
  expect(judge({ status: 'running', isLast: false })).toEqual([]);
});

test('[SVC14] nothing is left of notes and ended runs', () => {
  const judge = (keys) => kindsOf(checkAccepted([{ kind: 'outdated-records', keys }, effects({})]));
  expect([judge([]), judge(['accepted/i'])]).toEqual([[], ['outdated-record']]);
});

const timeAt = (second) => new Date(WALL_START_MS + second * 1000).toISOString();
const runAt = (second, { tookMs = 10, keys = ['schedule/x'], atMs = second * 1000 } = {}) => [
  saved(second * 1000, [`accepted/i${second}`, ...keys]),
  {
    kind: 'service-call',
    run: `i${second}`,
    name: 'x',
    scheduledAt: timeAt(second),
    atUs: atMs * 1000,
  },
  saved(second * 1000 + tookMs, [`history/i${second}`]),
];

function judgeSchedule(entries, { count = 1, healedAtMs = 0, workMs = 1 } = {}) {
  const left = entries.flatMap(({ scheduledAt, atUs }) =>
    scheduledAt ? [[`x@${scheduledAt}`, [count, atUs, atUs]]] : [],
  );
  const history = [
    requested('schedule'),
    ...entries,
    effects(Object.fromEntries(left), WALL_START_MS + healedAtMs),
  ];
  const clients = [[{ do: 'schedule', name: 'x', workMs, due: { everyMs: 1_000 } }]];
  return kindsOf(checkSchedules(history, { ...FAULT_FREE_SCENARIO, clients }));
}

test('[SVC2] a due time runs once with its mark, and the schedule continues', () => {
  expect(judgeSchedule([...runAt(1), ...runAt(2)])).toEqual([]);
  expect(judgeSchedule(runAt(1), { count: 2 })).toEqual(['due-time']);
  expect(judgeSchedule(runAt(1, { keys: [] }))).toEqual(['due-time']);
  expect(judgeSchedule(runAt(1), { healedAtMs: 1_500 })).toEqual(['stopped']);
});

test('[SVC2] due times run neither early nor out of turn', () => {
  expect(judgeSchedule(runAt(1, { atMs: 999 }))).toEqual(['due-time']);
  expect(judgeSchedule([...runAt(1, { atMs: 2_100 }), ...runAt(2, { atMs: 2_200 })])).toEqual([]);
  expect(judgeSchedule([...runAt(1, { atMs: 2_100 }), ...runAt(2)])).toEqual(['out-of-turn']);
});

test('[SVC8] the times during a slow run are skipped, and so are those that are five minutes old', () => {
  const slow = runAt(1, { tookMs: 2_500 });
  expect(judgeSchedule([...slow, ...runAt(4)], { workMs: 2_500 })).toEqual([]);
  const late = runAt(2, { atMs: 3_600 });
  expect(judgeSchedule([...slow, ...late], { workMs: 2_500 })).toEqual(['not-skipped']);
  const before = [...runAt(1), { kind: 'clock-set', atUs: 1_500_000, byMs: 400_000 }];
  expect(judgeSchedule([...before, ...runAt(401, { atMs: 1_600 })])).toEqual([]);
  expect(judgeSchedule([...before, ...runAt(2, { atMs: 1_600 })])).toEqual(['not-skipped']);
});

test('[SIM20] a time during a slow run may run only if the next controller had to decide on it', () => {
  const [accepted, call, ended] = runAt(1, { tookMs: 2_500 });
  const nextIn = (term) =>
    runAt(2, { atMs: 3_600 }).map((entry) => ({ ...entry, atUs: 3_600_000, term }));
  const judge = (...rest) => judgeSchedule([accepted, call, ...rest], { workMs: 2_500 });
  expect(judge({ ...ended, term: 2 }, ...nextIn(2))).toEqual([]);
  expect(judge(ended, ...nextIn(2))).toEqual([]);
  expect(judge(saved(2_000, ['schedule/other']), ended, ...nextIn(2))).toEqual([]);
  // The first controller has run the time itself, or has already skipped it.
  expect(judge(ended, ...nextIn(1), saved(3_700, [], 2))).toEqual(['not-skipped']);
  expect(judge(ended, saved(3_550, ['schedule/x']), ...nextIn(2))).toEqual(['not-skipped']);
  // The first controller had seconds in which to skip the time.
  const muchLater = nextIn(2).map((entry) => ({ ...entry, atUs: 9_000_000 }));
  expect(judge(ended, ...muchLater)).toEqual(['not-skipped']);
});

test('[SIM20] only the controller that has seen a slow run may skip the times during it', () => {
  const slow = runAt(1, { tookMs: 1_500 });
  expect(judgeSchedule([...slow, ...runAt(3)])).toEqual([]);
  expect(judgeSchedule([...runAt(1), ...runAt(3)])).toEqual(['skipped']);
  const ofNext = runAt(3).map((entry) => ({ ...entry, term: 2 }));
  expect(judgeSchedule([...slow, ...ofNext])).toEqual(['skipped']);
});

const versionsOf = (kind, versions, isLast = false) => ({
  ...{ kind, name: 'x', isLast },
  versions: versions.map((version, at) => [`place ${at}`, version]),
});

test('[SVC3] an answered change is on every machine, and one without an answer on all or none at rest', () => {
  const judge = (outcome, ...copies) => {
    const changes = [
      requested('change', { version: 1 }),
      requested('change', { version: 2, outcome }),
    ];
    return kindsOf(checkCopies([...changes, versionsOf('copies', ...copies)]));
  };
  expect(judge('ok', [2, 2])).toEqual([]);
  expect(judge('ok', [2, 1])).toEqual(['stale-copy']);
  expect(judge('storage-full', [2, 2])).toEqual(['stale-copy']);
  expect(judge('unanswered', [2, 1])).toEqual([]);
  expect(judge('unanswered', [2, 1], true)).toEqual(['stale-copy']);
});

test('[SVC4] a batch is whole or undone', () => {
  const judge = (outcome, parts) =>
    kindsOf(
      checkBatches([requested('batch', { version: 1, outcome }), versionsOf('batch-parts', parts)]),
    );
  expect([judge('unanswered', [1, 1]), judge('unanswered', [null, null])]).toEqual([[], []]);
  expect(judge('unanswered', [1, null])).toEqual(['torn-batch']);
  expect(judge('ok', [null, null])).toEqual(['torn-batch']);
});

test('[SVC13] the joint log has each event of a live machine, and none twice', () => {
  const judge = (logged) =>
    kindsOf(checkJointLog([{ kind: 'joint-log', logged, fed: ['a', 'a', 'b'], owed: ['a', 'a'] }]));
  expect([judge(['a', 'a']), judge(['a', 'b', 'a'])]).toEqual([[], []]);
  expect([judge(['a', 'b']), judge(['a', 'a', 'b', 'b'])]).toEqual([['joint-log'], ['joint-log']]);
});
