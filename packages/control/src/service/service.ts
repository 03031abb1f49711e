/**
 * Starts a list of services in order, and stops them in reverse order. All services use this.
 */
import { oneAtATime } from '@stormglass/core';

export interface Service {
  /** @param signal aborts right after `stop`, or without it if the whole list is aborted */
  readonly start?: (signal: AbortSignal) => unknown;
  /** Finishes the service's work gracefully. Called only after `start` has succeeded. */
  readonly stop?: () => unknown;
}

export class ServiceList implements Service {
  readonly #services: readonly Service[];
  /** One for each service whose start has begun, and that has not been stopped. */
  readonly #lives: AbortController[] = [];
  #startedCount = 0;
  readonly #inTurn = oneAtATime();
  #isStopped = false;

  constructor(services: readonly Service[]) {
    this.#services = services;
  }

  /**
   * Resolves when all have started. After a failure, another call continues with the service that has failed.
   * @param signal ends all services immediately, as a crash does
   */
  readonly start = (signal?: AbortSignal): Promise<void> => {
    signal?.addEventListener('abort', () => {
      for (const life of this.#lives.toReversed()) life.abort();
    });
    return this.#inTurn(async () => {
      for (const service of this.#services.slice(this.#startedCount)) {
        if (this.#isStopped || signal?.aborted === true) return;
        const life = (this.#lives[this.#startedCount] ??= new AbortController());
        await service.start?.(life.signal);
        this.#startedCount += 1;
      }
    });
  };

  /**
   * Waits for a start that is in progress. No service starts afterwards. After a failure, another
   * call continues with the service that has failed.
   */
  readonly stop = (): Promise<void> =>
    this.#inTurn(async () => {
      this.#isStopped = true;
      while (this.#lives.length > 0) {
        const index = this.#lives.length - 1;
        if (index < this.#startedCount) await this.#services[index]?.stop?.();
        this.#lives.pop()?.abort();
      }
    });
}

/** A service that only registers a listener. `listen` returns the function that unregisters it. */
export const listening = (listen: () => () => void): Service => ({
  start: (signal) => signal.addEventListener('abort', listen()),
});
