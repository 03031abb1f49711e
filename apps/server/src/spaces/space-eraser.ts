/**
 * Removes the data of deleted spaces, a few at a time, because `main` shares the registrar and the disk with
 * them. A removal that fails is logged and retried.
 */
import { must, oneAtATime } from '@stormglass/core';
import type { Logger } from 'pino';
import type { Space } from './space.ts';

const ERASED_AT_ONCE_MAX = 3;
const RETRY_MS_MIN = 250;
const RETRY_MS_MAX = 60_000;

export class SpaceEraser {
  readonly #logger: Logger;
  readonly #queues = Array.from({ length: ERASED_AT_ONCE_MAX }, oneAtATime);
  #lastQueue = 0;
  #isClosed = false;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Ends the space's runs at once. Resolves after the first attempt, and never rejects. */
  async erase(space: Space, retryMs = RETRY_MS_MIN): Promise<void> {
    try {
      await space.stop();
      this.#lastQueue = (this.#lastQueue + 1) % ERASED_AT_ONCE_MAX;
      const inTurn = must(this.#queues[this.#lastQueue], 'the index is in range');
      await inTurn(() => (this.#isClosed ? undefined : space.erase()));
    } catch (error) {
      if (this.#isClosed) return;
      this.#logger.warn(
        { err: error, space: space.record.name, retryMs },
        'The data of a deleted space could not be removed. The server will try again.',
      );
      setTimeout(
        () => void this.erase(space, Math.min(2 * retryMs, RETRY_MS_MAX)),
        retryMs,
      ).unref();
    }
  }

  /** Leaves the remaining spaces to the next start. */
  close(): void {
    this.#isClosed = true;
  }
}
