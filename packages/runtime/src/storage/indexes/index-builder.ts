/**
 * Backfills a new index with entries for the existing keys, and removes the entries of a deleted index. Both
 * jobs run concurrently with writes, page by page, and save their progress with each page.
 */
import {
  type Capsule,
  type Failure,
  type Key,
  localName,
  positionOf,
  qualify,
  type SpaceId,
} from '@stormglass/core';
import type { KeyRange, ScannedKeys } from '../../messaging/scan-answers.ts';
import type { Store } from '../../ports/store.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import type { StoredIndex } from '../records/index-record.ts';
import { entryPrefixOf, storeKeyOf } from '../records/store-key.ts';
import { entryOf, type NodeIndexes } from './node-indexes.ts';

interface IndexBuilderOptions {
  readonly store: Store;
  readonly timers: Timers;
  readonly indexes: NodeIndexes;
  /** Reads a page of durable values, including values that are past their expiry. */
  readonly readPage: (range: KeyRange) => Promise<ScannedKeys<Capsule>>;
  readonly failed: (cause: unknown) => void;
}

const KEYS_PER_STEP = 500;
/** The pause between steps, which lets the writes that waited for one step run before the next. */
const PAUSE_MS = 1;
const RETRY_MS = 5_000;

export class IndexBuilder {
  readonly #options: IndexBuilderOptions;
  #status: 'idle' | 'working' | 'closed' = 'idle';
  /**
   * Set while a page is being read: the keys that batches have changed meanwhile. The page may or may not
   * reflect those changes.
   */
  #changed: Set<Key> | undefined;
  #cancelPause: Cancel | undefined;

  constructor(options: IndexBuilderOptions) {
    this.#options = options;
  }

  /** Call when the node starts accepting all writes, and after each change of the index definitions. */
  wake(): void {
    if (this.#status === 'idle') this.#proceed(PAUSE_MS);
  }

  onDurable(key: Key): void {
    this.#changed?.add(key);
  }

  close(): void {
    this.#status = 'closed';
    this.#cancelPause?.();
  }

  /** Removes all entries and the record of a space that is being deleted. */
  clear(space: SpaceId, done: (failure?: Failure) => void): void {
    const { indexes, failed } = this.#options;
    if (indexes.spaces.includes(space)) this.#clear(space).then(done, failed);
    else done();
  }

  async #clear(space: SpaceId): Promise<Failure | undefined> {
    const { indexes } = this.#options;
    let failure = await indexes.change(space, (record) => ({
      record: {
        ...record,
        indexes: [],
        swept: [...record.swept, ...record.indexes.map(({ id }) => id)],
      },
    }));
    while (failure === undefined) {
      const [id] = indexes.of(space).swept;
      if (id === undefined) return indexes.change(space, () => ({ record: undefined }));
      failure = await this.#sweep(space, id);
    }
    return failure;
  }

  #proceed(delayMs: number): void {
    if (this.#status === 'closed') return;
    const { timers, failed } = this.#options;
    this.#status = this.#nextStep() === undefined ? 'idle' : 'working';
    if (this.#status === 'idle') return;
    this.#cancelPause = timers.after(delayMs, () => {
      Promise.resolve(this.#nextStep()?.()).then(
        (failure) => this.#proceed(failure ? RETRY_MS : PAUSE_MS),
        failed,
      );
    });
  }

  #nextStep(): (() => Promise<Failure | undefined>) | undefined {
    const { indexes } = this.#options;
    const records = indexes.spaces.map((space) => ({ space, ...indexes.of(space) }));
    // Builds take priority over sweeps, because a caller is waiting for them.
    for (const { space, indexes: all, swept } of records) {
      const index = all.find(({ built }) => built !== true);
      if (index === undefined) continue;
      return () =>
        swept.includes(index.id) ? this.#sweep(space, index.id) : this.#build(space, index);
    }
    for (const { space, swept } of records)
      for (const id of swept) return () => this.#sweep(space, id);
    return undefined;
  }

  async #sweep(space: SpaceId, id: string): Promise<Failure | undefined> {
    const { store, indexes } = this.#options;
    const removed: string[] = [];
    const onDamaged = (key: string): void => void removed.push(key);
    const range = { prefix: entryPrefixOf(space, id), limit: KEYS_PER_STEP, isKeysOnly: true };
    const page = await store.scan({ ...range, onDamaged });
    removed.push(...page.map(({ key }) => key));
    const isLast = page.length < KEYS_PER_STEP;
    return indexes.change(space, (record) => {
      if (!record.swept.includes(id)) return undefined;
      return {
        record: { ...record, swept: record.swept.filter((one) => !isLast || one !== id) },
        removed,
      };
    });
  }

  async #build(space: SpaceId, index: StoredIndex): Promise<Failure | undefined> {
    const { indexes, readPage } = this.#options;
    const changed = new Set<Key>();
    this.#changed = changed;
    const { entries: page, complete } = await readPage({
      prefix: qualify(space, index.prefix),
      after: index.built === '' ? undefined : qualify(space, String(index.built)),
      limit: KEYS_PER_STEP,
    });
    const built = complete || localName(page.at(-1)?.[0] ?? '');
    // Skip keys that were written since the page was read, because those writes created their entries.
    const entries = (written: ReadonlyMap<string, unknown>) =>
      page.flatMap(([key, capsule]) => {
        if (changed.has(key) || written.has(storeKeyOf('user', key))) return [];
        const position = positionOf(index, localName(key), capsule);
        return position === undefined ? [] : [entryOf(space, index, position)];
      });
    const failure = await indexes.change(space, (record) => {
      if (!record.indexes.includes(index)) return undefined;
      const all = record.indexes.map((other) => (other === index ? { ...index, built } : other));
      return { record: { ...record, indexes: all }, entries };
    });
    this.#changed = undefined;
    return failure;
  }
}
