/**
 * Where a machine's gauges get their readings. None reads more than what is in flight.
 */
import { statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Readings, Usage } from '@stormglass/contract';
import { MAIN_SPACE, SPACE_LIMITS } from '@stormglass/core';
import { INVOCATIONS_MAX, MAIL_BACKLOG_BYTES_MAX, type SpaceUsage } from '@stormglass/runtime';
import type { Source } from '../adapters/cluster/gauges.ts';
import { HISTORY_FOLDER, NODES_FOLDER } from '../data/folder-layout.ts';
import { OWN_STORE } from '../data/store-marks.ts';
import type { ServerSpaces } from './server-spaces.ts';
import type { SpaceServices } from './space-services.ts';
import { failureOfBlobs } from '@stormglass/node';

/** A folder that is missing, or whose file system tells no size, has none. */
async function diskOf(folder: string): Promise<Readings> {
  const { blocks = 0, bavail = 0, bsize = 0 } = (await statfs(folder).catch(() => undefined)) ?? {};
  const disk = { used: (blocks - bavail) * bsize, limit: blocks * bsize };
  return blocks === 0 ? {} : { budgets: { disk } };
}

/** Each may be a mount point. A machine of a cluster has only the history on its disk. */
function foldersOf({ main }: ServerSpaces): readonly string[] {
  const { path } = main.cluster.folder ?? {};
  if (path !== undefined)
    return [OWN_STORE, NODES_FOLDER, HISTORY_FOLDER].map((name) => join(path, name));
  return main.historyPath === undefined ? [] : [dirname(main.historyPath)];
}

/** @param of the space's name, where it is one among several */
export function quotasOf(usage: SpaceUsage, services?: SpaceServices, of?: string): Readings {
  const quota = (used: number, limit: number): Usage => ({ used, limit, ...(used > 0 && { of }) });
  const suspended = services?.invocations.accepted.withWaits ?? 0;
  return {
    budgets: {
      'space-keys': quota(usage.keys, SPACE_LIMITS.keys),
      'space-bytes': quota(usage.bytes, SPACE_LIMITS.bytes),
      'space-functions': quota(usage.functions, SPACE_LIMITS.functions),
      'space-dags': quota(usage.dags, SPACE_LIMITS.dags),
      'space-suspended': quota(suspended, SPACE_LIMITS.suspendedRuns),
    },
  };
}

/** Only spaces in use are asked about, since storage reads a space's keys for its first answer. */
async function quotasOfAll(spaces: ServerSpaces): Promise<readonly Readings[]> {
  const limited = spaces
    .known()
    .filter((space) => space !== spaces.main && space.openedServices !== undefined);
  if (limited.length === 0) return [];
  const { client } = spaces.main.cluster;
  const usageOf = await client.usageOfAll(limited.map(({ record }) => record.id));
  return limited.map(({ record, openedServices }) =>
    quotasOf(usageOf(record.id), openedServices, record.name),
  );
}

/** The first count of a term reads a key of each run, and later ones nothing. The age costs one entry. */
async function suspendedOf({
  invocations: { accepted },
  cluster,
}: SpaceServices): Promise<Readings> {
  const { suspended } = accepted.store;
  const count = accepted.isLeading ? await suspended.count(() => true) : undefined;
  if (count === undefined) return {};
  const oldest = count > 0 ? await suspended.oldest() : undefined;
  const oldestMs = oldest ? Math.max(0, cluster.ports.nowMs() - oldest.startedAtMs) : 0;
  return { work: { suspended: { count, oldestMs } } };
}

/** Only the controller asks the storage nodes, wherever they are. */
async function answersOf({ main }: ServerSpaces): Promise<readonly Readings[]> {
  if (!main.services.invocations.accepted.isLeading) return [];
  return (await main.cluster.client.usageByNode(MAIN_SPACE)).flatMap(({ id, totals }) => {
    const { answerBytes: used, answerBytesMax: limit, answersKeptMs: keepsMs } = totals ?? {};
    if (used === undefined || limit === undefined) return [];
    return { budgets: { answers: { used, limit, ...(used > 0 && { of: id, keepsMs }) } } };
  });
}

/** A disk or an engine that does not answer has a condition of its own. */
async function blobsOf({ cluster, invocations }: SpaceServices): Promise<Readings> {
  const files = await cluster.blobs?.bytes(invocations.accepted.isLeading).catch(failureOfBlobs);
  return files === undefined || 'ok' in files ? {} : { files };
}

/** @param ofHttp the budgets of the machine's ports */
export function gaugeSourcesOf(spaces: ServerSpaces, ofHttp: () => Readings): readonly Source[] {
  const { cluster, services: main } = spaces.main;
  const { client, supervisor } = cluster;
  const opened = (): readonly SpaceServices[] => [
    main,
    ...spaces.known().flatMap((one) => (one === spaces.main ? [] : (one.openedServices ?? []))),
  ];
  const ofProcess = async (): Promise<readonly Readings[]> => [
    ofHttp(),
    {
      budgets: {
        calls: { used: client.unansweredInvocations, limit: INVOCATIONS_MAX },
        responses: client.outbound.recorded,
      },
    },
    ...(supervisor.backlogs?.() ?? []).map(([worker, used]) => ({
      budgets: { mail: { used, limit: MAIL_BACKLOG_BYTES_MAX, ...(used > 0 && { of: worker }) } },
    })),
  ];
  return [
    { read: ofProcess },
    { read: () => Promise.all(foldersOf(spaces).map(diskOf)) },
    { read: () => main.history.readings() },
    { read: () => answersOf(spaces) },
    {
      read: async () => (await Promise.all(opened().map(({ readings }) => readings()))).flat(),
    },
    { read: () => Promise.all(opened().map(suspendedOf)), isOnDemand: true },
    { read: () => quotasOfAll(spaces), isOnDemand: true },
    { read: () => blobsOf(main), isOnDemand: true },
    { read: async () => ({ files: (await cluster.packages?.bytes()) ?? {} }), isOnDemand: true },
    { read: () => ({ work: { purges: cluster.folder?.purges(cluster.ports.nowMs()) } }) },
  ];
}
