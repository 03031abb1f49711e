/**
 * The run queue's state for one function or DAG: its waiting calls, the cost of a call, and how many calls
 * may start now.
 *
 * A worker's send window limits only the work that a call does before it first waits. Two more limits cover
 * the load that comes later: requests to storage, and computing after a wait. A third covers Python, which
 * computes outside the worker's thread.
 */
import type { WorkerId } from '@stormglass/core';
import { WINDOW_MS } from '../../limits.ts';
import type { PathTime } from '../../protocol/values/path-time.ts';
import type { Plan } from '../registry/plan.ts';
import type { Attempt } from '../state/attempt.ts';
import { type Placement, workersOf } from '../state/placement.ts';
import type { Backlog } from './backlog.ts';
import { RecentCount } from './recent-count.ts';

/** The assumed work per call, until the first call has ended. */
const WORK_MS_UNKNOWN = 2;
/** The cost of a call to its worker, outside the function. */
const OVERHEAD_MS = 0.1;
/** The expected work is a moving average over about this many calls. */
const WORK_CALLS = 4;
/** This many calls may always depend on storage concurrently, however slow it is. */
const IN_STORAGE_MIN = 32;
/**
 * Above that minimum, the limit is the number of calls that storage finished in this time span. That also
 * bounds how long they wait for storage.
 */
const STORAGE_WAIT_MS = 250;
/**
 * Calls with less work are not paced. They cannot pile up for long, since the number of invocations is
 * limited.
 */
const PACED_MS_MIN = 3;
/** The fraction of a worker that paced calls get. At 100%, a backlog on the worker would never drain. */
const PACED_SHARE = 0.9;
/** How far calls that compute after a wait may run ahead of a worker's pace. */
const PACE_LEAD_MS = 25;

/**
 * The limit on concurrently computing Python calls per worker: this many calls, or as many as add up to
 * `IN_PYTHON_MS` of work if that is more.
 */
const IN_PYTHON_MIN = 2;
const IN_PYTHON_MS = 10;

const NO_WORKERS: ReadonlyMap<WorkerId, number> = new Map();

/** The unit of fair queueing. The share that has been given less work goes first. */
export interface Share {
  usedMs: number;
}

export class FunctionQueue {
  /** The plan of the first call. Later calls may have newer plans of the same target. */
  readonly plan: Plan;
  readonly isAccepted: boolean;
  readonly share: Share;
  /** The number of unanswered invocations, whether waiting or running. */
  inProgress = 0;
  /** Absent while no call waits. */
  backlog: Backlog | undefined;
  #workMs = WORK_MS_UNKNOWN;
  /**
   * The longest that a call has blocked its worker since the last result. It may just have been starting an
   * instance.
   */
  #computingMs = 0;
  #hasResult = false;
  /** Whether the last call waited for storage, and whether any has waited for something else. */
  #usesStorage = false;
  #waitsOutside = false;
  readonly #inStorage = new WeakSet<Attempt>();
  #inStorageCount = 0;
  readonly #stored = new RecentCount(STORAGE_WAIT_MS);
  #heldByStorageMs = Number.NEGATIVE_INFINITY;
  /**
   * The Python attempts that are presumably computing: they have neither ended nor reported that they are
   * waiting.
   */
  readonly #inPython = new Set<Attempt>();
  #pythonWaits = 0;
  /** The work per call that is used for pacing. 0 if the last call did all its work without waiting. */
  #pacedMs = 0;
  readonly #pacedUntilMs = new Map<WorkerId, number>();

  constructor(plan: Plan, isAccepted: boolean, share: Share) {
    this.plan = plan;
    this.isAccepted = isAccepted;
    this.share = share;
  }

  /** How long the next call is expected to hold a worker's thread. */
  get workMs(): number {
    return Math.max(this.plan.limits.workMsMin, this.#workMs, this.#computingMs);
  }

  /** Whether calls are known to take less than a send window, so that they barely delay other calls. */
  get isShort(): boolean {
    return this.#hasResult && this.workMs < WINDOW_MS;
  }

  /** Whether its calls are short, and none has slept or fetched. */
  get isBrief(): boolean {
    return this.isShort && !this.#waitsOutside;
  }

  get isPaced(): boolean {
    return this.#pacedMs > 0;
  }

  /**
   * The workers that already have as much paced work as they can handle, each with the time when it can take
   * more.
   */
  paced(nowMs: number): ReadonlyMap<WorkerId, number> {
    if (this.#pacedUntilMs.size === 0) return NO_WORKERS;
    const dues = Array.from(
      this.#pacedUntilMs,
      ([id, untilMs]) => [id, untilMs - PACE_LEAD_MS] as const,
    );
    const paced = dues.filter(([, dueMs]) => dueMs > nowMs);
    return paced.length === 0 ? NO_WORKERS : new Map(paced);
  }

  /** Counts a new call. Returns whether it may wait. */
  offer(nowMs: number, workers: number): boolean {
    if (this.backlog === undefined || this.isAccepted) return true;
    // Calls that compute are noticed almost immediately, so until the first result the others are assumed to
    // be waiting.
    const isUnknown = !this.#hasResult && this.#computingMs < WINDOW_MS;
    const mayWait = (this.#waitsOutside || isUnknown) && !this.isHeldByStorage(nowMs);
    const workMs = Math.max(this.#hasResult ? this.#workMs : OVERHEAD_MS, this.#computingMs);
    return this.backlog.offer(nowMs, mayWait ? workMs / workers : undefined);
  }

  /** Whether further calls would only wait for storage. */
  isHeldByStorage(nowMs: number): boolean {
    return this.#inStorageCount >= IN_STORAGE_MIN && this.#inStorageCount >= this.#stored.at(nowMs);
  }

  /**
   * Whether more Python calls would only compete for the CPU with those already computing. Pacing alone is
   * not enough: the pace is unknown until the first result, and too fast on a busy machine.
   */
  isHeldByPython(workers: number): boolean {
    // Until the first result, each call that turns out to wait lets one more through.
    const more = this.#hasResult ? (workers * IN_PYTHON_MS) / this.#workMs : this.#pythonWaits;
    return this.#inPython.size >= Math.max(workers * IN_PYTHON_MIN, more);
  }

  enterPython(attempt: Attempt): void {
    this.#inPython.add(attempt);
  }

  onWaiting(attempt: Attempt): void {
    if (this.#inPython.delete(attempt)) this.#pythonWaits += 1;
  }

  /**
   * Whether storage is the bottleneck. `isHeldByStorage` alone would not show that, because each commit makes
   * it false for a moment.
   */
  isLimitedByStorage(nowMs: number): boolean {
    return this.isHeldByStorage(nowMs) || nowMs - this.#heldByStorageMs < STORAGE_WAIT_MS;
  }

  /** Records that a call has to wait because too many runs are queued for the same locks. */
  noteHeldByLocks(nowMs: number): void {
    this.#heldByStorageMs = nowMs;
  }

  onBegun(attempt: Attempt, { schedule, sliceMs = Infinity, placedUs }: Placement): void {
    const nowMs = placedUs / 1_000;
    this.backlog?.noteBegun(nowMs);
    // Thousands of calls may be sleeping or fetching, so such calls count against the storage limit only once
    // they commit.
    if (this.#usesStorage && !this.#waitsOutside) this.enterStorage(attempt);
    if (this.#pacedMs === 0) return;
    const workers = workersOf(schedule);
    // Python calls are not limited by time slices.
    const mostMs = this.plan.python === 'none' ? sliceMs : Infinity;
    for (const id of workers) {
      const fromMs = Math.max(this.#pacedUntilMs.get(id) ?? 0, nowMs);
      this.#pacedUntilMs.set(id, fromMs + Math.min(this.#pacedMs / workers.length, mostMs));
    }
  }

  /**
   * Lowers the work estimate each time a call turns out to wait. That lets more calls start, since the first
   * result may take a long time.
   */
  onSuspended(): void {
    this.#computingMs /= 2;
    if (!this.#hasResult) this.#workMs = Math.max(OVERHEAD_MS, this.#workMs / 2);
  }

  onComputing(forMs: number): void {
    this.#computingMs = Math.max(this.#computingMs, forMs);
  }

  /** @param time absent if the host measures nothing */
  onResult(time: PathTime | undefined, commits: boolean): void {
    const [, readingUs = 0, storingUs = 0, outsideUs = 0, workUs = 0] = time ?? [];
    const workMs = workUs / 1_000 + OVERHEAD_MS;
    this.#workMs = Math.max(this.#workMs, this.#computingMs);
    this.#computingMs = 0;
    this.#workMs += (workMs - this.#workMs) / (this.#hasResult ? WORK_CALLS : 1);
    this.#hasResult = true;
    this.#usesStorage = time !== undefined && (commits || readingUs + storingUs > 0);
    this.#waitsOutside ||= outsideUs > 0;
    // Use the smaller value, so that one long call does not slow down the short calls after it.
    const leastMs = Math.min(workMs, this.#workMs);
    // A Python call never holds its worker's thread, so no window bounds its work.
    const computesLater = this.plan.python !== 'none' || readingUs + storingUs + outsideUs > 0;
    this.#pacedMs = computesLater && leastMs >= PACED_MS_MIN ? leastMs / PACED_SHARE : 0;
    if (this.#pacedMs === 0 && this.#pacedUntilMs.size > 0) this.#pacedUntilMs.clear();
  }

  enterStorage(attempt: Attempt): void {
    if (this.#inStorage.has(attempt)) return;
    this.#inStorage.add(attempt);
    this.#inStorageCount += 1;
  }

  onEnded(attempt: Attempt, nowMs: number): void {
    if (this.isHeldByStorage(nowMs)) this.#heldByStorageMs = nowMs;
    if (this.#leaveStorage(attempt)) this.#stored.add(nowMs);
    this.#inPython.delete(attempt);
  }

  /** Records that the attempt is waiting for something other than storage. Later attempts may do the same. */
  onWaitsOutside(attempt: Attempt): void {
    if (this.#leaveStorage(attempt)) this.#usesStorage = false;
  }

  #leaveStorage(attempt: Attempt): boolean {
    if (this.#inStorageCount === 0 || !this.#inStorage.delete(attempt)) return false;
    this.#inStorageCount -= 1;
    return true;
  }
}
