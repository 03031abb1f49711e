/**
 * Retry support for a machine's saves and reads: the backoff between tries, and the diagnosis of an
 * unexpected store position.
 */
import { type Engine, EngineFailure, type StorePosition } from '../ports/engine.ts';
import type { Cancel, Timers } from '../ports/timers.ts';
import type { HeldStore } from './held-store.ts';

const PAUSE_MS_MIN = 100;
const PAUSE_MS_MAX = 500;

export interface EngineRetriesOptions {
  readonly engine: Engine;
  readonly timers: Timers;
  /**
   * Called when the database has lost writes that it acknowledged. Every store is closed by then, and the
   * machine must end.
   */
  readonly onWritesLost: (detail: string) => void;
}

export class EngineRetries {
  readonly #options: EngineRetriesOptions;
  readonly #timers = new Set<Cancel>();
  readonly #confirming = new Map<HeldStore, Promise<void>>();
  #isClosed = false;

  constructor(options: EngineRetriesOptions) {
    this.#options = options;
  }

  /** A timer that {@link close} cancels. */
  after(delayMs: number, wake: () => void): void {
    if (this.#isClosed) return;
    const cancel = this.#options.timers.after(delayMs, () => {
      this.#timers.delete(cancel);
      wake();
    });
    this.#timers.add(cancel);
  }

  /** Waits before the next try. The delay grows with the number of consecutive `failures`. */
  pause(failures: number): Promise<void> {
    const delayMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * Math.max(1, failures));
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /**
   * Finds out why a batch was refused or a read showed an unexpected position, which may be stale data from a
   * deposed primary. Closes the store if it was fenced or has lost writes. Otherwise the caller should retry
   * the statement.
   */
  confirm(store: HeldStore): Promise<void> {
    const confirmed =
      this.#confirming.get(store) ??
      this.#confirm(store).finally(() => this.#confirming.delete(store));
    this.#confirming.set(store, confirmed);
    return confirmed;
  }

  close(): void {
    this.#isClosed = true;
    for (const cancel of this.#timers) cancel();
    this.#timers.clear();
  }

  async #confirm(store: HeldStore): Promise<void> {
    const atLeast = store.acknowledged;
    let position: StorePosition;
    try {
      position = await this.#options.engine.confirm(store.name);
    } catch (error) {
      if (error instanceof EngineFailure) return;
      throw error;
    }
    if (store.isClosed || store.explains(position, atLeast)) return;
    if (position.term > store.term) {
      store.close();
      store.onFenced();
      return;
    }
    this.#options.onWritesLost(
      `The database has lost writes: it had acknowledged batch ${atLeast} of term ` +
        `${store.term} of ${store.name}, and now has batch ${position.batch} of term ` +
        `${position.term}. It was restored, or failed over to a standby that was not ` +
        'synchronous. Set synchronous_standby_names, and start all machines again.',
    );
  }
}
