/**
 * Reads a machine's stores from the database. A result is accepted only if it shows the store's term and
 * every acknowledged batch, because a deposed primary returns stale data. Loads made in the same event-loop
 * turn share one statement.
 */
import { must } from '@stormglass/core';
import { type Engine, EngineFailure, type StorePosition } from '../ports/engine.ts';
import type { Timers } from '../ports/timers.ts';
import type { EngineRetries } from './engine-retries.ts';
import type { EngineStalls } from './engine-stalls.ts';
import type { HeldStore } from './held-store.ts';

const STATEMENTS_MAX = 2;
const KEYS_MAX = 256;

export interface EngineReadsOptions {
  readonly engine: Engine;
  readonly timers: Timers;
  readonly retries: EngineRetries;
  readonly stalls: EngineStalls;
  /** Called for each statement that loads keys, with the number of keys. */
  readonly onLoad: (count: number) => void;
}

interface Load {
  readonly store: HeldStore;
  readonly key: string;
  readonly resolve: (bytes: Uint8Array | undefined) => void;
}

export class EngineReads {
  readonly #options: EngineReadsOptions;
  readonly #waiting: Load[] = [];
  #statements = 0;
  #failures = 0;
  #isScheduled = false;
  /**
   * The maximum number of keys per statement, halved after each failure. The sizes of the values are unknown,
   * and a statement with too many large values would never meet its deadline.
   */
  #keysMax = KEYS_MAX;

  constructor(options: EngineReadsOptions) {
    this.#options = options;
  }

  load(store: HeldStore, key: string): Promise<Uint8Array | undefined> {
    return new Promise((resolve) => this.#add({ store, key, resolve }));
  }

  /**
   * Runs a statement that reads many keys of one store, and retries it until its result can be accepted.
   * @param allowedMs how much longer than a small statement it may take
   */
  read<Answer extends StorePosition>(
    store: HeldStore,
    ask: () => Promise<Answer>,
    allowedMs = 0,
  ): Promise<Answer> {
    this.#options.stalls.onSent(ask, 'read', store, allowedMs);
    return new Promise((resolve, reject) => void this.#read(store, ask, resolve).catch(reject));
  }

  async #read<Answer extends StorePosition>(
    store: HeldStore,
    ask: () => Promise<Answer>,
    resolve: (answer: Answer) => void,
  ): Promise<void> {
    const { retries, stalls } = this.#options;
    for (let failures = 1; !store.isClosed; failures += 1) {
      const atLeast = store.acknowledged;
      const answer = await ask().catch((error: unknown) => this.#onFailed([ask], error));
      if (store.isClosed) return;
      if (answer !== undefined && store.explains(answer, atLeast)) {
        stalls.onDone(ask);
        store.whenDurable(answer, undefined, () => resolve(answer));
        return;
      }
      if (answer !== undefined) await retries.confirm(store);
      await retries.pause(failures);
    }
  }

  #add(load: Load): void {
    this.#waiting.push(load);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#waiting.length === 0) return;
    this.#isScheduled = true;
    this.#options.timers.atTurnEnd(() => {
      this.#isScheduled = false;
      while (this.#statements < STATEMENTS_MAX && this.#waiting.length > 0) {
        const loads = this.#waiting.splice(0, this.#keysMax).filter(({ store }) => !store.isClosed);
        if (loads.length > 0) void this.#send(loads);
      }
    });
  }

  async #send(loads: readonly Load[]): Promise<void> {
    const { engine, retries, stalls, onLoad } = this.#options;
    const atLeast = loads.map(({ store }) => store.acknowledged);
    this.#statements += 1;
    onLoad(loads.length);
    for (const load of loads) stalls.onSent(load, 'read', load.store);
    const keys = loads.map(({ store, key }) => ({ store: store.name, key }));
    const answers = await engine.load(keys).catch((error: unknown) => this.#onFailed(loads, error));
    if (answers === undefined) {
      this.#failures += 1;
      this.#keysMax = Math.ceil(this.#keysMax / 2);
      await retries.pause(this.#failures);
      this.#waiting.unshift(...loads);
    } else {
      this.#failures = 0;
      this.#keysMax = Math.min(KEYS_MAX, this.#keysMax * 2);
      for (const [index, load] of loads.entries()) {
        const { store, key, resolve } = load;
        const answer = must(answers[index], 'The engine answers every key');
        if (store.isClosed) continue;
        if (store.explains(answer, must(atLeast[index], 'Every load has a position'))) {
          stalls.onDone(load);
          store.whenDurable(answer, key, () => resolve(answer.bytes));
        } else void this.#loadAgain(load);
      }
    }
    this.#statements -= 1;
    this.#schedule();
  }

  async #loadAgain(load: Load): Promise<void> {
    await this.#options.retries.confirm(load.store);
    await this.#options.retries.pause(1);
    this.#add(load);
  }

  #onFailed(reads: readonly object[], error: unknown): undefined {
    if (!(error instanceof EngineFailure)) throw error;
    for (const read of reads) this.#options.stalls.onFailed(read, error);
    return undefined;
  }
}
