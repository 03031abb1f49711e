// The rules of runs with waits on histories written by hand: an accepted one beside its rejected neighbours.
import { expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { stageKeysOf, trailKeyOf } from '../schedule/waiting-step.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';
import { checkWaits } from './check-waits.ts';

const step = { do: 'run-with-waits', name: 'x', shape: 'row', timeoutsMs: [100], requests: [] };
const requested = (what, atMs, fields = {}) => ({
  ...{ kind: 'requested', what, name: 'x', outcome: 'ok' },
  ...{ sinceUs: atMs * 1000, atUs: atMs * 1000, ...fields },
});
const resume = (atMs, version, outcome = 'ok') =>
  requested('resume', atMs, { wait: 'ok0', version, outcome });
const lookedUp = (status, fields = {}) => ({
  ...{ kind: 'looked-up', name: 'x', status, isLast: true, atUs: 1e9 },
  ...{ output: '{"atUs":300000}', ...fields },
});

/** The wait opens at 1 ms. By default it is resumed with 7 at 50 ms. */
function judge({
  requests = [resume(50, 7)],
  behind = {},
  count = 1,
  found = lookedUp('succeeded'),
  isStopped = false,
  skewMs = 0,
}) {
  const later = { segment: 2, previous: 1_000, value: null };
  const marks = Object.entries({
    first: { atUs: 1_000, segment: 1, saw: [] },
    ...(!isStopped && {
      then0: { ...later, atUs: 60_000, saw: ['first'], value: 7, ...behind },
      last: { ...later, atUs: 300_000, saw: ['first', 'then0'] },
    }),
  });
  const values = new Map([[trailKeyOf('x'), JSON.stringify(marks.map(([path]) => path))]]);
  for (const [path, mark] of marks) {
    const [countKey, markKey] = stageKeysOf('x', path);
    values.set(countKey, `${path === 'then0' ? count : 1}`).set(markKey, JSON.stringify(mark));
  }
  const history = [
    { kind: 'controller-saved', atUs: 0, term: 1, keys: ['accepted/i'] },
    requested('run-with-waits', 0, { run: 'i', isAccepted: true }),
    ...requests,
    found,
    { kind: 'effects', atUs: 1e9, values },
  ];
  const workers = [{ id: 'w1', executors: 1, clock: { skewMs, driftPpm: 0 } }];
  const scenario = { ...FAULT_FREE_SCENARIO, workers, clients: [[step]] };
  return [...new Set(checkWaits(history, scenario).map(({ kind }) => kind))];
}

test('[SVC5] each segment takes effect once, and the run ends', () => {
  expect(judge({})).toEqual([]);
  expect(judge({ count: 2 })).toEqual(['segment-effect']);
  expect(judge({ count: 0 })).toEqual(['segment-effect']);
  expect(judge({ behind: { previous: 2_000 } })).toEqual(['segment-effect']);
  for (const status of [undefined, 'suspended', 'failed', 'cancelled'])
    expect(judge({ found: lookedUp(status) })).toEqual(['waiting-status']);
  expect(judge({ isStopped: true })).toEqual(['waiting-status']);
  const again = requested('run-with-waits', 5, { run: 'j', isAccepted: true });
  expect(judge({ requests: [again, resume(50, 7)] })).toEqual(['waiting-answer']);
});

test('[SVC9] a segment reads the earlier ones, and a suspended run shows its question', () => {
  expect(judge({ behind: { saw: [] } })).toEqual(['segment-read']);
  const showing = (atUs, untilMs = 101) =>
    lookedUp('suspended', {
      isLast: false,
      atUs: 10_000,
      waits: [['ok0', { atUs }, WALL_START_MS + untilMs]],
    });
  expect(judge({ found: showing(1_000) })).toEqual([]);
  for (const found of [showing(2_000), showing(1_000, 90), showing(1_000, 900)])
    expect(judge({ found })).toEqual(['shown-wait']);
  const late = { requests: [resume(150, 7)], behind: { atUs: 160_000 } };
  expect(judge({ ...late, found: showing(1_000) })).toEqual(['shown-wait']);
});

test('[SVC10] a wait continues with the one value that it has taken', () => {
  expect(judge({ requests: [resume(50, 7, 'unanswered')] })).toEqual([]);
  expect(judge({ requests: [resume(50, 7), resume(55, 8, 'already-resumed')] })).toEqual([]);
  expect(judge({ requests: [resume(50, 7), resume(55, 8)] })).toEqual(['wait-end']);
  expect(judge({ requests: [] })).toEqual(['wait-end']);
  expect(judge({ behind: { value: null, atUs: 200_000 } })).toEqual(['wait-end']);
  expect(judge({ requests: [resume(20, 6, 'already-resumed'), resume(50, 7)] })).toEqual([
    'refused-resume',
  ]);
});

test('[SVC10] a refusal names what came first, and a repeat with a key gets its first answer', () => {
  const late = (endedBy) => [resume(50, 7), { ...resume(55, 8, 'already-resumed'), endedBy }];
  expect(judge({ requests: late('request') })).toEqual([]);
  expect(judge({ requests: late('timeout') })).toEqual(['refused-resume']);
  const withKey = (...outcomes) =>
    outcomes.map((outcome) => ({ ...resume(50, 7, outcome), hasKey: true }));
  expect(judge({ requests: withKey('ok', 'ok') })).toEqual([]);
  expect(judge({ requests: [resume(50, 7), resume(51, 7)] })).toEqual(['wait-end']);
  expect(judge({ requests: withKey('unanswered', 'already-resumed') })).toEqual([
    'repeated-resume',
  ]);
});

const timedOutAt = (atUs) => ({ requests: [], behind: { value: null, atUs } });

test('[SVC10] no wait ends before its time', () => {
  expect(judge(timedOutAt(101_000))).toEqual([]);
  expect(judge(timedOutAt(99_000))).toEqual(['wait-end']);
});

test("[SIM21] a timeout counts from the time on the worker's clock", () => {
  expect(judge({ ...timedOutAt(81_000), skewMs: -20 })).toEqual([]);
  expect(judge({ ...timedOutAt(79_000), skewMs: -20 })).toEqual(['wait-end']);
  expect(judge({ ...timedOutAt(81_000), skewMs: 20 })).toEqual(['wait-end']);
});

test('[SVC11] no segment begins after a cancellation', () => {
  const cancel = requested('cancel', 40);
  const found = lookedUp('cancelled');
  expect(judge({ requests: [cancel], found, isStopped: true })).toEqual([]);
  expect(judge({ requests: [resume(30, 7), cancel] })).toEqual([]);
  expect(judge({ requests: [cancel, resume(50, 7)] })).toEqual(['cancellation']);
  expect(judge({ ...timedOutAt(101_000), requests: [cancel] })).toEqual(['cancellation']);
});
