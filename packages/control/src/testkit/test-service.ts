/**
 * An invocation service without a history. On a cluster without workers, the invocations of its function
 * `one` wait at the scheduler until they are cancelled.
 */
import { succeed } from '@stormglass/core';
import { type ArgumentMap, plainDataCodec } from '@stormglass/runtime';
import { Catalog } from '../catalog/catalog.ts';
import { NO_SECRETS } from '../memory/absent-ports.ts';
import { MemoryHistory } from '../memory/memory-history.ts';
import { startMemoryCluster } from '../memory/memory-server.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { localSchedulers } from '../runs/assigner.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { Holds } from '../runs/holds.ts';
import { InvocationService } from '../runs/invocation-service.ts';
import { bindPorts } from '../triggers/open-ports.ts';
import { ManualClock } from './manual-clock.ts';
import { putFunction, testOptions } from './test-server.ts';

export const startWithoutWorkers = () => startMemoryCluster({ ...testOptions(), workers: 0 });

export const requestFor = (name: string, args: ArgumentMap = new Map()) =>
  succeed<BoundRequest>({
    target: { kind: 'function', name },
    arguments: args,
    consistency: 'lww',
    trace: false,
  });

export async function makeTestService(
  cluster: ControlCluster,
  capacity?: number,
  listeners: Partial<
    Pick<ConstructorParameters<typeof InvocationService>[0], 'onBug' | 'onSettled'>
  > = {},
) {
  const catalog = new Catalog(cluster);
  await putFunction(catalog, 'one');
  const holds = new Holds(cluster, catalog);
  await holds.lead(new AbortController().signal);
  const scope = { timers: cluster.ports.timers, signal: new AbortController().signal };
  const service = new InvocationService({
    masking: NO_SECRETS,
    ...{ cluster, scope, scopeOfCalls: scope },
    schedulers: localSchedulers(cluster, () => false, capacity),
    capacity,
    holds,
    catalog,
    bindHandler: (target) => bindPorts(catalog, target, () => undefined),
    // It is never opened, and so records nothing.
    history: new MemoryHistory({
      store: cluster.ownStore,
      timers: new ManualClock(),
      codec: plainDataCodec(String),
      onRecorded: () => undefined,
    }),
    nowMs: cluster.ports.nowMs,
    onBug: (error) => {
      throw error;
    },
    onSettled: () => undefined,
    ...listeners,
  });
  const { table, dispatch, store } = service.accepted;
  return { service, catalog, table, queue: dispatch, store };
}
