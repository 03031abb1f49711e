/**
 * What the supervisor knows of one worker slot: it survives a crash, its process and incarnation do
 * not.
 */
import type { WorkerStatus } from '@stormglass/contract';
import { type CallPlace, type ExecutorId, parseCallAddress, type WorkerId } from '@stormglass/core';
import type { Peer, WorkerStats } from '@stormglass/runtime';
import type { Attachment } from '../links/server-hub.ts';
import type { SocketLink } from '../links/socket-link.ts';
import type { WorkerProcess } from './worker-process.ts';

/** A call that has kept the thread for so long leaves nothing to the others there. */
const STUCK_MS = 1_000;

/** The call that keeps the thread of a worker for itself. */
export interface ComputingCall extends CallPlace {
  readonly function: string;
  /** As `performance.now` counts. */
  readonly sinceMs: number;
}

/** A process that was welcomed as this worker. */
export interface Connection {
  readonly socket: SocketLink;
  readonly attachment: Attachment;
  readonly peer: Peer;
  readonly sinceMs: number;
  /** Resolves when the link is closed and all that came over it was read. */
  readonly closed: Promise<void>;
  /** When its thread last said something. */
  heardAtMs: number;
  computing: ComputingCall | undefined;
  /** It was silent for too long at the last look; so it is not the server that was away. */
  isSuspect: boolean;
}

export interface SupervisedWorker {
  readonly id: WorkerId;
  readonly executors: readonly ExecutorId[];
  /** The scheduler has asked for it, and may let it go. */
  readonly isExtra: boolean;
  readonly joined: PromiseWithResolvers<WorkerId>;
  hasJoined: boolean;
  isDraining: boolean;
  /** It was told to end; it is not replaced. */
  isStopping: boolean;
  incarnation: number;
  isJailed: boolean;
  process: WorkerProcess | undefined;
  connection: Connection | undefined;
  stats: WorkerStats | undefined;
  /** Why its process was ended on purpose, if it was. */
  killedBecause: string | undefined;
  /** Lives in a row that ended early. */
  shortLives: number;
  cancelTimer: (() => void) | undefined;
}

export function newWorker(id: WorkerId, executors: number, isExtra: boolean): SupervisedWorker {
  return {
    id,
    executors: Array.from({ length: executors }, (_, index) => `${id}/e${index + 1}`),
    isExtra,
    joined: Promise.withResolvers<WorkerId>(),
    hasJoined: false,
    isDraining: false,
    isStopping: false,
    incarnation: 0,
    isJailed: false,
    process: undefined,
    connection: undefined,
    stats: undefined,
    killedBecause: undefined,
    shortLives: 0,
    cancelTimer: undefined,
  };
}

/** `undefined` when the report does not name a call. */
export const computingCallOf = (
  report: { readonly call: string; readonly function: string; readonly forMs: number } | undefined,
): ComputingCall | undefined => {
  const place = report && parseCallAddress(report.call);
  if (report === undefined || place === undefined) return undefined;
  return { ...place, function: report.function, sinceMs: performance.now() - report.forMs };
};

const EMPTY_CACHE = { keys: 0, bytes: 0, pinned: 0, hits: 0, misses: 0, upstream: 0 };

const IDLE_EXECUTOR = { state: 'idle' as const, calls: 0, utilisation: 0, pinnedFunctions: [] };

type ExecutorStatus = WorkerStatus['executors'][number];

/** What a thread that computes cannot tell itself: its last figures are of before. */
function withComputing(status: ExecutorStatus, call: ComputingCall): ExecutorStatus {
  if (status.id !== call.executor) return status;
  const { function: name, invocation, node, attempt, sinceMs } = call;
  const durationMs = Math.round(performance.now() - sinceMs);
  const since = new Date(Date.now() - durationMs).toISOString();
  const computing = { function: name, invocation, node, attempt, since, durationMs };
  return {
    ...status,
    state: 'busy',
    calls: Math.max(1, status.calls),
    utilisation: durationMs > STUCK_MS ? 1 : status.utilisation,
    computing,
  };
}

const threadOf = (call: ComputingCall | undefined): WorkerStatus['thread'] => {
  if (call === undefined) return 'free';
  return performance.now() - call.sinceMs > STUCK_MS ? 'stuck' : 'computing';
};

/** As the HTTP contract shows it; the figures are those of the last pong. */
export function statusOf(worker: SupervisedWorker): WorkerStatus {
  const running = worker.isDraining ? 'draining' : 'running';
  const call = worker.connection?.computing;
  const executors =
    worker.stats?.executors ?? worker.executors.map((id) => ({ id, ...IDLE_EXECUTOR }));
  return {
    id: worker.id,
    pid: worker.process?.pid ?? 0,
    incarnation: worker.incarnation,
    state: worker.connection === undefined ? 'starting' : running,
    jailed: worker.isJailed,
    thread: threadOf(call),
    executors:
      call === undefined ? executors : executors.map((executor) => withComputing(executor, call)),
    cache: worker.stats?.cache ?? EMPTY_CACHE,
  };
}
