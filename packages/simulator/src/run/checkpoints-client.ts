/**
 * The client of a run with many checkpoints. It finds the run by its name, and keeps looking at it.
 */
import { isoTimeOf } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import {
  CHECKPOINT_FUNCTIONS,
  type CheckpointsStep,
  FIRST_NODE,
  type Trail,
} from '../schedule/checkpoints-step.ts';
import { sendRequest } from './run-requests.ts';
import { REST_POLL_MS, type Send, type ServiceLine } from './service-line.ts';

/** Shorter than the waits that are not checkpoints only. */
const LOOK_EVERY_MS = 40;
const LOOKS = 25;
/** Nothing else would end the hold. */
const RELEASES_MAX = 100;

function startOf({ name, level: consistency, startedBy }: CheckpointsStep): Send<unknown> {
  const trail: Trail = { name, timesUs: [] };
  const values = { [FIRST_NODE]: { trail } };
  const identity = startedBy === 'request' ? undefined : { key: name, digests: new Map() };
  if (startedBy === 'schedule')
    return ({ triggers, cluster }) => {
      const schedule = { at: isoTimeOf(Math.ceil(cluster.ports.nowMs()) + LOOK_EVERY_MS) };
      return triggers.put({ name, dag: name, schedule, arguments: values, consistency });
    };
  const request =
    startedBy === 'function' || startedBy === 'flush'
      ? { function: CHECKPOINT_FUNCTIONS.start, values: { trail, flushes: startedBy === 'flush' } }
      : { dag: name, values };
  return (own) => sendRequest(own, { ...request, consistency }, { identity, isAsync: true });
}

async function hold(line: ServiceLine, client: number, { name, hold: times }: CheckpointsStep) {
  if (times === undefined) return;
  const scope = { kind: 'dag', name } as const;
  await line.wait(times.afterMs);
  await line.requestAgain({ client, what: 'hold', name }, ({ holds }) => holds.put(scope));
  await line.wait(times.forMs);
  for (let tries = 0; tries < RELEASES_MAX; tries += 1) {
    const subject = { client, what: 'unhold', name } as const;
    if ((await line.request(subject, ({ holds }) => holds.remove(scope)))?.ok === true) return;
    await line.wait(REST_POLL_MS);
  }
}

async function watch(line: ServiceLine, client: number, { name, cancelsAfterMs }: CheckpointsStep) {
  let id: InvocationId | undefined;
  let cancelled: Promise<void> | undefined;
  for (let looks = 0; looks < LOOKS; looks += 1) {
    id ??= await line.read(
      async ({ runs }) => (await runs.list({ targets: [], name }, 1)).runs[0]?.id,
    );
    if (id !== undefined) {
      line.accepted.set(id, name);
      if (cancelsAfterMs !== undefined)
        cancelled ??= line.cancel({ client, name }, id, cancelsAfterMs);
      await line.lookUp(name, id, false);
    }
    await line.wait(LOOK_EVERY_MS);
  }
  await cancelled;
  return id;
}

export async function runWithCheckpoints(line: ServiceLine, client: number, step: CheckpointsStep) {
  await line.request({ client, what: step.do, name: step.name }, startOf(step));
  const [id] = await Promise.all([watch(line, client, step), hold(line, client, step)]);
  if (id !== undefined) await line.endOf(id);
}
