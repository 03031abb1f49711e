/**
 * `waitUntil`. A call's timers and writes end with it, so the call continues after its response.
 */
import type { HandlerContext } from './serve.ts';

/** The part of a call's time that is kept for returning its response, within these bounds. */
const RESERVE = { share: 0.1, minMs: 50, maxMs: 500 };
/** The executor knows these two errors by their first words, and puts the run into *To do*. */
const REJECTED = 'A promise of waitUntil was rejected:';
const OUT_OF_TIME =
  "A promise of waitUntil did not settle within the function's timeoutMs, and was abandoned.";

export class Background {
  readonly #pending: Promise<unknown>[] = [];
  readonly #errors: unknown[] = [];

  readonly waitUntil = (promise: unknown): void => {
    this.#pending.push(
      Promise.resolve(promise).catch((error: unknown) => {
        console.error(REJECTED, error);
        this.#errors.push(error);
      }),
    );
  };

  get hasWork(): boolean {
    return this.#pending.length > 0;
  }

  async #drain(): Promise<void> {
    // A promise may add further ones.
    while (this.#pending.length > 0) await Promise.all(this.#pending.splice(0));
  }

  /** For a call without a response, whose work this is. Rejects as the first promise did that has. */
  async finish(): Promise<void> {
    await this.#drain();
    if (this.#errors.length > 0) throw this.#errors[0];
  }

  /** Waits as long as the call can still return its response. Never rejects. */
  async finishInTime({ getRemainingTimeInMillis }: HandlerContext): Promise<void> {
    if (!this.hasWork) return;
    const leftMs = getRemainingTimeInMillis?.();
    if (leftMs === undefined) return this.#drain();
    const reserveMs = Math.min(Math.max(leftMs * RESERVE.share, RESERVE.minMs), RESERVE.maxMs);
    const { promise: isLate, resolve } = Promise.withResolvers<boolean>();
    const timer = setTimeout(resolve, leftMs - reserveMs, true);
    if ((await Promise.race([this.#drain(), isLate])) === true) console.error(OUT_OF_TIME);
    clearTimeout(timer);
  }
}
