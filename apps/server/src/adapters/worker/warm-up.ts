/**
 * Warms up a spare process. The first call takes thirty times as long as the second, because V8 compiles
 * the roles and the function host then. So a spare runs one call on private roles before it gets real work.
 */
import { type FunctionDefinition, NO_DEPENDENCIES, startSession } from '@stormglass/core';
import { createIsolateHost } from '@stormglass/functions';
import { monotonicNs, nodeTimers, systemClock, systemRandom } from '@stormglass/node';
import {
  createWorkerRoles,
  executorAddress,
  type Ports,
  type RoleMessage,
  SCHEDULER,
} from '@stormglass/runtime';

const NAME = 'rehearsal';
const EXECUTOR = `${NAME}/e1`;
const TIMEOUT_MS = 1_000;

const javascript = `export default async (x, cloud) => {
  await cloud.put('k', x)
  return cloud.get('k')
}`;

const definition: FunctionDefinition = {
  name: NAME,
  version: 1,
  language: 'javascript',
  source: javascript,
  javascript,
  parameters: [{ name: 'x', required: true }],
  cloudPosition: 1,
  timeoutMs: TIMEOUT_MS,
  memoryMb: 8,
};

/** Resolves when the call has ended. */
export async function warmUp(): Promise<void> {
  const answered = Promise.withResolvers<undefined>();
  const send = (to: string, message: RoleMessage): void => {
    if (to === SCHEDULER) answered.resolve(undefined);
    else roles.all.find(({ address }) => address === to)?.receive(message);
  };
  const ports: Ports = {
    clock: systemClock(monotonicNs()),
    timers: nodeTimers,
    random: systemRandom(),
    transport: { send },
    events: { emit: () => undefined, isListening: () => true },
  };
  const roles = createWorkerRoles({
    worker: NAME,
    incarnation: 1,
    family: 1,
    executors: [EXECUTOR],
    storages: ['s1'],
    ports,
    createHost: () => createIsolateHost(),
  });
  send(executorAddress(EXECUTOR), {
    type: 'executor.start',
    dag: NAME,
    nodes: [{ id: NAME, function: NAME }],
    edges: [],
    schedule: new Map([[NAME, { worker: NAME, executor: EXECUTOR }]]),
    arguments: new Map([[NAME, new Map([['x', { value: '1' }]])]]),
    withoutCloud: [],
    definitions: [definition],
    versions: new Map([[NAME, 1]]),
    session: startSession({
      invocation: NAME,
      attempt: 1,
      // At this level, reading the call's own write needs no storage.
      level: 'lww',
      token: undefined,
      minimumVersions: NO_DEPENDENCIES,
    }),
    timeoutMs: TIMEOUT_MS,
    trace: true,
  });
  await answered.promise;
  for (const role of roles.all) role.close();
}
