/**
 * The calls of one function or DAG that wait, and the rule for refusing more. The rule compares their number
 * with the number that have left lately, so it needs no estimate of the machine's capacity.
 */
import { hasBegun, type Invocation } from '../state/invocation.ts';
import { RecentCount } from './recent-count.ts';

/** So many calls may wait, however slowly they leave. */
const WAITING_MIN = 10;
/** So many calls may come at the same time, however long they will take. */
const BURST_MIN = 250;
/** The longest wait, in multiples of `QUEUE_MS`, for the calls that came before an overload was recognised. */
const FIRST_WAIT_MAX = 4;
/**
 * A function queue that stays full needs no new calls for this share of `QUEUE_MS`, if a call leaves it in
 * that time.
 */
const FULL_SHARE = 1 / 20;

export class Backlog {
  readonly #queueMs: number;
  /** When the first call had to wait. A backlog ends with its last call. */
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

  /** Counts calls that their sender has refused after {@link fullForMs}, since they too were offered. */
  noteRefused(nowMs: number, count: number): void {
    this.#offered.add(nowMs, count);
  }

  /**
   * Counts a new call. Returns whether it may wait.
   * @param workMs the work of a call, if it mostly sleeps or fetches
   */
  offer(nowMs: number, workMs = Infinity): boolean {
    this.#offered.add(nowMs);
    const stood = (nowMs - this.sinceMs) / this.#queueMs;
    // Such calls begin slowly until each has its instance, and quickly from then on.
    if (stood < FIRST_WAIT_MAX && this.size * workMs < this.#queueMs) return true;
    const begun = this.#begun.at(nowMs);
    if (stood >= 1) return this.size < Math.max(WAITING_MIN, begun);
    // Until then the calls may be a burst, which is over before it could be told from an overload.
    return stood < 1 / 2 || this.size < Math.max(BURST_MIN, (FIRST_WAIT_MAX * begun) / stood);
  }

  /**
   * How long further calls may be refused without being offered, after one was refused. The calls that wait
   * last twenty times as long.
   */
  fullForMs(nowMs: number): number | undefined {
    return this.#begun.at(nowMs) * FULL_SHARE >= 1 ? this.#queueMs * FULL_SHARE : undefined;
  }

  /**
   * The newest calls, which were taken for a burst and would wait too long. There are none unless calls still
   * come much faster than they leave, so a burst stays whole.
   */
  excess(nowMs: number): readonly Invocation[] {
    const stood = (nowMs - this.sinceMs) / this.#queueMs;
    if (stood < FIRST_WAIT_MAX / 2) return [];
    const begun = this.#begun.at(nowMs);
    const kept = Math.max(WAITING_MIN, Math.ceil((begun * FIRST_WAIT_MAX) / 2));
    // The offered calls are counted over half the span, so this is twice the rate.
    const isOverload = this.#offered.at(nowMs) > Math.max(begun, WAITING_MIN / 2);
    return isOverload && this.#arrived.size > kept ? [...this.#arrived].slice(kept) : [];
  }
}
