/**
 * `/api/v1/cluster`: status, machines, workers and damaged records.
 */
import {
  addWorkerRoute,
  type ClusterStatus,
  compactClusterRoute,
  drainWorkerRoute,
  dropDamagedRecordsRoute,
  getClusterHistoryRoute,
  getClusterRoute,
  killWorkerRoute,
  listCachedKeysRoute,
  stopMachineRoute,
} from '@stormglass/contract';
import type { Failure, MachineId, WorkerId } from '@stormglass/core';
import { describeStoreKey } from '@stormglass/runtime';
import * as z from 'zod';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import type { Compactions } from '../../adapters/cluster/compactions.ts';
import {
  ADD_WORKER,
  askAllMachines,
  askMachine,
  END_MACHINE,
  END_WORKER,
  homeOf,
  LIST_WORKERS,
  machineIdsOf,
} from '../../adapters/cluster/machine-calls.ts';
import { type HttpAnswer, json, refuseFailure } from '../../http/answer.ts';
import { endpoint, type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { cursorOf, keyOf, keyPageQuery } from '../../http/key-page-query.ts';
import type { MachineHistory } from '../outages/machine-history.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Cluster';

const noWorker = (worker: WorkerId): Failure => ({
  type: 'worker-not-found',
  detail: `There is no running worker ${worker}. GET /api/v1/cluster lists them.`,
});

const noMachine = (machine: MachineId): Failure => ({
  type: 'machine-not-found',
  detail: `There is no machine ${machine}. GET /api/v1/cluster lists them.`,
});

const NO_ENGINE: Failure = {
  type: 'no-engine',
  detail:
    'This server is the only machine, and nothing could take over. Stop it with SIGTERM or Ctrl+C.',
};

/** The machine with the fewest workers, among those that answer and stay. */
async function machineForWorker(cluster: Cluster): Promise<MachineId> {
  const ready = cluster.machines.view().machines.filter(({ state }) => state === 'ready');
  const [fewest] = [...(await askAllMachines(cluster, LIST_WORKERS, null))]
    .filter(([machine]) => ready.some(({ id }) => id === machine))
    .toSorted(([, a], [, b]) => a.length - b.length);
  return fewest?.[0] ?? cluster.machines.self;
}

async function endWorker(
  cluster: Cluster,
  id: WorkerId,
  how: 'drain' | 'kill',
): Promise<HttpAnswer> {
  const machine = homeOf(cluster, id);
  if (machine === undefined) return refuseFailure(noWorker(id));
  const isEnded = await askMachine(cluster, machine, END_WORKER, { id, how });
  if (!isEnded.ok) return refuseFailure(isEnded.failure);
  return isEnded.value
    ? json(202, { id, state: how === 'drain' ? 'draining' : 'killed' })
    : refuseFailure(noWorker(id));
}

const addWorker = (cluster: Cluster): Endpoint =>
  queryEndpoint({
    ...addWorkerRoute,
    tag,
    summary: 'Add a worker',
    description:
      'The worker starts on `machine`, or by default on the machine with the fewest workers.',
    query: z.object({ machine: z.string().max(8).optional() }),
    answers: { 201: { description: 'It starts.' } },
    problems: ['machine-not-found', 'unavailable'],
    handle: async (_input, query) => {
      const machine = query.machine ?? (await machineForWorker(cluster));
      if (!machineIdsOf(cluster).includes(machine)) return refuseFailure(noMachine(machine));
      const added = await askMachine(cluster, machine, ADD_WORKER, null);
      if (!added.ok) return refuseFailure(added.failure);
      if ('id' in added.value) return json(201, { id: added.value.id, state: 'starting' });
      const detail = `The worker could not be started: ${added.value.error}`;
      return refuseFailure({ type: 'unavailable', detail });
    },
  });

const endMachine = (cluster: Cluster): Endpoint =>
  queryEndpoint({
    ...stopMachineRoute,
    tag,
    summary: 'Stop a machine of the cluster, or kill it',
    description:
      'The machine hands over its storage nodes, finishes its runs and exits, as on SIGTERM. With ' +
      '`signal=kill` its process ends immediately, and the others take over when its lease has run out.',
    query: z.object({ signal: z.enum(['term', 'kill']).default('term') }),
    answers: { 202: { description: 'It stops.' } },
    problems: ['machine-not-found', 'no-engine', 'unavailable'],
    handle: async ({ param }, { signal }) => {
      const id = param('id');
      if (!machineIdsOf(cluster).includes(id)) return refuseFailure(noMachine(id));
      if (cluster.machines.isAlone) return refuseFailure(NO_ENGINE);
      const ended = await askMachine(cluster, id, END_MACHINE, signal);
      return ended.ok
        ? json(202, { id, state: signal === 'kill' ? 'killed' : 'draining' })
        : refuseFailure(ended.failure);
    },
  });

const dropDamaged = ({ catalog }: ServerContext): Endpoint =>
  endpoint({
    ...dropDamagedRecordsRoute,
    tag,
    summary: 'Drop the damaged records, and lose their contents',
    answers: {
      200: { description: 'The records that were dropped.' },
    },
    problems: ['unavailable'],
    handle: async () => json(200, { dropped: (await catalog.dropDamaged()).map(describeStoreKey) }),
  });

export const compactionRoute = (compactions: Compactions): Endpoint =>
  endpoint({
    ...compactClusterRoute,
    tag,
    summary: 'Remove tombstones and old entries of clocks, without a restart',
    description:
      'New runs and writes of keys wait during the compaction. Calls that are in progress ' +
      'get one second to finish, and otherwise run again afterwards. Requests that overlap ' +
      'share one compaction.',
    answers: { 200: { description: 'The compaction is complete.' } },
    problems: ['storage-full', 'unavailable'],
    handle: async () => {
      const done = await compactions.compact();
      return done.ok ? json(200, done.value) : refuseFailure(done.failure);
    },
  });

export const clusterStatusRoute = (status: () => Promise<ClusterStatus>): Endpoint =>
  endpoint({
    ...getClusterRoute,
    tokenNeeds: 'read',
    on: 'any',
    needsLease: false,
    tag,
    summary: 'Machines, workers, storage nodes and schedulers',
    answers: { 200: { description: 'The current state of the cluster.' } },
    problems: ['unavailable'],
    handle: async () => json(200, await status()),
  });

export const clusterHistoryRoute = (history: MachineHistory): Endpoint =>
  endpoint({
    ...getClusterHistoryRoute,
    tokenNeeds: 'read',
    on: 'any',
    needsLease: false,
    needs: 'follow',
    tag,
    summary: 'The machines that joined and left, and what each outage cost the callers',
    isCompressed: true,
    answers: { 200: { description: 'Since the cluster started.' } },
    problems: ['unavailable'],
    handle: () => json(200, history.read()),
  });

export const cachedKeysRoute = ({ cluster }: ServerContext): Endpoint =>
  queryEndpoint({
    ...listCachedKeysRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'The keys that the cache of a worker holds, in order, in pages',
    description:
      'Only keys of the space are listed and counted. `contains` keeps the keys whose name ' +
      'contains this string, ignoring case. The request does not change the cache.',
    query: keyPageQuery,
    hasFilters: true,
    isCompressed: true,
    answers: { 200: { description: 'One page.' } },
    problems: ['worker-not-found', 'unavailable'],
    handle: async ({ param }, { cursor, ...query }) => {
      const id = param('id');
      const machine = homeOf(cluster, id);
      if (machine === undefined) return refuseFailure(noWorker(id));
      const workers = await askMachine(cluster, machine, LIST_WORKERS, null);
      if (!workers.ok) return refuseFailure(workers.failure);
      if (!workers.value.includes(id)) return refuseFailure(noWorker(id));
      const after = cursor === undefined ? undefined : keyOf(cursor);
      const listed = await cluster.gateway.listCache(id, { ...query, after });
      if (listed === undefined)
        return refuseFailure({
          type: 'unavailable',
          detail: `Worker ${id} does not answer: it is starting, or a call is blocking its thread.`,
        });
      const { keys, total, hasMore } = listed;
      const last = hasMore ? keys.at(-1) : undefined;
      return json(200, { keys, total, cursor: last && cursorOf(last.key) });
    },
  });

export function clusterRoutes(context: ServerContext): readonly Endpoint[] {
  const { cluster } = context;
  return [
    addWorker(cluster),
    endpoint({
      ...drainWorkerRoute,
      tag,
      summary: 'Drain a worker and stop it',
      answers: { 202: { description: 'The worker accepts no new work.' } },
      problems: ['worker-not-found', 'unavailable'],
      handle: ({ param }) => endWorker(cluster, param('id'), 'drain'),
    }),
    endpoint({
      ...killWorkerRoute,
      needs: 'present',
      action: 'Killing a worker',
      tag,
      summary: 'Kill the process of a worker (SIGKILL)',
      answers: { 202: { description: 'Killed.' } },
      problems: ['worker-not-found', 'unavailable'],
      handle: ({ param }) => endWorker(cluster, param('id'), 'kill'),
    }),
    endMachine(cluster),
    dropDamaged(context),
  ];
}
