/**
 * The run queue's knowledge of one function or DAG: its calls that wait, what a call costs, and how many it
 * may begin now. A worker's window bounds only the work that a call does without waiting. Two more bounds
 * cover what it causes later: requests to storage, and computing after a wait. A third covers Python, which
 * computes beside the worker's thread.
 */
import type { WorkerId } from '@stormglass/core';
import { WINDOW_MS } from '../../limits.ts';
import type { PathTime } from '../../protocol/values/path-time.ts';
import type { Plan } from '../registry/plan.ts';
import type { Attempt } from '../state/attempt.ts';
import { type Placement, workersOf } from '../state/placement.ts';
import type { Backlog } from './backlog.ts';
import { RecentCount } from './recent-count.ts';

/** The expected work of a call until one has ended. */
const WORK_MS_UNKNOWN = 2;
/** The cost of a call to its worker, outside the function. */
const OVERHEAD_MS = 0.1;
/** The expected work follows about this many calls. */
const WORK_CALLS = 4;
/** So many calls may depend on storage concurrently, however slow it is. */
const IN_STORAGE_MIN = 32;
/** Beyond that, as many may as storage has finished in this time, which thereby bounds their wait there. */
const STORAGE_WAIT_MS = 250;
/** Less work cannot pile up for long, since the number of invocations is limited. */
const PACED_MS_MIN = 3;
/** The share of a worker that paced calls get. With all of it, a backlog there would never drain. */
const PACED_SHARE = 0.9;
/** How far calls that compute after a wait may run ahead of a worker's pace. */
const PACE_LEAD_MS = 25;

/** For each worker, so many calls with Python may compute concurrently, or as many as make this much work. */
const IN_PYTHON_MIN = 2;
const IN_PYTHON_MS = 10;

const NO_WORKERS: ReadonlyMap<WorkerId, number> = new Map();

/** Those who take turns at the workers. Of two, the one that has been given less work goes first. */
export interface Share {
  usedMs: number;
}

export class FunctionQueue {
  /** The plan of the first call. Later calls may have newer plans of the same target. */
  readonly plan: Plan;
  readonly isAccepted: boolean;
  readonly share: Share;
  /** Its invocations that have not been answered, waiting or not. */
  inProgress = 0;
  /** Absent while no call waits. */
  backlog: Backlog | undefined;
  #workMs = WORK_MS_UNKNOWN;
  /** How long a call has blocked its worker since the last result. It may only have opened its instance. */
  #computingMs = 0;
  #hasResult = false;
  /** Whether the last call waited for storage, and whether any has waited for something else. */
  #usesStorage = false;
  #waitsOutside = false;
  readonly #inStorage = new WeakSet<Attempt>();
  #inStorageCount = 0;
  readonly #stored = new RecentCount(STORAGE_WAIT_MS);
  #heldByStorageMs = Number.NEGATIVE_INFINITY;
  /** The attempts with Python that have neither ended nor turned out to wait. */
  readonly #inPython = new Set<Attempt>();
  #pythonWaits = 0;
  /** The work by which calls are paced; 0 if the last one did all its work without waiting. */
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

  /** Whether its calls are known to take less than a window, so that others lose little behind them. */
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

  /** The workers that have been sent as much as they can compute by now, and until when. */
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
    // Calls that compute show it within moments, so until the first result they are taken to wait.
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
   * Whether further calls would only share the CPU with those that compute. The pace alone would not do: it
   * is unknown until the first result, and too quick on a busy machine.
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

  /** Whether storage is the limit. Each commit lifts the hold for a moment, so that alone does not tell. */
  isLimitedByStorage(nowMs: number): boolean {
    return this.isHeldByStorage(nowMs) || nowMs - this.#heldByStorageMs < STORAGE_WAIT_MS;
  }

  /** A call has to wait because too many wait for the same locks. */
  noteHeldByLocks(nowMs: number): void {
    this.#heldByStorageMs = nowMs;
  }

  onBegun(attempt: Attempt, { schedule, sliceMs = Infinity, placedUs }: Placement): void {
    const nowMs = placedUs / 1_000;
    this.backlog?.noteBegun(nowMs);
    // Calls that sleep or fetch may do so by the thousand, so they count only once they commit.
    if (this.#usesStorage && !this.#waitsOutside) this.enterStorage(attempt);
    if (this.#pacedMs === 0) return;
    const workers = workersOf(schedule);
    // No time slice ends a Python call.
    const mostMs = this.plan.python === 'none' ? sliceMs : Infinity;
    for (const id of workers) {
      const fromMs = Math.max(this.#pacedUntilMs.get(id) ?? 0, nowMs);
      this.#pacedUntilMs.set(id, fromMs + Math.min(this.#pacedMs / workers.length, mostMs));
    }
  }

  /** Each call that turns out to wait lets more of its kind through, since results may be long in coming. */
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
    // The lesser of the two, so that one long call does not slow the short ones after it.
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

  /** The attempt has turned out to wait for something other than storage, and so may those after it. */
  onWaitsOutside(attempt: Attempt): void {
    if (this.#leaveStorage(attempt)) this.#usesStorage = false;
  }

  #leaveStorage(attempt: Attempt): boolean {
    if (this.#inStorageCount === 0 || !this.#inStorage.delete(attempt)) return false;
    this.#inStorageCount -= 1;
    return true;
  }
}
