// Tests which runs may start directly behind the run that is ahead of them in the lock queue.
import { expect, test } from 'vitest';
import { Convoys } from './convoys.ts';

const FUNCTION_QUEUE = { isBrief: true };
const PLAN = { order: ['f'], lists: [], python: 'none' };

const runOf = (change = {}) => ({
  ...{
    attempt: { state: { status: 'locking' } },
    plan: PLAN,
    functionQueue: FUNCTION_QUEUE,
    keys: ['a', 'b'],
    readsEarly: true,
  },
  contention: { lost: { isPredicted: true } },
  ...change,
});

function start(hasOtherMachines = false) {
  const convoys = new Convoys({
    functionQueueOf: ({ functionQueue }) => functionQueue,
    hasOtherMachines,
  });
  return { convoys, enter: (run) => convoys.enter(run, new Set(run.keys), run.readsEarly) };
}

test('a run follows the last run that has asked for the same keys, for as long as it waits for them', () => {
  const [{ convoys, enter }, first, second, third] = [start(), runOf(), runOf(), runOf()];
  expect(enter(first)).toBeUndefined();
  expect(enter(second)).toBe(first);
  expect(convoys.keysOf(first)).toEqual(['a', 'b']);
  expect(convoys.nextOf(first)).toBe(second);
  second.attempt.state.status = 'running';
  convoys.leave(runOf());
  expect([first, runOf()].map((run) => convoys.nextOf(run))).toEqual([undefined, undefined]);
  convoys.leave(first);
  expect(convoys.keysOf(first)).toBeUndefined();
  expect(enter(third)).toBe(second);
  convoys.leave(third);
  expect(enter(runOf())).toBeUndefined();
});

test.each([
  ['may not read early', { readsEarly: false }],
  ['has several nodes', { plan: { ...PLAN, order: ['f', 'g'] } }],
  ['has a list', { plan: { ...PLAN, lists: ['f'] } }],
  ['is of Python', { plan: { ...PLAN, python: 'all' } }],
  ['takes long', { functionQueue: { isBrief: false } }],
])('a run that %s neither follows nor leads', (_, change) => {
  const [{ convoys, enter }, unfit] = [start(), runOf(change)];
  expect([runOf(), unfit, runOf({ functionQueue: unfit.functionQueue })].map(enter)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(convoys.keysOf(unfit)).toBeUndefined();
});

test.each([
  ['has lost an attempt already', { contention: { lost: {} } }],
  ['was not expected to lose', { contention: {} }],
  ['wants fewer keys', { keys: ['a'] }],
  ['wants another key too', { keys: ['a', 'c'] }],
  ['is of another function', { functionQueue: { isBrief: true } }],
])('a run that %s does not follow', (_, change) => {
  expect([runOf(), runOf(change)].map(start().enter)).toEqual([undefined, undefined]);
});

test('no run follows if other machines may ask for the locks between them', () => {
  expect([runOf(), runOf()].map(start(true).enter)).toEqual([undefined, undefined]);
});
