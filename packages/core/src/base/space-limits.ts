/**
 * The limits of every space but `main`, and the failure for exceeding one.
 */
import type { Failure } from './failure.ts';

const MEGABYTE = 1024 * 1024;

export const SPACE_LIMITS = {
  functions: 50,
  dags: 200,
  keys: 1_000,
  /** UTF-8 bytes of all keys and their values, and the length of the functions' artifacts. */
  bytes: 16 * MEGABYTE,
  /** Disk space used by tombstones since the last compaction. Above this limit, new key names are refused. */
  deletedBytes: 16 * MEGABYTE,
  /** The number of invocations that may queue. A space runs only one invocation at a time. */
  waitingRuns: 16,
  /** Running time of one attempt. Waiting for a turn or a worker does not count. */
  timeoutMs: 2_000,
  memoryMb: 32,
  /** Nested calls of one attempt. */
  calls: 100,
  suspendedRuns: 20,
  /** Open connections of `cloud.watch`. */
  watches: 20,
} as const;

const DETAILS = {
  functions: '50 functions. Delete some.',
  dags: '200 DAGs. Delete some.',
  keys: '1,000 keys. Delete some.',
  bytes: '16 MB. Delete some keys, or functions that import packages.',
  deleted:
    'too many deleted keys are remembered. Use their names again, or ask the owner to compact the cluster.',
  calls: '100 nested calls in a run. Use a shorter list, or fewer rounds.',
  suspended: '20 suspended runs. Resume or cancel some.',
  watches: '20 connections that watch keys. Close some.',
  runs: 'one run at a time, and too many are already waiting. Try again in a moment.',
} as const;

export const spaceFull = (limit: keyof typeof DETAILS): Failure => ({
  type: 'space-full',
  limit,
  detail: `Your space is full: ${DETAILS[limit]}`,
});
