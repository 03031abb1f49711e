/**
 * Side records of runs, at most one per run and kind. The history never changes a run that has ended, so
 * anything learned about it later is stored in a side record. Only the controller writes them.
 */
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { type Codec, ignoreRefusal, type StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { MARK } from './suspended-store.ts';

type Cluster = Pick<ControlCluster, 'ownStore' | 'ports'>;

/** The rule by which a kind's records are removed. */
export interface Retention {
  readonly history: RunRecorder;
  /** The record is kept while the history has any of these runs. By default, only the record's own run. */
  readonly keepersOf?: (id: InvocationId) => readonly InvocationId[];
  /**
   * Checked for the remaining records, because the history's list omits pinned runs and runs not loaded yet.
   */
  readonly isInUse: (id: InvocationId) => Promise<boolean>;
  /** Records of another kind that are removed first, for the same runs. */
  readonly dependents?: Pick<RunSideRecords<unknown>, 'remove'>;
  /** Ends a sweep. */
  readonly signal?: AbortSignal;
}

const PAGE = 5_000;
const DAY_MS = 24 * 3_600_000;
/** A longer string is not an id, and is not a valid store key either. */
const ID_LENGTH_MAX = 100;

/** The codec of a record that only has to exist. */
export const FLAG: Codec<true> = { encode: () => MARK, decode: () => true };

/**
 * All kinds of side records in one space. Every write goes through here, so that each kind sees its writes.
 */
export class RunSideStore {
  readonly #cluster: Cluster;
  readonly #kinds = new Map<string, (id: InvocationId) => void>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** @param row an entry of `RECORDS` */
  open<T>(row: { readonly prefix: string }, codec: Codec<T>): RunSideRecords<T> {
    const records = new RunSideRecords(this.#cluster, this, row.prefix, codec);
    this.#kinds.set(row.prefix, (id) => records.onWritten(id));
    return records;
  }

  /** Saves entries of any kind in one write. */
  save(entries: readonly StoreEntry[]): Promise<void> {
    return this.#cluster.ownStore.save(entries).finally(() => this.onWritten(entries));
  }

  /** The run store calls this after a write, even a refused one, which may still have taken effect. */
  onWritten(entries: readonly StoreEntry[]): void {
    for (const { key } of entries) {
      const prefix = key.slice(0, key.indexOf('/') + 1);
      this.#kinds.get(prefix)?.(key.slice(prefix.length));
    }
  }
}

export class RunSideRecords<T> {
  readonly #cluster: Cluster;
  readonly #store: RunSideStore;
  readonly #prefix: string;
  readonly #codec: Codec<T>;
  readonly #readLock = oneAtATime();
  readonly #writeLock = oneAtATime();
  /** Loaded when somebody first asks for all. */
  #ids: Set<InvocationId> | undefined;
  /** The ids whose records may have changed since `#ids` was last updated. */
  readonly #changed = new Set<InvocationId>();
  #retention: Retention | undefined;
  #sweptDay = 0;

  constructor(cluster: Cluster, store: RunSideStore, prefix: string, codec: Codec<T>) {
    this.#cluster = cluster;
    this.#store = store;
    this.#prefix = prefix;
    this.#codec = codec;
  }

  /** From now on, the first write of each day begins a sweep by this rule. */
  retain(retention: Retention): void {
    this.#retention = retention;
  }

  async get(id: InvocationId): Promise<T | undefined> {
    if (id.length > ID_LENGTH_MAX) return undefined;
    const bytes = await this.#cluster.ownStore.load(this.#prefix + id);
    return bytes && this.#codec.decode(bytes);
  }

  /** The record as an entry, to be saved with a run or through {@link RunSideStore.save}. */
  entryOf(id: InvocationId, value: T): StoreEntry {
    return { key: this.#prefix + id, bytes: this.#codec.encode(value) };
  }

  /**
   * Replaces the records in one write, and resolves when that is durable. Changes do not overlap.
   * @param change returns `undefined` to leave a record as it is, and `null` to remove it after that write
   * @param savedWith further entries for that write. They are read after the last call of `change`.
   */
  change(
    ids: readonly InvocationId[],
    change: (before: T | undefined) => T | null | undefined,
    savedWith: () => readonly StoreEntry[] = () => [],
  ): Promise<void> {
    return this.#writeLock(async () => {
      const removed: InvocationId[] = [];
      const changed = ids.map(async (id) => {
        const after = change(await this.get(id));
        if (after === null) removed.push(id);
        return after === undefined || after === null ? [] : [this.entryOf(id, after)];
      });
      const entries = (await Promise.all(changed)).flat();
      if (entries.length > 0) await this.#store.save([...entries, ...savedWith()]);
      if (removed.length > 0) await this.remove(removed);
    });
  }

  async remove(ids: readonly InvocationId[]): Promise<void> {
    try {
      await this.#cluster.ownStore.remove(ids.map((id) => this.#prefix + id));
    } finally {
      for (const id of ids) this.#noteChange(id);
    }
  }

  /** The runs that have a record. Later calls update the same set in place. */
  ids(): Promise<ReadonlySet<InvocationId>> {
    return this.#readLock(async () => {
      try {
        const ids = this.#ids ?? (await this.#loadIds());
        for (const id of Array.from(this.#changed)) {
          this.#changed.delete(id);
          if ((await this.get(id)) === undefined) ids.delete(id);
          else ids.add(id);
        }
        return ids;
      } catch (error) {
        this.#ids = undefined;
        this.#changed.clear();
        throw error;
      }
    });
  }

  /** Only {@link RunSideStore} calls it. */
  onWritten(id: InvocationId): void {
    this.#noteChange(id);
    const { nowMs, onBug } = this.#cluster.ports;
    const day = Math.floor(nowMs() / DAY_MS);
    if (this.#retention === undefined || day === this.#sweptDay) return;
    this.#sweptDay = day;
    this.#sweep(this.#retention).catch(ignoreRefusal).catch(onBug);
  }

  #noteChange(id: InvocationId): void {
    if (this.#ids !== undefined) this.#changed.add(id);
  }

  async #sweep(retention: Retention): Promise<void> {
    const { history, keepersOf = (id) => [id], isInUse, dependents, signal } = retention;
    for await (const page of this.#pages()) {
      const reader = history.reader();
      if (reader === undefined || signal?.aborted === true) return;
      const known = new Set(await reader.known(page.flatMap((id) => keepersOf(id))));
      const unused: InvocationId[] = [];
      for (const id of page)
        if (!keepersOf(id).some((keeper) => known.has(keeper)) && !(await isInUse(id)))
          unused.push(id);
      // Skip if the history closed meanwhile, because it then reports every run as unknown.
      if (unused.length === 0 || !history.isRecording) continue;
      await dependents?.remove(unused);
      await this.remove(unused);
    }
  }

  async *#pages(): AsyncGenerator<readonly InvocationId[]> {
    const { ownStore: store, ports } = this.#cluster;
    const prefix = this.#prefix;
    for (let after: string | undefined; ;) {
      const page = await store.scan({ prefix, after, limit: PAGE, isKnown: () => true });
      if (page.length === 0) return;
      yield page.map(({ key }) => key.slice(prefix.length));
      after = page.at(-1)?.key;
      if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
    }
  }

  async #loadIds(): Promise<Set<InvocationId>> {
    const ids = new Set<InvocationId>();
    this.#ids = ids;
    for await (const page of this.#pages()) for (const id of page) ids.add(id);
    return ids;
  }
}
