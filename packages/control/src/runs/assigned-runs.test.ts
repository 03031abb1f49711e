import { expect, test, vi } from 'vitest';
import { ASSIGN } from '../protocol/run-topics.ts';
import { AssignedRuns } from './assigned-runs.ts';

/** The answer to a duplicate assignment, when storage has no record of the first answer. */
async function answerAgain(first) {
  const served = new Map();
  const calls = { serve: (topic, serve) => served.set(topic, serve) };
  const invokeUnlocked = vi.fn(async () => ({ invocation: 'i', ...first }));
  const client = { unansweredInvocations: 0, invokeUnlocked, recall: async () => undefined };
  const runs = new AssignedRuns({ calls }, client, new AbortController().signal, () => true);
  const assignment = { invocation: 'i', identity: { key: 'k' }, isAccepted: true };
  await served.get(ASSIGN)(assignment);
  expect(runs.has('i')).toBe(false);
  const again = await served.get(ASSIGN)(assignment);
  expect(invokeUnlocked).toHaveBeenCalledOnce();
  return again;
}

test.each([
  ['function-failed', 2],
  ['missing-argument', 0],
])('[SVC21] the next controller is notified of %s with its %i attempts', async (type, attempts) => {
  const first = { attempts, failure: { type, detail: 'Planned.' } };
  expect(await answerAgain(first)).toMatchObject(first);
});

test('a success whose answer is lost shows no attempt', async () => {
  const lost = { attempts: 0, failure: { type: 'internal' } };
  expect(await answerAgain({ attempts: 1 })).toMatchObject(lost);
});

test.each([
  ['whose try here has met a fault', 1],
  ['that has never come here', 0],
])('a run %s is not started by a request that may only join it', async (_name, attempts) => {
  const served = new Map();
  const calls = { serve: (topic, serve) => served.set(topic, serve) };
  const failure = { type: 'unavailable', detail: 'Planned.' };
  const invokeUnlocked = vi.fn(async () => ({ invocation: 'i', attempts, failure }));
  const client = { unansweredInvocations: 0, invokeUnlocked, recall: async () => undefined };
  const runs = new AssignedRuns({ calls }, client, new AbortController().signal, () => true);
  const assignment = { invocation: 'i', identity: { key: 'k' }, isAccepted: true };
  if (attempts > 0) await served.get(ASSIGN)(assignment);
  const answer = await served.get(ASSIGN)({ ...assignment, isRepeated: true, mustNotStart: true });
  expect(answer).toMatchObject({ attempts, failure: { type: 'unavailable' } });
  expect([runs.has('i'), invokeUnlocked.mock.calls.length]).toEqual([false, attempts]);
});
