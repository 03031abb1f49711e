/**
 * Starts a worker process: a cache, executors whose functions run in isolates on this thread, and a
 * watchdog that ends the process if a function cannot be stopped otherwise.
 */
import {
  createIsolateHost,
  decodeForIsolates,
  startGarbageWatch,
  startWatchdog,
} from '@stormglass/functions';
import {
  lineLog,
  readWorkerStart,
  runWorker,
  signedPlaceholders,
  tuneV8,
  WATCHDOG_FD,
} from '@stormglass/node';
import { createWorkerRoles } from '@stormglass/runtime';
import { warmUp } from './warm-up.ts';

/** The memory that idle functions keep in a large worker. With the cache, less than the watchdog allows. */
const WARM_BYTES_MAX = 384 * 2 ** 20;
const LARGE_WORKER_BYTES = 512 * 2 ** 20;

/** Resolves when the process is ready to become a worker. */
export async function startWorker(): Promise<void> {
  const watchdog = startWatchdog({ reportFd: WATCHDOG_FD });
  await watchdog.started;
  await runWorker({
    start: readWorkerStart(),
    log: lineLog,
    exit: (code) => process.exit(code),
    createRoles: ({ placeholderKey, ...setup }, guard) => {
      const placeholderOf =
        placeholderKey === undefined ? undefined : signedPlaceholders(placeholderKey);
      const warmLimit = {
        bytesMax: WARM_BYTES_MAX / setup.executors.length,
        fromRssBytes: LARGE_WORKER_BYTES,
      };
      const roles = createWorkerRoles({
        ...setup,
        decodeValue: decodeForIsolates,
        createHost: (executor) =>
          guard(createIsolateHost({ executor, watch: watchdog.watch, warmLimit, placeholderOf })),
      });
      return {
        all: roles.all,
        stats: () => ({
          executors: roles.executors.map((executor) => {
            const { calls, utilisation, pinnedFunctions } = executor.statistics();
            return {
              id: executor.id,
              state: calls === 0 ? ('idle' as const) : ('busy' as const),
              calls,
              utilisation,
              pinnedFunctions: [...pinnedFunctions],
            };
          }),
          cache: roles.cache.statistics(),
        }),
      };
    },
  });
  await warmUp();
  tuneV8();
  startGarbageWatch();
}
