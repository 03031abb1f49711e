/**
 * The cluster's status for one space: all machines, but no function, run or key of another space.
 */
import type { ClusterStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { budgetsOf, nearlyFullText } from '../adapters/cluster/gauges.ts';
import { statusOfCluster } from '../adapters/cluster/joint-status.ts';
import { quotasOf } from './gauge-sources.ts';
import type { ServerSpaces } from './server-spaces.ts';
import type { SpaceServices } from './space-services.ts';

export async function clusterStatusIn(
  services: SpaceServices,
  spaces: ServerSpaces,
): Promise<ClusterStatus> {
  const { cluster, invocations } = services;
  const status = await statusOfCluster(spaces.main.cluster, cluster);
  const isMain = cluster === spaces.main.cluster;
  // A call can outlast its invocation. Such a call is shown in `main`, which only the owner reads.
  const isShown = (id: InvocationId): boolean =>
    invocations.find(id) !== undefined ||
    (isMain &&
      spaces.all().every((space) => space === spaces.main || space.whenSettled(id) === undefined));
  const workers = status.workers.map((worker) => ({
    ...worker,
    executors: worker.executors.map(({ computing, pinnedFunctions, ...executor }) => ({
      ...executor,
      pinnedFunctions: isMain ? pinnedFunctions : [],
      ...(computing !== undefined && isShown(computing.invocation) && { computing }),
    })),
  }));
  if (isMain) return { ...status, workers };
  // The details of faults name keys and paths.
  const conditions = [...(status.conditions ?? []), ...cluster.conditions.all()].map(
    ({ type }) => ({
      type,
      detail: `${type}: ask the owner of this server.`,
    }),
  );
  const budgets = budgetsOf([
    quotasOf(cluster.client.usageWith(cluster.space, status.storage), services),
  ]);
  const detail = nearlyFullText(budgets);
  const shown = [
    ...conditions.filter(({ type }) => type !== 'nearly-full' || detail === undefined),
    ...(detail === undefined ? [] : [{ type: 'nearly-full', detail } as const]),
  ];
  const { startedAt, machines, epoch, generation, spares, storage, schedulers } = status;
  return {
    startedAt,
    machines: machines?.map(({ address: _address, ...machine }) => machine),
    ...(epoch !== undefined && { epoch }),
    generation,
    ...(status.upgrade !== undefined && { upgrade: status.upgrade }),
    workers,
    spares,
    // These two count what all spaces have.
    storage: storage.map(({ tombstones: _tombstones, memoryBytes: _memoryBytes, ...node }) => node),
    schedulers,
    budgets,
    ...(shown.length > 0 && { conditions: shown }),
  };
}
