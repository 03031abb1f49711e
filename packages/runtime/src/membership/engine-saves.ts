/**
 * Sends the batches of all of a machine's stores in shared statements, and retries each batch until its
 * outcome is known.
 */
import type { Failure } from '@stormglass/core';
import { type Engine, EngineFailure } from '../ports/engine.ts';
import { StoreRefusal } from '../ports/store.ts';
import type { Timers } from '../ports/timers.ts';
import type { EngineRetries } from './engine-retries.ts';
import type { EngineStalls } from './engine-stalls.ts';
import type { HeldStore, OpenBatch, Save } from './held-store.ts';

const STATEMENTS_MAX = 2;
/** The maximum size of a statement, unless a single save is larger. */
const STATEMENT_BYTES_MAX = 64 * 1024 * 1024;
/** How long a removal waits so that it can share a statement with other writes. */
const REMOVAL_DELAY_MS = 20;
/** How long new writes are refused without being tried after the database reported a full disk. */
const SHORTAGE_MS = 1_000;
/** A large batch counts as stalled only if the database accepts it at less than this rate. */
const BYTES_PER_MS_MIN = 4 * 1024;

export interface EngineSavesOptions {
  readonly engine: Engine;
  readonly timers: Timers;
  readonly retries: EngineRetries;
  readonly stalls: EngineStalls;
  readonly nowMs: () => number;
  /** Called for each answered statement. */
  readonly onAnswered: (durationMs: number) => void;
}

type Statement = readonly (readonly [HeldStore, OpenBatch])[];

export class EngineSaves {
  readonly #options: EngineSavesOptions;
  /** The stores that have something to send, longest waiting first. None of them is in {@link #busy}. */
  readonly #ready = new Set<HeldStore>();
  /** The stores whose batch is in a statement, or waits for its next try. */
  readonly #busy = new Set<HeldStore>();
  #statements = 0;
  #failures = 0;
  #isScheduled = false;
  #removals: 'none' | 'waiting' | 'due' = 'none';
  #shortage: { readonly failure: Failure; readonly untilMs: number } | undefined;

  constructor(options: EngineSavesOptions) {
    this.#options = options;
  }

  /** The reason why writes are currently refused, if they are. */
  get shortage(): Failure | undefined {
    const shortage = this.#shortage;
    return shortage && this.#options.nowMs() < shortage.untilMs ? shortage.failure : undefined;
  }

  add(store: HeldStore, save: Save): void {
    store.add(save);
    if (!this.#busy.has(store)) this.#offer(store);
  }

  #offer(store: HeldStore): void {
    this.#ready.add(store);
    if (store.isUrgent) this.#schedule();
    else if (this.#removals === 'none') {
      this.#removals = 'waiting';
      this.#options.retries.after(REMOVAL_DELAY_MS, () => {
        this.#removals = this.#ready.size > 0 ? 'due' : 'none';
        this.#sendAll();
      });
    }
  }

  #schedule(): void {
    if (this.#isScheduled || this.#ready.size === 0) return;
    this.#isScheduled = true;
    this.#options.timers.atTurnEnd(() => {
      this.#isScheduled = false;
      this.#sendAll();
    });
  }

  #sendAll(): void {
    while (this.#statements < STATEMENTS_MAX && this.#ready.size > 0) {
      if (this.#removals !== 'due' && !this.#ready.values().some(({ isUrgent }) => isUrgent))
        return;
      const statement = this.#nextStatement();
      if (this.#removals === 'due' && this.#ready.size === 0) this.#removals = 'none';
      // Every remaining store is waiting for another store that it is tied to.
      if (statement.length === 0) return;
      void this.#send(statement);
    }
  }

  #nextStatement(): Statement {
    const statement: Statement[number][] = [];
    let bytes = 0;
    for (const store of this.#ready) {
      const tie = store.nextTie;
      const stores = tie?.stores ?? [store];
      // Drop a tie if one of its stores is closed. The holder closes all stores of a tie together, because
      // none of them can determine the outcome alone.
      if (stores.some(({ isClosed }) => isClosed)) this.#ready.delete(store);
      else if (stores.every((other) => this.#ready.has(other) && other.nextTie === tie)) {
        const batches = stores.map(
          (other) => [other, other.nextBatch(STATEMENT_BYTES_MAX)] as const,
        );
        for (const [, open] of batches) bytes += open.bytes;
        if (statement.length > 0 && bytes > STATEMENT_BYTES_MAX) break;
        for (const batch of batches) {
          statement.push(batch);
          this.#busy.add(batch[0]);
          this.#ready.delete(batch[0]);
        }
      }
    }
    return statement;
  }

  async #send(statement: Statement): Promise<void> {
    const { engine, stalls, nowMs, onAnswered } = this.#options;
    const sentAtMs = nowMs();
    const allowedMs = statement.reduce((sum, [, { bytes }]) => sum + bytes, 0) / BYTES_PER_MS_MIN;
    for (const [store, open] of statement) stalls.onSent(open, 'save', store, allowedMs);
    this.#statements += 1;
    await engine.save(statement.map(([, { batch }]) => batch)).then(
      (counted) => {
        this.#failures = 0;
        onAnswered(nowMs() - sentAtMs);
        for (const [index, [store, open]] of statement.entries()) {
          if (counted[index] === true) this.#onCounted(store, open);
          else void this.#onRefused(store, open);
        }
      },
      (error: unknown) => this.#onFailed(statement, error),
    );
    this.#statements -= 1;
    this.#schedule();
  }

  #onCounted(store: HeldStore, open: OpenBatch): void {
    this.#options.stalls.onDone(open);
    if (!store.isClosed) store.acknowledge(open);
    this.#release(store);
  }

  async #onRefused(store: HeldStore, open: OpenBatch): Promise<void> {
    const { retries } = this.#options;
    if (!store.isClosed) await retries.confirm(store);
    if (!store.isClosed) await retries.pause(1);
    this.#release(store, open);
  }

  /**
   * Handles a failed statement. It still counts against `STATEMENTS_MAX` during the backoff, so that an
   * unavailable database is not flooded with retries.
   */
  async #onFailed(statement: Statement, error: unknown): Promise<void> {
    if (!(error instanceof EngineFailure)) throw error;
    const refusal = error.outcome === 'full' ? this.#noteShortage(error) : undefined;
    const repeated = statement.filter(([store, open]) => {
      open.isInDoubt ||= error.outcome === 'unknown';
      this.#options.stalls.onFailed(open, error);
      if (refusal === undefined || open.isInDoubt) return true;
      this.#options.stalls.onDone(open);
      if (!store.isClosed) store.refuse(open, refusal);
      this.#release(store);
      return false;
    });
    if (repeated.length === 0) return;
    this.#failures += 1;
    await this.#options.retries.pause(this.#failures);
    for (const [store, open] of repeated) this.#release(store, open);
  }

  #release(store: HeldStore, repeated?: OpenBatch): void {
    this.#busy.delete(store);
    if (!store.isClosed && (repeated !== undefined || store.hasWaiting)) this.#offer(store);
  }

  #noteShortage({ message }: EngineFailure): StoreRefusal {
    const detail =
      `The database's disk is full (${message}). Reads continue. Give it more space; writes ` +
      'then work again without a restart.';
    const failure: Failure = { type: 'storage-full', detail };
    this.#shortage = { failure, untilMs: this.#options.nowMs() + SHORTAGE_MS };
    return new StoreRefusal(failure);
  }
}
