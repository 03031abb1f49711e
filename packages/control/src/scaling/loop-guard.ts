/**
 * Refuses calls while the server's own thread is the bottleneck. Calls then wait in the sockets, where the
 * scheduler's queue cannot see them, and each turn of the event loop takes longer than the last.
 *
 * Once turns have been long for `QUEUE_MS`, each function or DAG is limited to the number of calls per turn
 * that would have kept the last turn short. So a burst or a single pause causes no refusals.
 */
import type { ScalingClock } from '../ports/scaling-clock.ts';

/** A turn is long if it exceeds this fraction of `QUEUE_MS`. A call takes several turns. */
const TURN_SHARE_MAX = 1 / 10;
/** At least this many calls per target are admitted in every turn, so that a burst is not split. */
const CALLS_MIN = 256;

export class LoopGuard {
  readonly #clock: Pick<ScalingClock, 'nowMs' | 'atEndOfTurn'>;
  readonly #queueMs: number;
  /** When this turn began; `undefined` until it has a call, unless the turn before was long. */
  #turnSinceMs: number | undefined;
  /** Since when the turns with calls have been long, and when the last of them ended. */
  #lag: { readonly sinceMs: number; readonly untilMs: number } | undefined;
  /** The calls taken in this turn, by target. */
  readonly #taken = new Map<string, number>();
  #hasRefused = false;
  #callsMax = Infinity;

  constructor(clock: Pick<ScalingClock, 'nowMs' | 'atEndOfTurn'>, queueMs: number) {
    this.#clock = clock;
    this.#queueMs = queueMs;
  }

  /** Counts a call whose body has not been read yet. Returns whether it may continue. */
  admit(target: string): boolean {
    if (this.#turnSinceMs === undefined) this.#beginTurn(this.#clock.nowMs());
    const taken = this.#taken.get(target) ?? 0;
    if (taken < this.#callsMax) this.#taken.set(target, taken + 1);
    else this.#hasRefused = true;
    return taken < this.#callsMax;
  }

  #beginTurn(nowMs: number): void {
    if (nowMs - (this.#lag?.untilMs ?? nowMs) > this.#queueMs * TURN_SHARE_MAX) this.#endLag();
    this.#turnSinceMs = nowMs;
    this.#clock.atEndOfTurn(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    const nowMs = this.#clock.nowMs();
    const turnMs = nowMs - (this.#turnSinceMs ?? nowMs);
    this.#turnSinceMs = undefined;
    // Ignore a turn without calls.
    if (this.#taken.size === 0) return;
    const share = (this.#queueMs * TURN_SHARE_MAX) / Math.max(1, turnMs);
    if (share < 1 || this.#hasRefused) {
      // A single turn counts for at most half of `QUEUE_MS`, however long it was.
      const sinceMs = this.#lag?.sinceMs ?? nowMs - Math.min(turnMs, this.#queueMs / 2);
      this.#lag = { sinceMs, untilMs: nowMs };
      if (nowMs - sinceMs >= this.#queueMs)
        this.#callsMax = Math.max(CALLS_MIN, Math.max(...this.#taken.values()) * share);
      this.#beginTurn(nowMs);
    } else this.#endLag();
    this.#taken.clear();
    this.#hasRefused = false;
  };

  #endLag(): void {
    this.#lag = undefined;
    this.#callsMax = Infinity;
  }
}
