/**
 * Spreads steps that copy many bytes over turns. A link is not read while its requests keep the thread, so
 * answering a hundred large reads at once would hold up every message behind them.
 */
import { BYTES_PER_TURN_MAX } from '../limits.ts';
import type { Pieces } from './pieces.ts';

/** Smaller steps never wait. */
const PACED_BYTES_MIN = 16 * 1024;

export class BytePacer {
  readonly #pieces: Pieces;
  readonly #waiting: { readonly bytes: number; readonly step: () => void }[] = [];
  #bytesOfTurn = 0;

  constructor(pieces: Pieces) {
    this.#pieces = pieces;
  }

  run(bytes: number, step: () => void): void {
    if (bytes < PACED_BYTES_MIN) {
      step();
      return;
    }
    this.#waiting.push({ bytes, step });
    this.#runWaiting();
  }

  #runWaiting(): void {
    while (this.#bytesOfTurn < BYTES_PER_TURN_MAX) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      if (this.#bytesOfTurn === 0) this.#pieces.later(this.#onNextTurn);
      this.#bytesOfTurn += next.bytes;
      next.step();
    }
  }

  readonly #onNextTurn = (): void => {
    this.#bytesOfTurn = 0;
    this.#runWaiting();
  };
}
