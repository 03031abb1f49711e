/**
 * Redistributes the records of stopped storage nodes over another set of nodes. Unfinished commits are moved
 * too, and the next start finishes them as it does after a crash.
 */
import { MAIN_SPACE, must, qualify, type SpaceId, type StorageId } from '@stormglass/core';
import { ANSWER_BUDGETS } from '../../limits.ts';
import { type Store, type StoreEntry, scanPages } from '../../ports/store.ts';
import { APART_KEY } from '../values/deleted-keys.ts';
import { amountsOfRecord } from '../values/key-counts.ts';
import { HashRing } from '../hash-ring.ts';
import { amountsOfEntry, indexEntriesOf, isWorthDropping } from '../records/answer-index.ts';
import { idempotencyRecord } from '../records/idempotency-record.ts';
import { addAmounts, tallyEntry } from '../records/tally-record.ts';
import { readStart, startEntry } from '../records/last-start.ts';
import { commitIdentity } from '../records/commit-record.ts';
import type { CodecFactory } from '../records/record-codecs.ts';
import {
  ANSWER_PREFIX,
  DELETED_PREFIX,
  DEPENDENCIES_PREFIX,
  ENTRY_PREFIX,
  EXPIRY_PREFIX,
  INDEXES_PREFIX,
  isOfAnswerIndex,
  NOTE_PREFIX,
  parseReplicaKey,
  parseStoreKey,
  RECORD_PART_PREFIX,
  RECORD_PREFIX,
  REPLICA_PREFIX,
  subjectOfNoteKey,
  valueKeyOf,
  WATCHES_PREFIX,
} from '../records/store-key.ts';
import {
  type IndexRecord,
  indexRecord,
  indexRecordEntry,
  repartitionIndexRecord,
} from '../records/index-record.ts';
import { parseJsonRecord } from '../records/json-record.ts';
import { nodesOfSpace } from '../../messaging/position-scans.ts';

export type ReadableStore = Pick<Store, 'load' | 'scan'>;

export interface RepartitionOptions {
  readonly from: ReadonlyMap<StorageId, ReadableStore>;
  readonly to: readonly StorageId[];
  readonly codecOf: CodecFactory;
  readonly add: (node: StorageId, entry: StoreEntry) => void;
  /** Called after each page of records, with their bytes. The next page waits for it. */
  readonly onPage: (bytes: number) => Promise<void>;
}

const isOfCommit = (storeKey: string): boolean =>
  storeKey.startsWith(RECORD_PREFIX) || storeKey.startsWith(RECORD_PART_PREFIX);

/**
 * Whether a record is not moved, because it describes its own store, is rebuilt, or would be dropped unread
 * by the next start.
 */
const staysBehind = (storeKey: string): boolean =>
  !storeKey.includes('/') ||
  storeKey.startsWith(INDEXES_PREFIX) ||
  storeKey.startsWith(DEPENDENCIES_PREFIX) ||
  isOfAnswerIndex(storeKey);

/** The owner of a value, a layer, a tombstone, an entry of an index or an idempotency record. */
function ownerOf(ring: HashRing, storeKey: string): StorageId {
  if (storeKey.startsWith(ANSWER_PREFIX))
    return ring.ownerOf('user', storeKey.slice(ANSWER_PREFIX.length));
  const { keyspace, key } = parseStoreKey(valueKeyOf(storeKey));
  return ring.ownerOf(keyspace, key);
}

/** The latest cluster start that any of the nodes has served, or 0 if none has recorded a start. */
export async function readLastStart(nodes: Iterable<ReadableStore>): Promise<number> {
  const starts = await Promise.all(Array.from(nodes, readStart));
  return Math.max(0, ...starts.map((start) => Number(start) || 0));
}

/** Gives each node the records of its spaces' indexes. Resolves with the nodes that have received one. */
async function repartitionIndexes(
  { from, add }: RepartitionOptions,
  [before, after]: readonly [HashRing, HashRing],
): Promise<ReadonlySet<StorageId>> {
  const records = new Map<SpaceId, Map<StorageId, IndexRecord>>();
  for (const [node, store] of from) {
    for await (const { entries } of scanPages(store, INDEXES_PREFIX)) {
      for (const { key, bytes } of entries) {
        const space = key.slice(INDEXES_PREFIX.length);
        const ofSpace = records.get(space) ?? new Map<StorageId, IndexRecord>();
        records.set(space, ofSpace.set(node, parseJsonRecord(indexRecord, bytes)));
      }
    }
  }
  const indexed = new Set<StorageId>();
  for (const [space, byNode] of records) {
    const record = repartitionIndexRecord(
      nodesOfSpace(before, space).map((node) => byNode.get(node)),
    );
    for (const node of nodesOfSpace(after, space)) {
      add(node, indexRecordEntry(space, record));
      indexed.add(node);
    }
  }
  return indexed;
}

/**
 * Resolves with the number of records that were skipped because their node does not own them. Changing the
 * number of nodes leaves such records behind, and no read can find them.
 */
export async function repartitionRecords(options: RepartitionOptions): Promise<number> {
  const { from, to, add } = options;
  const [before, after] = [new HashRing([...from.keys()]), new HashRing(to)];
  const commits = options.codecOf((value) => commitIdentity.parse(value));
  const watched = new Set<string>();
  const answers = options.codecOf((value) => idempotencyRecord.parse(value));
  const apart = await Promise.all(Array.from(from.values(), (store) => store.load(APART_KEY)));
  // If tombstones are mixed with the values, they would be counted as keys here. In that case the next start
  // does the counting, and distinguishes them.
  const isApart = !apart.includes(undefined);
  const sums = new Map(to.map((node) => [node, new Map<string, number>()]));
  const addOwned = (entry: StoreEntry): void => {
    const node = ownerOf(after, entry.key);
    const tally = must(sums.get(node), 'the ring has these nodes');
    add(node, entry);
    if (entry.key.startsWith(ANSWER_PREFIX)) {
      const { answer, keptAtMs } = answers.decode(entry.bytes);
      const name = { key: entry.key.slice(ANSWER_PREFIX.length), atMs: Math.floor(keptAtMs) };
      const bytes = entry.bytes.length;
      // An encrypted answer looks like a dropped one here, but only the dropped one is small.
      const whole = { ...answer, failure: undefined };
      const indexed = { bytes, isBudgeted: isWorthDropping(whole, bytes, ANSWER_BUDGETS) };
      for (const indexEntry of indexEntriesOf(name, indexed)) add(node, indexEntry);
      addAmounts(tally, amountsOfEntry(name.key, indexed));
    } else if (
      isApart &&
      ![DELETED_PREFIX, EXPIRY_PREFIX, ENTRY_PREFIX].some((one) => entry.key.startsWith(one))
    )
      addAmounts(tally, amountsOfRecord(entry.key, entry.bytes.length));
  };
  let strays = 0;
  for (const [node, store] of from) {
    for await (const { entries, bytes } of scanPages(store)) {
      for (const entry of entries.filter(({ key }) => !staysBehind(key))) {
        // Any node could finish the commit, but it must go to the node that has its idempotency record,
        // because the coordinator looks that up locally.
        if (isOfCommit(entry.key))
          add(after.ownerOf('user', commits.decode(entry.bytes).identityKey ?? ''), entry);
        else if (entry.key.startsWith(NOTE_PREFIX))
          add(after.ownerOf('user', subjectOfNoteKey(entry.key)), entry);
        else if (entry.key.startsWith(WATCHES_PREFIX)) {
          // Copy the watches, because expiries and unfinished commits change keys before the controller has
          // sent the watches again.
          const space = entry.key.slice(WATCHES_PREFIX.length);
          const nodes = space === MAIN_SPACE ? to : [after.ownerOf('user', qualify(space, ''))];
          if (!watched.has(space)) for (const target of nodes) add(target, entry);
          watched.add(space);
        } else if (entry.key.startsWith(REPLICA_PREFIX)) {
          // Send everything to the new owner, which joins the replicas' values when it starts. Of the lists,
          // it needs only the old owner's.
          const { key, node: replica } = parseReplicaKey(entry.key);
          if (replica !== undefined || before.ownerOf('user', key) === node)
            add(after.ownerOf('user', key), entry);
        } else if (ownerOf(before, entry.key) === node) addOwned(entry);
        else strays += 1;
      }
      await options.onPage(bytes);
    }
  }
  const indexed = await repartitionIndexes(options, [before, after]);
  // The nodes' last starts differ only after a crash during a start, and no commit is unfinished at that
  // point.
  const start = await readLastStart(from.values());
  for (const [node, tally] of sums) {
    if (start > 0) add(node, startEntry(start));
    if (isApart) add(node, { key: APART_KEY, bytes: new Uint8Array() });
    const marks = {
      ...(isApart && { counted: true as const }),
      ...(indexed.has(node) && { hasIndexes: true }),
    };
    add(node, tallyEntry(tally, { answersIndexed: true, ...marks }));
  }
  return strays;
}
