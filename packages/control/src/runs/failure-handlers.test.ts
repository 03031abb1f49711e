// Tests the handler of an accepted run that is assigned to its machine a second time.
import { acceptedIdentity } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import { startMemoryCluster } from '../memory/memory-server.ts';
import { ASSIGN } from '../protocol/run-topics.ts';
import { untilIdle } from '../testkit/manual-clock.ts';
import { makeTestService, requestFor, startWithoutWorkers } from '../testkit/test-service.ts';
import { putFunction, testOptions } from '../testkit/test-server.ts';
import { AssignedRuns } from './assigned-runs.ts';
import { localSchedulers } from './assigner.ts';
import { failedAnswer } from './invocation-record.ts';

/** The end of a triggered run whose first answer has reached neither the controller nor storage. */
async function endAfterLosing(first) {
  const cluster = await startWithoutWorkers();
  const settled = [];
  const { service, catalog } = await makeTestService(cluster, 4, {
    onSettled: (record) => void settled.push(record),
  });
  vi.spyOn(catalog, 'onFailureOf').mockReturnValue({ function: 'one' });
  const served = new Map();
  const calls = { serve: (topic, serve) => served.set(topic, serve) };
  const invokeUnlocked = async ({ invocation }) => ({ invocation, attempts: 1, ...first });
  const client = { unansweredInvocations: 0, invokeUnlocked, recall: async () => undefined };
  void new AssignedRuns({ calls }, client, new AbortController().signal, () => true);
  vi.spyOn(cluster.gateway, 'invokeUnlocked').mockImplementationOnce(async (request) => {
    await served.get(ASSIGN)(request);
    return served.get(ASSIGN)(request);
  });
  const { value } = requestFor('one');
  await service.submit(
    { ok: true, value: { ...value, trigger: 't' } },
    acceptedIdentity('i'),
    true,
  );
  await untilIdle();
  return {
    type: settled[0].answer.failure.type,
    isHandled: 'handledBy' in (settled[0].related ?? {}),
  };
}

test('[SVC21] a success whose answer is lost starts no handler', async () => {
  expect(await endAfterLosing({})).toEqual({ type: 'internal', isHandled: false });
});

test.each([
  ['a checkpoint', { checkpoint: new Map() }],
  ['a bug', { failure: { type: 'internal', detail: 'Planned.' } }],
])(
  '[SVC21] a run that has not succeeded starts its handler, though %s is lost',
  async (_, first) => {
    expect(await endAfterLosing(first)).toEqual({ type: 'internal', isHandled: true });
  },
);

test('[SVC21] a new controller awaits a run in progress whose arguments no longer fit', async () => {
  const restarts = await startWithoutWorkers();
  const first = await makeTestService(restarts);
  const submitted = await first.service.submit(requestFor('one'), acceptedIdentity('i'), true);
  const { invocation: id } = submitted.value;
  await untilIdle();

  const cluster = await startMemoryCluster({ ...testOptions(), workers: 0, restarts });
  const machine = { id: 'other', incarnation: 1, address: '' };
  const schedulers = {
    ...localSchedulers(cluster, () => false),
    findRunning: async () => new Map([[id, machine]]),
    place: () => machine,
    send: async () => ({ ...failedAnswer({ id, consistency: 'lww' }, undefined), attempts: 1 }),
  };
  const failures = [];
  const onSettled = ({ answer }) => void failures.push(answer.failure);
  const { service, catalog } = await makeTestService(cluster, 4, { schedulers, onSettled });
  await putFunction(catalog, 'one', ['more']);
  vi.spyOn(catalog, 'targetOf').mockReturnValue({ kind: 'function', name: 'one' });
  vi.spyOn(catalog, 'earlierDefinitionsOf').mockResolvedValue(undefined);
  await service.accepted.start();
  await untilIdle();
  expect(failures).toEqual([undefined]);
});
