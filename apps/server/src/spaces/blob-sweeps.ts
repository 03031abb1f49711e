/**
 * The services that remove unused blobs: from the store on the controller, and from each machine's cache.
 */
import { blobsOfNewest, neededBlobs, type Service, sleep } from '@stormglass/control';
import { failureOfBlobs } from '@stormglass/node';
import type { SpaceServices } from './space-services.ts';

const SWEEP_MS = 10 * 60_000;
/** So a server that runs only for minutes frees its disk too. */
const FIRST_SWEEP_MS = 10_000;

/** A sweep that the disk or the engine refuses is left to the next one. */
const repeating = ({ cluster: { ports } }: SpaceServices, sweep: () => Promise<void>): Service => ({
  start: (signal) => {
    const run = async (): Promise<void> => {
      for (let waitMs = FIRST_SWEEP_MS; !signal.aborted; waitMs = SWEEP_MS) {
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
    disk.damaged().length > 0 ? all : neededBlobs({ cluster, catalog }, all);
  return repeating(main, () => blobs.sweep(usedAmong));
}

export function cacheTrimOf(main: SpaceServices): Service {
  const { blobs } = main.cluster;
  if (blobs === undefined) return {};
  return {
    ...repeating(main, () => blobs.trimCache(blobsOfNewest(main.catalog))),
    stop: () => blobs.uploads.close(),
  };
}
