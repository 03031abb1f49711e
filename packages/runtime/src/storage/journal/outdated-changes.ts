/**
 * Prevents a journal replay from undoing later writes. A release without a journal can start on a folder
 * that has one but stores no format number. Anything that such a release writes is newer than everything in
 * the journal.
 */
import { covers, type StorageId, versionOf } from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store } from '../../ports/store.ts';
import { readStart } from '../records/last-start.ts';
import type { CodecFactory } from '../records/record-codecs.ts';
import {
  ANSWER_PREFIX,
  deletedKeyOf,
  NOTE_PREFIX,
  valueKeyOf,
  WATCHES_PREFIX,
} from '../records/store-key.ts';
import { parseStoredCapsule, type StoredCapsule } from '../records/stored-capsule.ts';

/** A store, and the journal's latest bytes for each of its keys, or `undefined` for a removal. */
export interface Backlog {
  readonly store: Store;
  readonly changes: ReadonlyMap<string, Uint8Array | undefined>;
}

/** For each store, the keys whose changes a replay has to leave out. */
export type OutdatedChanges = ReadonlyMap<StorageId, ReadonlySet<string>>;

type Decode = Codec<StoredCapsule>['decode'];

/** Whether the record is a value, or its tombstone, layer or expiry. */
const isOfValue = (key: string): boolean => /^[^!].*\//su.test(valueKeyOf(key));

/** The journal's values and tombstones, by the store key of the value. */
function capsulesOf({ changes }: Backlog, decode: Decode): ReadonlyMap<string, StoredCapsule> {
  const capsules = new Map<string, StoredCapsule>();
  for (const [key, bytes] of changes) {
    const valueKey = valueKeyOf(key);
    if (bytes !== undefined && isOfValue(key) && [valueKey, deletedKeyOf(valueKey)].includes(key))
      capsules.set(valueKey, decode(bytes));
  }
  return capsules;
}

/** Whether the store may have a write to the key that the journal's capsule lacks. */
async function isOvertaken(
  { store, start, decode }: { store: Store; start: number; decode: Decode },
  key: string,
  journaled: StoredCapsule,
): Promise<boolean> {
  const tombstoneKey = deletedKeyOf(key);
  const load = (storeKey: string | undefined) =>
    storeKey === undefined ? undefined : store.load(storeKey).catch(ignoreRefusal);
  const bytes = (await load(key)) ?? (await load(tombstoneKey));
  const since = journaled.start ?? 0;
  // Each start removes the previous start's tombstones, so a key with no record may have been deleted.
  if (bytes === undefined) return tombstoneKey !== undefined && start > since + 1;
  const stored = decode(bytes);
  // A start finishes interrupted commits under the previous start's number, so with equal numbers, compare
  // the versions.
  if (stored.start === since) return !covers(versionOf(journaled), versionOf(stored));
  return (stored.start ?? 0) > since;
}

async function outdatedIn(
  { store, changes }: Backlog,
  capsules: ReadonlyMap<string, StoredCapsule>,
  decode: Decode,
): Promise<ReadonlySet<string>> {
  const start = (await readStart(store)) ?? 0;
  const current = new Set<string>();
  for (const [key, capsule] of capsules)
    if (!(await isOvertaken({ store, start, decode }, key, capsule))) current.add(key);
  const isCurrent = async (key: string): Promise<boolean> => {
    if (isOfValue(key)) return current.has(valueKeyOf(key));
    if (key.startsWith(ANSWER_PREFIX))
      return (await store.load(key).catch(ignoreRefusal)) === undefined;
    // A release without a journal never touches notes and watches, so those changes are current. Its start
    // settled all other records: commits, replicas and dependencies.
    return key.startsWith(NOTE_PREFIX) || key.startsWith(WATCHES_PREFIX);
  };
  const outdated = new Set<string>();
  for (const key of changes.keys()) if (!(await isCurrent(key))) outdated.add(key);
  return outdated;
}

/**
 * Finds the journal's outdated changes. There are none unless a store has been started again since the start
 * in which the journal's values were written.
 */
export async function outdatedChanges(
  backlogs: ReadonlyMap<StorageId, Backlog>,
  codecOf: CodecFactory,
): Promise<OutdatedChanges> {
  const { decode } = codecOf(parseStoredCapsule);
  const all = Array.from(backlogs, ([id, backlog]) => ({
    id,
    backlog,
    capsules: capsulesOf(backlog, decode),
  }));
  const hasRestarted = await Promise.all(
    all.map(async ({ backlog, capsules }) => {
      const start = (await readStart(backlog.store)) ?? 0;
      return capsules.values().some((capsule) => (capsule.start ?? Infinity) < start);
    }),
  );
  const outdated = new Map<StorageId, ReadonlySet<string>>();
  if (!hasRestarted.includes(true)) return outdated;
  for (const { id, backlog, capsules } of all)
    outdated.set(id, await outdatedIn(backlog, capsules, decode));
  return outdated;
}
