/**
 * A small table of a space that the controller saves in `ownStore`, and that every machine reads from memory.
 * Only `main` has copies, because other spaces run on the controller.
 *
 * Unlike in a `DurableMap`, a change is visible only once it is durable, and the disk may refuse it.
 */
import { refusalDuringUpgrade } from '@stormglass/control';
import {
  assert,
  fail,
  type Failure,
  MAIN_SPACE,
  oneAtATime,
  type Result,
  succeed,
} from '@stormglass/core';
import { nodeTimers, storedCodec } from '@stormglass/node';
import { type Codec, failureOfRefusal, type Store } from '@stormglass/runtime';
import type * as z from 'zod';
import { prefixedStore } from '../data/prefixed-store.ts';
import type { Cluster } from './cluster.ts';
import { type StoredChanges, TableFollower, TablePublisher } from './table-copies.ts';

/** As long as a request waits for a controller. */
const CURRENT_WAIT_MS = 10_000;

export interface TableDependencies {
  readonly cluster: Pick<Cluster, 'space' | 'ownStore' | 'machines'>;
  /** The table belongs to a machine's own app: it follows the controller's, and cannot be changed. */
  readonly isCopy: boolean;
  readonly warn: (error: unknown, message: string) => void;
}

export interface TableDefinition<T> {
  /** Part of the store's keys and of the peers' topics, so it never changes. */
  readonly name: string;
  /** Begins a sentence, such as `Secrets`. */
  readonly title: string;
  readonly schema: z.ZodType<T>;
}

/** `undefined` removes a record. */
export type TableChanges<T> = Iterable<readonly [key: string, record: T | undefined]>;

export const prefixOfTable = (name: string): string => `table/${name}/`;

export class SharedTable<T> {
  readonly #deps: TableDependencies;
  readonly #definition: TableDefinition<T>;
  readonly #store: Store;
  readonly #codec: Codec<T>;
  readonly #records = new Map<string, T>();
  readonly #listeners = new Set<() => void>();
  readonly #inTurn = oneAtATime();
  readonly #loaded = Promise.withResolvers<undefined>();
  #isCurrent = false;
  #sorted: readonly (readonly [string, T])[] | undefined;
  #publisher: TablePublisher | undefined;
  #follower: TableFollower | undefined;

  constructor(deps: TableDependencies, definition: TableDefinition<T>) {
    this.#deps = deps;
    this.#definition = definition;
    this.#store = prefixedStore(deps.cluster.ownStore, prefixOfTable(definition.name));
    this.#codec = storedCodec((stored) => definition.schema.parse(stored));
  }

  /** Resolves when the original is current. A copy only begins to load, as there may be no controller. */
  async load(): Promise<void> {
    const { cluster, isCopy, warn } = this.#deps;
    const { name } = this.#definition;
    const machines = cluster.space === MAIN_SPACE ? cluster.machines : undefined;
    const warnOfCopies = (error: unknown): void => warn(error, `${name} cannot be copied`);
    if (isCopy && machines !== undefined) {
      this.#follower = new TableFollower(machines, name, this.#apply);
      this.#follower.start().catch(warnOfCopies);
      return;
    }
    if (this.#isCurrent) return;
    // The data folder reports the records that it cannot read.
    const range = { prefix: '', limit: Number.MAX_SAFE_INTEGER, onDamaged: () => undefined };
    const stored = await this.#store.scan(range);
    const changes: StoredChanges = stored.map(({ key, bytes }) => [key, bytes]);
    this.#apply(changes, true);
    if (machines === undefined) return;
    const publisher = new TablePublisher(machines, name, () => this.#encode(this.#records));
    this.#publisher = publisher;
    // The last controller may have saved a change that it did not live to publish.
    this.#inTurn(() => publisher.publish([])).catch(warnOfCopies);
  }

  /** Whether the table has every change that was answered. Once true, it stays true. */
  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  /** Resolves with `undefined` once {@link isCurrent} holds, or after ten seconds with the failure. */
  async whenCurrent(): Promise<Failure | undefined> {
    if (this.#isCurrent) return undefined;
    const late = Promise.withResolvers<Failure>();
    const detail = `${this.#definition.title} have not reached this machine yet. Try again in a moment.`;
    const giveUp = (): void => late.resolve({ type: 'unavailable', detail });
    const cancel = nodeTimers.after(CURRENT_WAIT_MS, giveUp);
    return Promise.race([this.#loaded.promise, late.promise]).finally(cancel);
  }

  get size(): number {
    return this.#records.size;
  }

  get(key: string): T | undefined {
    return this.#records.get(key);
  }

  /** In the order of their keys. The same array until the table changes. */
  entries(): readonly (readonly [key: string, record: T])[] {
    this.#sorted ??= [...this.#records].toSorted(([a], [b]) => (a < b ? -1 : 1));
    return this.#sorted;
  }

  /** Calls back after the table has loaded or changed, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Saves the changes at once, and resolves when each machine has applied them or has ended. After a
   * failure nothing has changed.
   * @param decide runs when the earlier changes are over, so what it reads in the table still holds
   */
  change(
    decide: () => Result<TableChanges<T>> | Promise<Result<TableChanges<T>>>,
  ): Promise<Result<undefined>> {
    assert(!this.#deps.isCopy && this.#isCurrent, 'Only the loaded original of a table changes');
    return this.#inTurn(async () => {
      const decided = await decide();
      if (!decided.ok) return decided;
      const changes = this.#encode(new Map(decided.value));
      if (changes.length === 0) return succeed(undefined);
      const refusal =
        refusalDuringUpgrade(this.#deps.cluster, this.#definition.title, 19) ??
        (await this.#save(changes).catch(failureOfRefusal));
      if (refusal !== undefined) return fail(refusal);
      this.#apply(changes, false);
      await this.#publisher?.publish(changes);
      return succeed(undefined);
    });
  }

  close(): void {
    this.#publisher?.close();
    this.#follower?.close();
  }

  #encode(changes: ReadonlyMap<string, T | undefined>): StoredChanges {
    return Array.from(changes, ([key, record]) => [
      key,
      record === undefined ? null : this.#codec.encode(record),
    ]);
  }

  async #save(changes: StoredChanges): Promise<undefined> {
    const saved = changes.flatMap(([key, bytes]) => (bytes === null ? [] : { key, bytes }));
    const removed = changes.flatMap(([key, bytes]) => (bytes === null ? key : []));
    // A removal needs no room, so a full disk keeps nobody from revoking a key.
    await (saved.length === 0 ? this.#store.remove(removed) : this.#store.save(saved, removed));
  }

  readonly #apply = (changes: StoredChanges, isWhole: boolean): void => {
    if (isWhole) this.#records.clear();
    for (const [key, bytes] of changes) {
      try {
        if (bytes === null) this.#records.delete(key);
        else this.#records.set(key, this.#codec.decode(bytes));
      } catch (error) {
        this.#deps.warn(error, `a record in ${this.#definition.name} is damaged and left out`);
      }
    }
    this.#sorted = undefined;
    this.#isCurrent = true;
    this.#loaded.resolve(undefined);
    for (const listener of this.#listeners) {
      try {
        listener();
      } catch (error) {
        // The change is durable by now, and the other machines must get it.
        this.#deps.warn(error, `a listener of ${this.#definition.name} has failed`);
      }
    }
  };
}
