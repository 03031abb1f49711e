/**
 * An invocation service without history or workers. Invocations of its function wait at the scheduler until
 * they are cancelled.
 */
import {
  bindPorts,
  type BoundRequest,
  Catalog,
  InvocationService,
  localSchedulers,
} from '@stormglass/control';
import { succeed } from '@stormglass/core';
import { RunHistory } from '@stormglass/history';
import { Masking } from '@stormglass/outbound';
import type { ArgumentMap } from '@stormglass/runtime';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import { startTestCluster } from './test-cluster.ts';

const NONE: readonly never[] = [];
const NO_SECRETS = {
  isCurrent: true,
  whenCurrent: async () => undefined,
  opened: () => NONE,
  placeholderOf: String,
};

export const requestFor = (name: string, args: ArgumentMap = new Map()) =>
  succeed<BoundRequest>({
    target: { kind: 'function', name },
    arguments: args,
    consistency: 'lww',
    trace: false,
  });

export async function makeTestService(
  capacity?: number,
  listeners: Partial<
    Pick<ConstructorParameters<typeof InvocationService>[0], 'onBug' | 'onSettled'>
  > = {},
  given?: Cluster,
) {
  const cluster = given ?? (await startTestCluster({ workers: 0 }));
  const catalog = new Catalog(cluster);
  const source = 'export default () => 1';
  await catalog.putFunction({
    name: 'one',
    language: 'javascript',
    source,
    javascript: source,
    parameters: [],
    timeoutMs: 60_000,
    memoryMb: 8,
  });
  const service = new InvocationService({
    masking: new Masking(NO_SECRETS, () => 0),
    cluster,
    scope: { timers: cluster.ports.timers, signal: new AbortController().signal },
    schedulers: localSchedulers(cluster, () => false, capacity),
    capacity,
    catalog,
    bindHandler: (target) => bindPorts(catalog, target, () => undefined),
    history: new RunHistory({
      epochMs: 0,
      onRecorded: () => undefined,
      onCondition: () => undefined,
    }),
    nowMs: Date.now,
    onBug: (error) => {
      throw error;
    },
    onSettled: () => undefined,
    ...listeners,
  });
  const { table, dispatch, store } = service.accepted;
  return { cluster, service, table, queue: dispatch, store };
}
