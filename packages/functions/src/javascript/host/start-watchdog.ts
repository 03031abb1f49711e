/**
 * Kills the process when user code cannot be stopped otherwise. V8's time limit does not interrupt a
 * long built-in (a huge sort, a BigInt power), its memory limit misses some allocations, and some
 * out-of-memory errors park the thread permanently. A separate thread detects all three, names the call
 * on `reportFd`, and kills the process; the supervisor reports the call and starts a replacement. The
 * watchdog also kills the process within a second of its parent's death.
 *
 * Start it once, on the main thread, await `started`, and pass `watch` to every `createIsolateHost`.
 */
import { Worker } from 'node:worker_threads';
import { assert } from '@stormglass/core';
import { PROCESS_PAUSE_MS_MIN, processPauseMeter } from '@stormglass/runtime';
import {
  createEntryWatch,
  createWatchedMemory,
  type EntryWatch,
  readerOfRunningTime,
} from './watched-entry.ts';

export interface WatchdogOptions {
  /** An open file descriptor, for example a pipe to the parent: gets a report as a line of JSON. */
  readonly reportFd: number;
  /** The CPU time that an entry may use after its time limit. Default 100. */
  readonly graceMs?: number | undefined;
  /**
   * How far resident memory may grow from its current size. The default of 1,024 MB covers a function's
   * 512 MB, the cache, and uncollected garbage.
   */
  readonly growthMb?: number | undefined;
}

/** The line that the watchdog writes just before it kills the process. */
export interface WatchdogReport {
  /** The call that was running; null when memory grew while none was. */
  readonly failedCall: string | null;
  readonly type: 'timeout' | 'memory-limit';
  readonly detail: string;
}

export interface WatchdogThreadData {
  readonly memory: SharedArrayBuffer;
  readonly reportFd: number;
  readonly graceMs: number;
  readonly rssBytesMax: number;
  readonly processPauseMsMin: number;
  /** Taken before the thread starts: by then the parent may be gone. */
  readonly parentPid: number;
}

export interface Watchdog {
  /** The watch that all function hosts on this thread share. */
  readonly watch: EntryWatch;
  /** For `Ports` and the hosts. A blocked main thread is not a process pause, and only another thread can tell. */
  readonly processPauseUs: () => number;
  /** Resolves once the watchdog thread is polling. */
  readonly started: Promise<void>;
  readonly close: () => Promise<void>;
}

export function startWatchdog(options: WatchdogOptions): Watchdog {
  const { reportFd, graceMs = 100, growthMb = 1_024 } = options;
  assert(graceMs >= 0 && growthMb > 0, 'a watchdog leaves some time and some memory');
  const memory = createWatchedMemory();
  const rssBytesMax = process.memoryUsage.rss() + growthMb * 2 ** 20;
  const workerData: WatchdogThreadData = {
    memory,
    reportFd,
    graceMs,
    rssBytesMax,
    processPauseMsMin: PROCESS_PAUSE_MS_MIN,
    parentPid: process.ppid,
  };
  const thread = new Worker(new URL('watchdog-main.ts', import.meta.url), { workerData });
  const started = new Promise<void>((resolve) => {
    thread.once('message', () => {
      // Unreferenced only now, or the process could exit while it awaits `started`.
      thread.unref();
      resolve();
    });
  });
  return {
    watch: createEntryWatch(memory),
    processPauseUs: processPauseMeter(() => performance.now(), readerOfRunningTime(memory)),
    started,
    close: async () => {
      await thread.terminate();
    },
  };
}
