/**
 * A small set of records under one prefix of a space's own store, which services read from memory.
 *
 * Only the controller saves. A table of `main` may have a copy on every machine. When a machine becomes the
 * controller, the same object changes from a copy into the original.
 */
import {
  assert,
  fail,
  type Failure,
  MAIN_SPACE,
  must,
  oneAtATime,
  type Result,
  succeed,
} from '@stormglass/core';
import { type Codec, failureOfRefusal, type Store, type StoreEntry } from '@stormglass/runtime';
import type * as z from 'zod';
import type { ControlCluster } from '../ports/cluster.ts';
import type { StoredChanges } from '../protocol/table-topics.ts';
import { LateWrites } from './late-writes.ts';
import { Replication } from './replication.ts';

/** The same as the time that a request waits for a controller. */
const CURRENT_WAIT_MS = 10_000;

export type TableCluster = Pick<ControlCluster, 'ports' | 'space' | 'ownStore' | 'machines'>;

export interface TableDefinition<T> {
  /** The prefix of the store's keys. It must never change. */
  readonly prefix: string;
  /** The subject of messages about the table, such as `Secrets`. */
  readonly title: string;
  readonly schema: z.ZodType<T>;
  /** The table's name in the peers' topics. If absent, the machines have no copies. */
  readonly copiedAs?: string;
  /**
   * Whether a change is visible before it is durable. Such a change never fails, because a full disk must
   * neither lock out the operator nor stop a class. An optimistic table has no copies.
   */
  readonly isOptimistic?: boolean;
  /** Restores the order of insertion, which the store does not keep. */
  readonly rankOf?: ((record: T) => number) | undefined;
}

/** `undefined` removes a record. */
type TableChanges<T> = Iterable<readonly [key: string, record: T | undefined]>;

/** Whether a store has records of the table, without loading them. */
export const containsRecords = async (
  store: Store,
  { prefix }: { readonly prefix: string },
): Promise<boolean> => (await store.count(prefix)) > 0;

export class Table<T> {
  readonly #cluster: TableCluster;
  readonly #definition: TableDefinition<T>;
  readonly #codec: Codec<T>;
  readonly #records = new Map<string, T>();
  /**
   * For a table with copies, the records as they are stored. A copy gets these bytes instead of the migrated
   * records, which a machine of the last release could not read.
   */
  readonly #stored = new Map<string, Uint8Array>();
  readonly #listeners = new Set<() => void>();
  readonly #inTurn = oneAtATime();
  readonly #loaded = Promise.withResolvers<undefined>();
  readonly #replication: Replication | undefined;
  #lateWrites: LateWrites | undefined;
  #isCurrent = false;
  #isLeading = false;
  #sorted: readonly (readonly [string, T])[] | undefined;

  constructor(cluster: TableCluster, definition: TableDefinition<T>) {
    this.#cluster = cluster;
    this.#definition = definition;
    this.#codec = cluster.ports.codecOf((stored) => definition.schema.parse(stored));
    const { space, machines } = cluster;
    const { copiedAs: name } = definition;
    // Other spaces run on the controller alone.
    if (name === undefined || space !== MAIN_SPACE) return;
    this.#replication = new Replication(machines, cluster.ports.timers, name, {
      whole: () => [...this.#stored],
      apply: this.#apply,
    });
  }

  /** Begins to copy the controller's records, and does not wait for them: there may be no controller. */
  follow(signal: AbortSignal): void {
    this.#replication?.follow(signal).catch(this.#warnOfCopies);
  }

  /** Loads the records from the store. The table takes changes from then on, and publishes until `term` ends. */
  async lead(term: AbortSignal): Promise<void> {
    if (this.#isLeading) return;
    const { ownStore: store, ports } = this.#cluster;
    const { prefix, isOptimistic = false } = this.#definition;
    const stored = await store.scan({ prefix, limit: Number.MAX_SAFE_INTEGER });
    if (isOptimistic)
      this.#lateWrites = new LateWrites({
        store,
        prefix,
        scope: { timers: ports.timers, signal: term },
        warn: ports.warn,
        has: (key) => this.#records.has(key),
        encode: (keys) => this.#encode(keys.map((key) => [key, this.#records.get(key)])),
      });
    this.#isLeading = true;
    this.#replication?.lead(term);
    this.#apply(
      stored.map(({ key, bytes }) => [key.slice(prefix.length), bytes]),
      true,
    );
    // Publish an empty change, because the last controller may have saved a change and died before publishing
    // it.
    this.#inTurn(async () => this.#replication?.publish([])).catch(this.#warnOfCopies);
  }

  /** Whether the table has every acknowledged change. Once true, it stays true. */
  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  /** Resolves with `undefined` once {@link isCurrent} holds, or after ten seconds with the failure. */
  async whenCurrent(): Promise<Failure | undefined> {
    if (this.#isCurrent) return undefined;
    const late = Promise.withResolvers<Failure>();
    const detail = `${this.#definition.title} have not reached this machine yet. Try again in a moment.`;
    const giveUp = (): void => late.resolve({ type: 'unavailable', detail });
    const cancel = this.#cluster.ports.timers.after(CURRENT_WAIT_MS, giveUp);
    return Promise.race([this.#loaded.promise, late.promise]).finally(cancel);
  }

  get size(): number {
    return this.#records.size;
  }

  get(key: string): T | undefined {
    return this.#records.get(key);
  }

  /** In the order of insertion. */
  entries(): readonly (readonly [key: string, record: T])[] {
    return [...this.#records];
  }

  values(): readonly T[] {
    return [...this.#records.values()];
  }

  /** In the order of their keys. The same array until the table changes. */
  sorted(): readonly (readonly [key: string, record: T])[] {
    this.#sorted ??= [...this.#records].toSorted(([a], [b]) => (a < b ? -1 : 1));
    return this.#sorted;
  }

  /** Calls back after the table has loaded or changed, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Returns the reason if the store has no room for the record. */
  reserve(record: T): Failure | undefined {
    return this.#cluster.ownStore.reserve?.(this.#codec.encode(record).length);
  }

  /**
   * Saves the changes atomically, and resolves when each machine has applied them or has left. On failure,
   * nothing has changed.
   * @param decide runs after all earlier changes have finished, so what it reads from the table stays valid
   */
  change(
    decide: () => Result<TableChanges<T>> | Promise<Result<TableChanges<T>>>,
  ): Promise<Result<undefined>> {
    assert(this.#isLeading, 'Only the controller changes a table, once it has loaded it');
    return this.#inTurn(async () => {
      const decided = await decide();
      if (!decided.ok) return decided;
      const changes = this.#encode(new Map(decided.value));
      if (changes.length === 0) return succeed(undefined);
      const refusal = await this.#save(changes).catch(failureOfRefusal);
      if (refusal !== undefined) return fail(refusal);
      await this.#replication?.publish(changes);
      return succeed(undefined);
    });
  }

  /**
   * Prepares a record for another table's write. Call `apply` once `entry` is durable. Only for a table
   * without copies.
   */
  stage(key: string, record: T): { readonly entry: StoreEntry; readonly apply: () => void } {
    this.#assertUncopied();
    const entry = { key: this.#definition.prefix + key, bytes: this.#codec.encode(record) };
    return { entry, apply: () => this.#put(key, record) };
  }

  /**
   * Saves a record without waiting for other changes. Only for a table without copies. An optimistic table
   * resolves after the first attempt to write, and any other rejects if the store refuses.
   */
  set(key: string, record: T): Promise<void> {
    return this.#write([[key, record]]);
  }

  /** Removes records, with the same guarantees as {@link set}. */
  delete(keys: string | readonly string[]): Promise<void> {
    const known = [keys].flat().filter((key) => this.#records.has(key));
    return known.length > 0
      ? this.#write(known.map((key) => [key, undefined]))
      : this.whenWritten();
  }

  /** Gives a record of an optimistic table a new key. The store keeps the old record until it has the new. */
  move(from: string, to: string, record: T): Promise<void> {
    must(this.#lateWrites, 'the table is optimistic').noteMove(from, to);
    void this.delete(from);
    return this.set(to, record);
  }

  /** Resolves after the first attempt to write the optimistic changes so far. */
  async whenWritten(): Promise<void> {
    await this.#lateWrites?.whenTried();
  }

  /** Makes a last attempt to write the optimistic changes that have failed. */
  async flush(): Promise<void> {
    await this.#lateWrites?.flush();
  }

  #write(changes: readonly (readonly [string, T | undefined])[]): Promise<void> {
    this.#assertUncopied();
    if (this.#lateWrites === undefined) return this.#save(this.#encode(changes));
    for (const [key, record] of changes) this.#put(key, record);
    return this.#lateWrites.plan(changes.map(([key]) => key));
  }

  #assertUncopied(): void {
    const isUncopied = this.#definition.copiedAs === undefined;
    assert(
      this.#isLeading && isUncopied,
      'The table is loaded, and has no copies to keep in order',
    );
  }

  #encode(changes: TableChanges<T>): StoredChanges {
    return Array.from(changes, ([key, record]) => [
      key,
      record === undefined ? null : this.#codec.encode(record),
    ]);
  }

  async #save(changes: StoredChanges): Promise<undefined> {
    const { ownStore } = this.#cluster;
    const { prefix } = this.#definition;
    const saved = changes.flatMap(([key, bytes]) => (bytes ? { key: prefix + key, bytes } : []));
    const removed = changes.flatMap(([key, bytes]) => (bytes ? [] : prefix + key));
    // A removal needs no free space, so a key can be revoked even when the disk is full.
    await (saved.length === 0 ? ownStore.remove(removed) : ownStore.save(saved, removed));
    this.#apply(changes, false);
  }

  readonly #apply = (changes: StoredChanges, isWhole: boolean): void => {
    const { rankOf } = this.#definition;
    const decoded: [string, T][] = [];
    if (isWhole) this.#records.clear();
    if (isWhole) this.#stored.clear();
    for (const [key, bytes] of changes) {
      if (bytes === null) this.#stored.delete(key);
      else if (this.#replication !== undefined) this.#stored.set(key, Uint8Array.from(bytes));
      try {
        if (bytes === null) this.#records.delete(key);
        else decoded.push([key, this.#codec.decode(bytes)]);
      } catch (error) {
        this.#cluster.ports.warn(error, `a record in ${this.#name} is damaged and left out`);
      }
    }
    if (rankOf !== undefined) decoded.sort(([, a], [, b]) => rankOf(a) - rankOf(b));
    for (const [key, record] of decoded) this.#records.set(key, record);
    this.#isCurrent = true;
    this.#loaded.resolve(undefined);
    this.#announce();
  };

  #put(key: string, record: T | undefined): void {
    if (record === undefined) this.#records.delete(key);
    else this.#records.set(key, record);
    this.#announce();
  }

  #announce(): void {
    this.#sorted = undefined;
    for (const listener of this.#listeners) {
      try {
        listener();
      } catch (error) {
        // Only warn. The change is already durable, and must still reach the other machines.
        this.#cluster.ports.warn(error, `a listener of ${this.#name} has failed`);
      }
    }
  }

  get #name(): string {
    return this.#definition.copiedAs ?? this.#definition.prefix;
  }

  readonly #warnOfCopies = (error: unknown): void =>
    this.#cluster.ports.warn(error, `${this.#name} cannot be copied`);
}
