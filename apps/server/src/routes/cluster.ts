/**
 * `/api/v1/cluster`: status, workers and damaged records.
 */
import { cachedKeyList, clusterStatus, droppedRecords, workerChanged } from '@stormglass/contract';
import type { Failure, WorkerId } from '@stormglass/core';
import { describeStoreKey } from '@stormglass/runtime';
import { json, refuseFailure } from '../http/answer.ts';
import { endpoint, type Endpoint, queryEndpoint } from '../http/endpoint.ts';
import { cursorOf, keyOf, keyPageQuery } from '../http/key-page-query.ts';
import { clusterStatusIn } from '../spaces/cluster-status.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Cluster';
const workerPath = '/api/v1/cluster/workers/{id}';

const noWorker = (worker: WorkerId): Failure => ({
  type: 'worker-not-found',
  detail: `There is no running worker ${worker}. GET /api/v1/cluster lists them.`,
});

const dropDamaged = ({ catalog }: ServerContext): Endpoint =>
  endpoint({
    method: 'DELETE',
    path: '/api/v1/cluster/damaged-records',
    tag,
    summary: 'Drop the damaged records, and give up what they held',
    answers: {
      200: { description: 'What they were.', schema: droppedRecords },
    },
    problems: ['unavailable'],
    handle: async () => json(200, { dropped: (await catalog.dropDamaged()).map(describeStoreKey) }),
  });

export const clusterStatusRoute = (context: ServerContext): Endpoint =>
  endpoint({
    method: 'GET',
    path: '/api/v1/cluster',
    tag,
    summary: 'Workers, storage nodes and schedulers',
    answers: { 200: { description: 'The cluster now.', schema: clusterStatus } },
    problems: ['unavailable'],
    handle: async () => json(200, await clusterStatusIn(context, context.spaces)),
  });

export const cachedKeysRoute = ({ cluster }: ServerContext): Endpoint =>
  queryEndpoint({
    method: 'GET',
    path: `${workerPath}/cache`,
    tag,
    summary: 'The keys that the cache of a worker holds, in order, in pages',
    description:
      'Only keys of the space are listed and counted. `contains` keeps those whose name has this in ' +
      'it, in any case. Looking changes nothing in the cache.',
    query: keyPageQuery,
    hasFilters: true,
    isCompressed: true,
    answers: { 200: { description: 'One page.', schema: cachedKeyList } },
    problems: ['worker-not-found', 'unavailable'],
    handle: async ({ param }, { cursor, ...query }) => {
      const id = param('id');
      if (!cluster.supervisor.workers().some((worker) => worker.id === id))
        return refuseFailure(noWorker(id));
      const after = cursor === undefined ? undefined : keyOf(cursor);
      const listed = await cluster.gateway.listCache(id, { ...query, after });
      if (listed === undefined)
        return refuseFailure({
          type: 'unavailable',
          detail: `Worker ${id} does not answer: it is starting, or a call keeps its thread.`,
        });
      const { keys, total, hasMore } = listed;
      const last = hasMore ? keys.at(-1) : undefined;
      return json(200, { keys, total, cursor: last && cursorOf(last.key) });
    },
  });

export function clusterRoutes(context: ServerContext): readonly Endpoint[] {
  const { supervisor } = context.cluster;
  return [
    endpoint({
      method: 'POST',
      path: '/api/v1/cluster/workers',
      tag,
      summary: 'Add a worker',
      answers: { 201: { description: 'It starts.', schema: workerChanged } },
      problems: ['unavailable'],
      handle: () =>
        supervisor.addWorker().then(
          (id) => json(201, { id, state: 'starting' }),
          (error: unknown) =>
            refuseFailure({
              type: 'unavailable',
              detail: `The worker could not be started: ${String(error)}`,
            }),
        ),
    }),
    endpoint({
      method: 'DELETE',
      path: workerPath,
      tag,
      summary: 'Drain a worker and stop it',
      answers: { 202: { description: 'It takes no new work.', schema: workerChanged } },
      problems: ['worker-not-found'],
      handle: ({ param }) => {
        const id = param('id');
        return supervisor.drainWorker(id)
          ? json(202, { id, state: 'draining' })
          : refuseFailure(noWorker(id));
      },
    }),
    endpoint({
      method: 'POST',
      path: `${workerPath}/kill`,
      needs: 'present',
      action: 'Killing a worker',
      tag,
      summary: 'Kill the process of a worker (SIGKILL)',
      answers: { 202: { description: 'Killed.', schema: workerChanged } },
      problems: ['worker-not-found'],
      handle: ({ param }) => {
        const id = param('id');
        return supervisor.killWorker(id)
          ? json(202, { id, state: 'killed' })
          : refuseFailure(noWorker(id));
      },
    }),
    dropDamaged(context),
  ];
}
