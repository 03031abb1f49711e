/**
 * Deletes this node's writes when they expire (docs/internals/protocol.md#expiry). The index of expiring keys
 * is in the store, so the node keeps only the next due time in memory, and one timer.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  compareTexts,
  expiryTombstone,
  type Key,
  nextExpiryMs,
} from '@stormglass/core';
import { memoryBytesOf } from '../../encoding/capsule-size.ts';
import { ACCESSES_TRACED_MAX, EXPIRY_WAIT_MS_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { ignoreRefusal, type Store } from '../../ports/store.ts';
import type { Cancel } from '../../ports/timers.ts';
import { chunksOf } from '../../turns/pieces.ts';
import type { DurableValues } from './durable-values.ts';
import type { GroupCommit, Saved } from './group-commit.ts';
import { EXPIRY_PREFIX, parseExpiryKey, parseStoreKey } from '../records/store-key.ts';

/** The minimum time between two sweeps, so that keys which expire close together share a save. */
const SWEEP_GAP_MS = 100;
const RETRY_MS = 1_000;
/** Most sweeps find few keys due, so the pages of the index begin small and double. */
const PAGE_SIZE = { first: 16, max: 512 };
/**
 * How many keys are loaded at a time. Values may be large, and they stay in memory until their tombstones are
 * saved.
 */
const KEYS_LOADED_TOGETHER = 16;
const UNSAVED_BYTES_MAX = 8 * 1024 * 1024;

export interface ExpiriesOptions {
  readonly ports: Pick<Ports, 'clock' | 'timers'>;
  readonly store: Store;
  readonly durable: DurableValues;
  readonly groupCommit: GroupCommit;
  /** Joins the tombstone into the key, like any other delete. */
  readonly merge: (key: Key, tombstone: Capsule, isTraced: boolean, done: Saved) => void;
  readonly failed: (cause: unknown) => void;
}

export class Expiries {
  readonly #options: ExpiriesOptions;
  #status: 'new' | 'waiting' | 'sweeping' | 'closed' = 'new';
  /** No key expires before this time, except for keys that the sweep in progress will handle. */
  #nextMs = Infinity;
  #cancelWait: Cancel | undefined;
  /** How many keys the current sweep has expired. Like a call, a sweep traces only its first writes. */
  #expired = 0;
  /** Defined while paused: the deletes that are waiting for the pause to end. */
  #held: (() => void)[] | undefined;

  constructor(options: ExpiriesOptions) {
    this.#options = options;
  }

  /**
   * Starts expiring, beginning with the writes that are already overdue. Call this once the node accepts
   * writes to all spaces.
   */
  start(): void {
    if (this.#status === 'new') this.#sweep();
  }

  close(): void {
    this.#status = 'closed';
    this.#cancelWait?.();
  }

  /** Defers all deletes until {@link resume} is called. */
  pause(): void {
    this.#held ??= [];
  }

  resume(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const expire of held) expire();
  }

  onDurable(capsule: Capsule): void {
    const dueMs = nextExpiryMs(capsule);
    if (dueMs >= this.#nextMs) return;
    this.#nextMs = dueMs;
    if (this.#status === 'waiting') this.#wait(0);
  }

  /** Whether a read of this durable state has to wait for {@link expire}. */
  isDue(found: CapsuleOrAbsent | undefined): boolean {
    const dueMs = nextExpiryMs(found);
    return dueMs < Infinity && this.#status !== 'new' && dueMs <= this.#nowMs();
  }

  /** The store keys that have a write which expires by `nowMs`, or `undefined` if there are too many. */
  async dueAt(nowMs: number): Promise<ReadonlySet<string> | undefined> {
    if (this.#status === 'waiting' && this.#nextMs > nowMs) return new Set();
    const page = await this.#pageOfIndex(undefined, PAGE_SIZE.max);
    const due = page.map(parseExpiryKey).filter(({ dueMs }) => dueMs <= nowMs);
    return due.length < PAGE_SIZE.max ? new Set(due.map(({ storeKey }) => storeKey)) : undefined;
  }

  /**
   * Replaces the expired writes of a loaded key with a tombstone, unless a pending write has already done so.
   */
  expire(storeKey: string, done: Saved, isTraced = true): void {
    const { durable, groupCommit, merge } = this.#options;
    if (this.#held !== undefined) {
      const again = (): void => this.expire(storeKey, done, isTraced);
      this.#held.push(() => durable.withLoaded([storeKey], again));
      return;
    }
    const held = groupCommit.pending(storeKey) ?? durable.get(storeKey) ?? 'absent';
    const tombstone = held === 'absent' ? undefined : expiryTombstone(held, this.#nowMs());
    if (tombstone === undefined) groupCommit.save([], [], done);
    else merge(parseStoreKey(storeKey).key, tombstone, isTraced, done);
  }

  #nowMs(): number {
    return this.#options.ports.clock.wallMs();
  }

  #wait(leastMs: number): void {
    this.#cancelWait?.();
    if (this.#nextMs === Infinity) return;
    const delayMs = Math.min(Math.ceil(this.#nextMs - this.#nowMs()), EXPIRY_WAIT_MS_MAX);
    this.#cancelWait = this.#options.ports.timers.after(Math.max(delayMs, leastMs), () => {
      if (this.#nextMs <= this.#nowMs()) this.#sweep();
      else this.#wait(0);
    });
  }

  #sweep(): void {
    this.#status = 'sweeping';
    this.#nextMs = Infinity;
    this.#expired = 0;
    this.#expireDue()
      .catch(ignoreRefusal)
      .then((nextMs) => {
        if (this.#status === 'closed') return;
        this.#status = 'waiting';
        this.#nextMs = Math.min(this.#nextMs, nextMs ?? 0);
        this.#wait(nextMs === undefined ? RETRY_MS : SWEEP_GAP_MS);
      }, this.#options.failed);
  }

  /** Resolves with the next due time, or with `undefined` if a delete was refused and must be tried again. */
  async #expireDue(): Promise<number | undefined> {
    const untilMs = this.#nowMs();
    let isRefused = false;
    let after: string | undefined;
    for (let limit = PAGE_SIZE.first; ; limit = Math.min(2 * limit, PAGE_SIZE.max)) {
      const page = await this.#pageOfIndex(after, limit);
      const due = page.filter((entry) => parseExpiryKey(entry).dueMs <= untilMs);
      if (!(await this.#expireAll(due))) isRefused = true;
      const next = page[due.length];
      if (next !== undefined || page.length === 0 || this.#status === 'closed') {
        if (isRefused) return undefined;
        return next === undefined ? Infinity : parseExpiryKey(next).dueMs;
      }
      after = page.at(-1);
    }
  }

  /**
   * Reads a page of the expiry index. Damaged entries are included, because an entry's key holds all its
   * information.
   */
  async #pageOfIndex(after: string | undefined, limit: number): Promise<readonly string[]> {
    const damaged: string[] = [];
    const onDamaged = (key: string): void => void damaged.push(key);
    const found = await this.#options.store.scan({
      prefix: EXPIRY_PREFIX,
      after,
      limit,
      onDamaged,
    });
    return [...found.map(({ key }) => key), ...damaged].toSorted(compareTexts);
  }

  /** Resolves with whether all deletes are durable. */
  async #expireAll(entries: readonly string[]): Promise<boolean> {
    const { durable } = this.#options;
    const saves: Promise<boolean>[] = [];
    let bytes = 0;
    for (const some of chunksOf(entries, KEYS_LOADED_TOGETHER)) {
      if (this.#status === 'closed') return false;
      const storeKeys = some.map((entry) => parseExpiryKey(entry).storeKey);
      bytes += await new Promise<number>((resolve) => {
        durable.withLoaded(storeKeys, () => {
          resolve(storeKeys.reduce((sum, storeKey) => sum + bytesOf(durable.get(storeKey)), 0));
          saves.push(...some.map((entry) => this.#expireEntry(entry)));
        });
      });
      if (bytes < UNSAVED_BYTES_MAX) continue;
      await Promise.all(saves);
      bytes = 0;
    }
    return (await Promise.all(saves)).every(Boolean);
  }

  #expireEntry(entry: string): Promise<boolean> {
    const { store, durable, groupCommit } = this.#options;
    const { dueMs, storeKey } = parseExpiryKey(entry);
    const states = [durable.get(storeKey), groupCommit.pending(storeKey)];
    // Remove a stale entry directly, because no save would remove it. An entry is stale if the key was
    // written since the scan, or if its record is damaged.
    if (states.every((state) => nextExpiryMs(state) !== dueMs))
      return store.remove([entry]).then(
        () => true,
        (cause: unknown) => {
          this.#options.failed(cause);
          return false;
        },
      );
    this.#expired += 1;
    const isTraced = this.#expired <= ACCESSES_TRACED_MAX;
    return new Promise((resolve) => {
      this.expire(storeKey, (failure) => resolve(failure === undefined), isTraced);
    });
  }
}

const bytesOf = (found: CapsuleOrAbsent | undefined): number =>
  found === undefined || found === 'absent' ? 0 : memoryBytesOf(found);
