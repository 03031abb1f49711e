/**
 * Collects the clock readings that a segment's next try repeats: those that led up to its last answered
 * unsafe request. A request without a response is sent again, and should not carry an old time.
 */
import { addClocks, type CallClocks, type ResponseRecord } from '@stormglass/runtime';

export class AnsweredClocks {
  readonly #byOrdinal = new Map<number, CallClocks>();
  #lastAnswered = 0;

  note(records: readonly ResponseRecord[]): void {
    for (const { ordinal, intent, unsafe } of records) {
      if (intent?.clocks !== undefined) this.#byOrdinal.set(ordinal, intent.clocks);
      if (intent === undefined && unsafe !== undefined)
        this.#lastAnswered = Math.max(this.#lastAnswered, ordinal);
    }
  }

  /** Call for a request that is not sent after all. */
  forget(ordinal: number): void {
    this.#byOrdinal.delete(ordinal);
  }

  all(): CallClocks | undefined {
    const all: CallClocks = new Map();
    for (const [ordinal, clocks] of this.#byOrdinal)
      if (ordinal <= this.#lastAnswered) addClocks(all, clocks);
    return all.size > 0 ? all : undefined;
  }
}
