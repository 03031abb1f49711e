/**
 * Removes the data of deleted spaces, a few at a time, because `main` shares the registrar and the disk with
 * them. A removal that fails is logged and retried.
 */
import { backOffMs, fewAtATime } from '@stormglass/core';
import type { ControlPorts } from '../ports/ports.ts';
import { repeat } from '../service/repeat.ts';
import type { SpaceLife } from './space-life.ts';

const ERASED_AT_ONCE_MAX = 3;
const RETRY_MS_MIN = 250;
const RETRY_MS_MAX = 60_000;

const pauseMsAfter = (failures: number): number =>
  backOffMs(failures - 1, RETRY_MS_MIN, RETRY_MS_MAX);

export class SpaceEraser {
  readonly #ports: ControlPorts;
  readonly #signal: AbortSignal;
  readonly #inTurn = fewAtATime(ERASED_AT_ONCE_MAX);

  /** @param signal stops the eraser, which leaves the remaining spaces to the next controller */
  constructor(ports: ControlPorts, signal: AbortSignal) {
    this.#ports = ports;
    this.#signal = signal;
  }

  /** Ends the space's runs immediately. Resolves after the first attempt, and never rejects. */
  erase(space: SpaceLife<unknown>): Promise<void> {
    const tried = Promise.withResolvers<void>();
    const scope = { timers: this.#ports.timers, signal: this.#signal };
    const attempt = () => this.#attempt(space).finally(tried.resolve);
    void repeat(scope, attempt, pauseMsAfter).finally(tried.resolve);
    return tried.promise;
  }

  async #attempt(space: SpaceLife<unknown>): Promise<true | undefined> {
    try {
      await space.stop();
      await this.#inTurn(() => (this.#signal.aborted ? undefined : space.erase()));
      return true;
    } catch (error) {
      const message = `The data of the deleted space ${space.record.name} could not be removed. The server will try again.`;
      if (!this.#signal.aborted) this.#ports.warn(error, message);
      return undefined;
    }
  }
}
