/**
 * Saves, removes and recovers commit records. A large commit is saved as parts, then a head that counts
 * them. The head is the commit point: recovery drops parts that have no head.
 */
import { commitIdOf, must } from '@stormglass/core';
import { partPacker, partUnpacker } from '../../encoding/packed-writes.ts';
import type { Codec } from '../../ports/codec.ts';
import type { Store, StoreEntry } from '../../ports/store.ts';
import type { Writes } from '../../turns/write-parts.ts';
import type { Saved } from '../values/group-commit.ts';
import type { CommitRecord } from '../records/commit-record.ts';
import { RECORD_PART_PREFIX, RECORD_PREFIX } from '../records/store-key.ts';

export interface CommitRecordsOptions {
  readonly store: Store;
  readonly codec: Codec<CommitRecord>;
  /** Saves all entries in one atomic batch. */
  readonly save: (entries: readonly StoreEntry[], durable: Saved) => void;
  readonly failed: (cause: unknown) => void;
}

interface CommitToRecord {
  readonly id: string;
  readonly record: CommitRecord;
  readonly parts: readonly { readonly writes: Writes }[];
  readonly isLarge: boolean;
}

export class CommitRecords {
  readonly #options: CommitRecordsOptions;
  /** Commit id → number of part records. */
  readonly #partCounts = new Map<string, number>();
  /** Store keys whose removal failed. The next removal includes them. */
  readonly #unremoved: string[] = [];
  #lastRemoval: Promise<void> = Promise.resolve();

  constructor(options: CommitRecordsOptions) {
    this.#options = options;
  }

  /** @param beside entries that become durable at the same moment as the commit */
  save(commit: CommitToRecord, beside: readonly StoreEntry[], durable: Saved): void {
    const { codec, save } = this.#options;
    const { id, record, parts } = commit;
    const saveHead = (head: CommitRecord): void =>
      save([{ key: `${RECORD_PREFIX}${id}`, bytes: codec.encode(head) }, ...beside], durable);
    if (!commit.isLarge) {
      saveHead(record);
      return;
    }
    this.#partCounts.set(id, parts.length);
    const pack = partPacker();
    const saveFrom = (index: number): void => {
      const part = parts[index];
      if (part === undefined) {
        saveHead({ ...record, writes: [], parts: parts.length });
        return;
      }
      const bytes = codec.encode({ ...record, ...pack(part.writes) });
      save([{ key: partKeyOf(id, index), bytes }], (failure) =>
        failure === undefined ? saveFrom(index + 1) : durable(failure),
      );
    };
    saveFrom(0);
  }

  remove(id: string): void {
    const { store, failed } = this.#options;
    const partKeys = partKeysOf(id, this.#partCounts.get(id) ?? 0);
    const keys = [`${RECORD_PREFIX}${id}`, ...partKeys, ...this.#unremoved.splice(0)];
    this.#lastRemoval = store.remove(keys).catch((cause: unknown) => {
      for (const key of keys) this.#unremoved.push(key);
      failed(cause);
    });
    this.#partCounts.delete(id);
  }

  /** Resolves when all removals so far are durable. The store applies them in order. */
  async whenRemoved(): Promise<void> {
    await this.#lastRemoval;
    if (this.#unremoved.length > 0) await this.#options.store.remove(this.#unremoved.splice(0));
  }

  /** Loads the commits that an earlier incarnation decided but did not finish, each with all its writes. */
  async recover(): Promise<readonly CommitRecord[]> {
    const { store, codec } = this.#options;
    const limit = Number.MAX_SAFE_INTEGER;
    const heads = await store.scan({ prefix: RECORD_PREFIX, limit });
    const partEntries = await store.scan({ prefix: RECORD_PART_PREFIX, limit });
    const unclaimed = new Map(partEntries.map(({ key, bytes }) => [key, bytes]));
    const records = heads.flatMap((head) => {
      const { parts, ...record } = codec.decode(head.bytes);
      if (parts === undefined) return record;
      const id = commitIdOf(record);
      if (!partKeysOf(id, parts).every((key) => unclaimed.has(key))) {
        // A part is damaged, so the commit cannot be finished. The store keeps reporting that part.
        unclaimed.set(head.key, head.bytes);
        return [];
      }
      this.#partCounts.set(id, parts);
      const unpack = partUnpacker();
      const writes = partKeysOf(id, parts).flatMap((key) => {
        const bytes = must(unclaimed.get(key), `${key} was saved before its head`);
        unclaimed.delete(key);
        const part = codec.decode(bytes);
        return unpack({ writes: part.writes, growths: must(part.growths, `${key} is a part`) });
      });
      return { ...record, writes };
    });
    if (unclaimed.size > 0) await store.remove([...unclaimed.keys()]);
    return records;
  }
}

const partKeyOf = (id: string, index: number): string => `${RECORD_PART_PREFIX}${id}/${index}`;

const partKeysOf = (id: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => partKeyOf(id, index));
