/**
 * The supervisor's state for one worker. A worker outlives crashes; its process and incarnation change.
 */
import type { Duplex } from 'node:stream';
import type { WorkerStatus } from '@stormglass/contract';
import {
  type CallPlace,
  type ExecutorId,
  type InvocationId,
  type Labels,
  type MachineId,
  parseCallAddress,
  type WorkerId,
} from '@stormglass/core';
import type { Peer, ThreadReport, WorkerStats } from '@stormglass/runtime';
import type { Attachment } from '../links/server-hub.ts';
import type { Link } from '../links/link.ts';
import type { ProcessPriority } from './process-priority.ts';
import type { ProcessHandle } from './worker-process.ts';

/** A thread that one call has blocked for this long is reported as `stuck`. */
const STUCK_MS = 1_000;

/** A worker that has computed for this long gets a lower priority. */
const YIELD_MS = 200;

export const priorityOf = ({ computing }: ThreadReport): ProcessPriority =>
  (computing?.forMs ?? 0) > YIELD_MS ? 'computing' : 'full';

/** The machine that a worker is borrowed from. */
export interface Loan {
  readonly lender: { readonly id: MachineId; readonly labels: Labels };
  readonly openTunnel: () => Promise<Duplex>;
}

/** The call that is occupying a worker's thread. */
export interface ComputingCall extends CallPlace {
  readonly function: string;
  /** On the `performance.now` clock. */
  readonly sinceMs: number;
}

/** The link to the worker's current process. */
export interface Connection {
  readonly socket: Link;
  readonly attachment: Attachment;
  /** Absent for a lent worker, which other workers reach through the server. */
  readonly peer: Peer | undefined;
  readonly sinceMs: number;
  computing: ComputingCall | undefined;
  /** The worker had exceeded a heartbeat timeout at the previous check. */
  isSuspect: boolean;
}

/** Why a worker's process has ended, as `cluster.changed` tells it. */
export interface EndReason {
  readonly detail: string;
  readonly endedFor?: InvocationId;
}

export interface SupervisedWorker {
  readonly id: WorkerId;
  readonly executors: readonly ExecutorId[];
  /** The scheduler requested this worker and may release it. */
  readonly isExtra: boolean;
  /** Present if the process runs on another machine. Such a worker is not replaced. */
  readonly loan: Loan | undefined;
  readonly joined: PromiseWithResolvers<WorkerId>;
  hasJoined: boolean;
  isDraining: boolean;
  /** The worker was asked to stop and will not be replaced. */
  isStopping: boolean;
  incarnation: number;
  isJailed: boolean;
  process: ProcessHandle | undefined;
  connection: Connection | undefined;
  stats: WorkerStats | undefined;
  /** The reason passed to `killWorker`, if any. */
  killedBecause: EndReason | undefined;
  /** Set while its process is replaced on purpose. Resolves when the next has joined, or none will. */
  renewal: PromiseWithResolvers<void> | undefined;
  /** How many incarnations in a row ended soon after their start. */
  shortLives: number;
  cancelTimer: (() => void) | undefined;
}

export function newWorker(
  id: WorkerId,
  executors: number,
  isExtra: boolean,
  loan?: Loan,
): SupervisedWorker {
  return {
    id,
    executors: Array.from({ length: executors }, (_, index) => `${id}/e${index + 1}`),
    isExtra,
    loan,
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
    renewal: undefined,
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

/** Adds the watchdog's report to an executor's statistics, which are stale while its thread is blocked. */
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

/** The worker's status in the public contract, with the statistics of the last pong. */
export function statusOf(worker: SupervisedWorker): WorkerStatus {
  const running = worker.isDraining ? 'draining' : 'running';
  const call = worker.connection?.computing;
  const executors =
    worker.stats?.executors ?? worker.executors.map((id) => ({ id, ...IDLE_EXECUTOR }));
  return {
    id: worker.id,
    ...(worker.loan && { machine: worker.loan.lender.id }),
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
