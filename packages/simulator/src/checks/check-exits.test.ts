// The rules of what leaves a run, on histories written by hand: each accepted one beside its nearest
// neighbour that is refused.
import { UNCONFIRMED_COMMIT } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { exitKeyOf, exitNameOf } from '../schedule/exit-step.ts';
import { checkExits } from './check-exits.ts';

const name = exitNameOf('exit', 0);
const CREDIT = [exitKeyOf('exit', 'credits'), JSON.stringify([name])];
const USAGE = [exitKeyOf('exit', 'usage'), JSON.stringify([name])];
const HANDLED = [exitKeyOf(name, 'handled'), '1'];

const at = (kind, atUs = 1) => ({ kind, name, atUs });
const requested = { ...at('requested', 9), what: 'exits', sinceUs: 0 };
const answered = (outcome) => [{ ...requested, outcome }];
const accepted = (status, type?, detail?) => [
  { ...requested, isAccepted: true },
  { ...at('looked-up'), status, output: JSON.stringify({ type, detail }) },
];

function judged(run, history, ...values) {
  const clients = [[{ do: 'exits', name: 'exit', runs: [run] }]];
  const effects = { kind: 'effects', values: new Map(values) };
  return checkExits([...history, effects], { clients, network: {} }).map(({ kind }) => kind);
}

test('[EXIT1] a run books one parcel, or a second on a machine that is taken for lost', () => {
  const once = [...accepted('succeeded'), at('parcel')];
  const twice = [...once, at('parcel', 2)];
  expect(judged({}, once, CREDIT, USAGE)).toEqual([]);
  expect(judged({}, twice, CREDIT, USAGE)).toEqual(['booked-twice']);
  expect(judged({}, [...twice, at('machine-end')], CREDIT, USAGE)).toEqual([]);
  expect(judged({}, [...twice, at('parcel'), at('machine-end')], CREDIT, USAGE)).toEqual([
    'booked-twice',
  ]);
});

test('[EXIT2] only a fault breaks a stream, and an answer is paid for', () => {
  const broken = [...answered('stream-broken'), at('chunk')];
  const fault = { kind: 'disturbance', atUs: 2, untilUs: 3 };
  expect(judged({}, broken)).toEqual(['broken-exit']);
  expect(judged({}, [...broken, fault])).toEqual([]);
  expect(judged({}, [...broken, fault], USAGE)).toEqual(['exit-effect']);
  expect(judged({}, [...answered('ok'), at('chunk')], CREDIT, USAGE)).toEqual([]);
  expect(judged({}, [...answered('ok'), at('chunk')], USAGE)).toEqual(['exit-effect']);
});

test('[EXIT7] a stream hears that its caller has left, and commits what follows', () => {
  const run = { hangsUpAfterMs: 0 };
  expect(judged(run, answered('ok'), CREDIT, USAGE)).toEqual([]);
  expect(judged(run, answered('ok'), CREDIT)).toEqual(['exit-effect']);
  expect(judged(run, answered('timeout'))).toEqual(['broken-exit']);
});

test('[EXIT3] a run that has committed keeps its credit, is not called again, and has its handler', () => {
  const run = { commits: true };
  const failed = [...accepted('failed', 'stream-broken'), at('parcel')];
  expect(judged(run, failed, CREDIT, HANDLED)).toEqual([]);
  expect(judged(run, failed, HANDLED)).toEqual(['unpaid-exit']);
  expect(judged(run, failed, CREDIT)).toEqual(['exit-effect']);
  expect(judged(run, [...failed, at('service-call', 2)], CREDIT, HANDLED)).toEqual([
    'ran-after-commit',
  ]);
});

test('[SIM42] only a machine without a lease may call a run that has committed, and nothing may follow', () => {
  const run = { commits: true };
  const failed = [...accepted('failed', 'stream-broken'), at('parcel'), at('machine-end')];
  const call = at('service-call', 2);
  const fenced = [...failed, { ...call, isWithoutLease: true }];
  expect(judged(run, fenced, CREDIT, HANDLED)).toEqual([]);
  expect(judged(run, [...failed, call], CREDIT, HANDLED)).toEqual(['ran-after-commit']);
  expect(judged(run, [...fenced, at('parcel', 3)], CREDIT, HANDLED)).toEqual(['booked-twice']);
  const twoCredits = [CREDIT[0], JSON.stringify([name, name])];
  expect(judged(run, fenced, twoCredits, HANDLED)).toEqual(['exit-effect']);
});

test('[SIM30] a stream may succeed without a chunk only if its caller has left before the answer', () => {
  const after = (hangsUpAfterMs?: number) =>
    judged({ hangsUpAfterMs }, answered('ok'), CREDIT, USAGE);
  expect([after(0), after(100), after()]).toEqual([[], ['exit-effect'], ['exit-effect']]);
});

test('[SIM28] overloaded needs no fault only as the refusal of a 202, which calls nothing', () => {
  const [parcel, refused] = [{ kind: 'parcel' }, answered('overloaded')];
  expect(judged(parcel, refused)).toEqual([]);
  expect(judged({ kind: 'answer' }, refused)).toEqual(['broken-exit']);
  expect(judged(parcel, [...refused, at('service-call')])).toEqual(['broken-exit']);
  expect(judged(parcel, accepted('failed', 'overloaded'), HANDLED)).toEqual(['broken-exit']);
});

test('[SIM26] a retry is refused after a commit, but not after a failure that has committed nothing', () => {
  const retry = { ...requested, what: 'retry', outcome: 'retry-does-not-fit' };
  const history = [...accepted('failed', 'function-failed'), retry];
  expect(judged({ commits: true }, history, CREDIT, HANDLED)).toEqual([]);
  expect(judged({ commits: true }, history, HANDLED)).toEqual(['refused-retry']);
});

test('[SIM46] an unanswered retry may have run, even if the history has since forgotten the run', () => {
  const retryWith = (outcome) => ({ ...requested, what: 'retry', outcome });
  const after = (...entries) =>
    judged({}, [...accepted('cancelled'), ...entries], CREDIT, USAGE, HANDLED);
  const full = { kind: 'history-full', atUs: 10 };
  expect(after(retryWith('unanswered'), retryWith('ok'), full)).toEqual([]);
  expect(after(retryWith('unanswered'), retryWith('ok'))).toEqual(['exit-effect']);
  expect(after(retryWith('ok'), full)).toEqual(['exit-effect']);
  // A retry that the client has learned of is judged by its own end.
  const ofRetry = { ...at('looked-up'), run: 'retry', status: 'cancelled' };
  expect(after(retryWith('unanswered'), retryWith('ok'), full, ofRetry)).toEqual(['exit-effect']);
});

test('[SIM37] a retry is also refused if the failure says that the outcome of the commit is unknown', () => {
  const retry = { ...requested, what: 'retry', outcome: 'retry-does-not-fit' };
  const fault = { kind: 'disturbance', atUs: 2, untilUs: 3 };
  const after = (detail, ...faults) =>
    judged(
      { commits: true },
      [...accepted('failed', 'stream-broken', detail), retry, ...faults],
      HANDLED,
    );
  expect(after(UNCONFIRMED_COMMIT.detail, fault)).toEqual([]);
  expect(after(UNCONFIRMED_COMMIT.detail)).toEqual(['refused-retry']);
  expect(after('What it did before that call is committed.', fault)).toEqual(['refused-retry']);
});
