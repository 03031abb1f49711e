/**
 * Holds the waiting calls of one function or DAG, and decides when to refuse more. The rule compares the
 * number of waiting calls with the number that have recently started, so it needs no estimate of the
 * machine's capacity.
 */
import { hasBegun, type Invocation } from '../state/invocation.ts';
import { RecentCount } from './recent-count.ts';

/** This many calls may always wait, however slowly the queue drains. */
const WAITING_MIN = 10;
/** While a backlog is younger than `QUEUE_MS`, this many calls may wait, however long they will take. */
const BURST_MIN = 250;
/** The longest wait, in multiples of `QUEUE_MS`, for calls that arrived before an overload was detected. */
const FIRST_WAIT_MAX = 4;
/**
 * A queue that stays full needs no new calls for this fraction of `QUEUE_MS`, provided that at least one call
 * starts in that time.
 */
const FULL_SHARE = 1 / 20;

export class Backlog {
  readonly #queueMs: number;
  /** When the first call had to wait. A backlog is discarded when its last call leaves. */
  readonly sinceMs: number;
  /** Restarted attempts and holders of locks have waited once already, so they go first. */
  readonly #restarted = new Set<Invocation>();
  readonly #arrived = new Set<Invocation>();
  readonly #offered: RecentCount;
  readonly #begun: RecentCount;

  constructor(queueMs: number, nowMs: number) {
    this.#queueMs = queueMs;
    this.sinceMs = nowMs;
    this.#offered = new RecentCount(queueMs / 2);
    this.#begun = new RecentCount(queueMs);
  }

  get size(): number {
    return this.#restarted.size + this.#arrived.size;
  }

  *calls(): Generator<Invocation, undefined> {
    yield* this.#restarted;
    yield* this.#arrived;
  }

  has(invocation: Invocation): boolean {
    return this.#arrived.has(invocation) || this.#restarted.has(invocation);
  }

  add(invocation: Invocation): void {
    const hasWaited = hasBegun(invocation) || invocation.contention.lost !== undefined;
    (hasWaited ? this.#restarted : this.#arrived).add(invocation);
  }

  delete(invocation: Invocation): boolean {
    return this.#arrived.delete(invocation) || this.#restarted.delete(invocation);
  }

  noteBegun(nowMs: number): void {
    this.#begun.add(nowMs);
  }

  /**
   * Counts calls that the sender refused itself during {@link fullForMs}, since they are part of the offered
   * load.
   */
  noteRefused(nowMs: number, count: number): void {
    this.#offered.add(nowMs, count);
  }

  /**
   * Counts a new call, and returns whether it may wait.
   * @param workMs the work per call; given only if calls mostly sleep or fetch
   */
  offer(nowMs: number, workMs = Infinity): boolean {
    this.#offered.add(nowMs);
    const stood = (nowMs - this.sinceMs) / this.#queueMs;
    // Calls that mostly wait start slowly until each has an instance, and quickly after that.
    if (stood < FIRST_WAIT_MAX && this.size * workMs < this.#queueMs) return true;
    const begun = this.#begun.at(nowMs);
    if (stood >= 1) return this.size < Math.max(WAITING_MIN, begun);
    // A young backlog may be just a burst, which ends before it can be distinguished from an overload.
    return stood < 1 / 2 || this.size < Math.max(BURST_MIN, (FIRST_WAIT_MAX * begun) / stood);
  }

  /**
   * After a refusal, how long the sender may refuse further calls without offering them. The waiting calls
   * keep the workers busy for twenty times as long.
   */
  fullForMs(nowMs: number): number | undefined {
    return this.#begun.at(nowMs) * FULL_SHARE >= 1 ? this.#queueMs * FULL_SHARE : undefined;
  }

  /**
   * The newest calls, if they were accepted as a burst but would now wait too long. The list is empty unless
   * calls still arrive much faster than they start, so no call of a real burst is dropped.
   */
  excess(nowMs: number): readonly Invocation[] {
    const stood = (nowMs - this.sinceMs) / this.#queueMs;
    if (stood < FIRST_WAIT_MAX / 2) return [];
    const begun = this.#begun.at(nowMs);
    const kept = Math.max(WAITING_MIN, Math.ceil((begun * FIRST_WAIT_MAX) / 2));
    // Offered calls are counted over half the time span of started calls, so this tests for twice the rate.
    const isOverload = this.#offered.at(nowMs) > Math.max(begun, WAITING_MIN / 2);
    return isOverload && this.#arrived.size > kept ? [...this.#arrived].slice(kept) : [];
  }
}
