/**
 * The services that remove unused files: blobs from the store on the controller, and blobs, wheels and
 * environments from each machine's disk.
 */
import {
  blobsOfNewest,
  lastingMsOf,
  findNeededBlobs,
  type Service,
  sleep,
} from '@stormglass/control';
import { failureOfBlobs, pinsOf } from '@stormglass/node';
import type { SpaceServices } from './space-services.ts';
import type { ServerSpaces } from './server-spaces.ts';

const SWEEP_MS = 10 * 60_000;
/** So a server that runs only for minutes frees its disk too. */
const FIRST_SWEEP_MS = 10_000;
const LINKED_CHECK_MS = 5_000;

/** A sweep that the disk or the engine refuses is left to the next one. */
const repeating = (
  { cluster: { ports } }: SpaceServices,
  sweep: () => Promise<void>,
  everyMs = SWEEP_MS,
): Service => ({
  start: (signal) => {
    const run = async (): Promise<void> => {
      for (let waitMs = FIRST_SWEEP_MS; !signal.aborted; waitMs = everyMs) {
        await sleep({ timers: ports.timers, signal }, waitMs);
        if (!signal.aborted) await sweep().catch(failureOfBlobs).catch(ports.onBug);
      }
    };
    void run();
  },
});

export function storeSweepOf(main: SpaceServices): Service {
  const { cluster, catalog } = main;
  const { blobs, disk } = cluster;
  if (blobs === undefined) return {};
  // A damaged record may be that of a function, which a restore brings back.
  const usedAmong = async (all: ReadonlySet<string>) =>
    disk.damaged().length > 0 ? all : findNeededBlobs({ cluster, catalog }, all);
  return repeating(main, () => blobs.sweep(usedAmong));
}

export function linkedCheckOf(main: SpaceServices): Service {
  const { blobs } = main.cluster;
  return blobs === undefined ? {} : repeating(main, () => blobs.checkLinked(), LINKED_CHECK_MS);
}

export function cacheTrimOf(main: SpaceServices): Service {
  const { blobs } = main.cluster;
  if (blobs === undefined) return {};
  return {
    ...repeating(main, () => blobs.trimCache(blobsOfNewest(main.catalog))),
    stop: () => blobs.uploads.close(),
  };
}

/**
 * Only the controller knows the versions of rollbacks and waiting runs. Another machine installs those again.
 */
export function packageSweepOf(spaces: ServerSpaces): Service {
  const main = spaces.main.services;
  const { cluster, catalog, invocations } = main;
  const { packages } = cluster;
  if (packages === undefined) return {};
  const neededAmong = async (all: ReadonlySet<string>): Promise<ReadonlySet<string>> => {
    if (cluster.disk.damaged().length > 0) return all;
    const catalogs = [
      catalog,
      ...spaces.known().flatMap((one) => one.openedServices?.catalog ?? []),
    ];
    const newest = new Set(catalogs.flatMap(({ functions }) => functions.all().flatMap(pinsOf)));
    const others = all.difference(newest);
    if (!invocations.accepted.isLeading || others.size === 0) return newest;
    return newest.union(await findNeededBlobs({ cluster, catalog }, others, pinsOf));
  };
  return repeating(main, () => packages.sweep(neededAmong, lastingMsOf(cluster, Date.now())));
}
