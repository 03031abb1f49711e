/**
 * Chooses which replaced values the history keeps: those too long for a preview, up to a fixed number of
 * bytes per second, so that the cost does not grow with the load.
 */
import { VALUE_PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import { type Capsule, encodedBytes, isDeleted } from '@stormglass/core';
import type { Timers } from '@stormglass/runtime';

const PERIOD_MS = 1_000;
const PERIOD_BYTES_MAX = 1024 * 1024;
const VALUE_BYTES_MAX = 256 * 1024;
/** Each value counts as at least this size, which limits the number of rows. */
const ROW_BYTES_MIN = 2 * 1024;

/** The text of a set or a map is not built just to measure it. */
const mayExceedPreview = (capsule: Capsule): boolean =>
  capsule.kind === 'register'
    ? capsule.writes.some(({ value }) => (value?.length ?? 0) > VALUE_PREVIEW_LENGTH_MAX)
    : (capsule.kind === 'set' || capsule.kind === 'map') && !isDeleted(capsule);

export class ReplacedBudget {
  readonly #timers: Pick<Timers, 'after'>;
  readonly #onRenewed: (() => void) | undefined;
  #bytes = 0;

  /** @param onRenewed called a second after the first value that was charged */
  constructor(timers: Pick<Timers, 'after'>, onRenewed?: () => void) {
    this.#timers = timers;
    this.#onRenewed = onRenewed;
  }

  /** The size of a value that is to be kept; otherwise `undefined`. */
  take(capsule: Capsule): number | undefined {
    if (this.#bytes >= PERIOD_BYTES_MAX || !mayExceedPreview(capsule)) return undefined;
    const bytes = encodedBytes(capsule);
    return this.takeBytes(bytes) ? bytes : undefined;
  }

  /** Whether something of this size is to be kept, such as a response. */
  takeBytes(bytes: number): boolean {
    if (this.#bytes >= PERIOD_BYTES_MAX || bytes > VALUE_BYTES_MAX) return false;
    if (this.#bytes === 0) this.#timers.after(PERIOD_MS, () => this.#renew());
    this.#bytes += Math.max(bytes, ROW_BYTES_MIN);
    return true;
  }

  #renew(): void {
    this.#bytes = 0;
    this.#onRenewed?.();
  }
}
