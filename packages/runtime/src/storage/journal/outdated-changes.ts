/**
 * Keeps a replay from undoing later writes. A release before format 12 knows no journal, and can start on a
 * folder of format 12 that has one. What it writes then is later than all that the journal has.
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

/** A store, and the last bytes that the journal has for each of its keys: `undefined` for a removal. */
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
  // A start removes the tombstones of the one before, so the key may have been deleted.
  if (bytes === undefined) return tombstoneKey !== undefined && start > since + 1;
  const stored = decode(bytes);
  // A start finishes interrupted commits under the number of the one before.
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
    // No such release touches these two. Its start has settled all others: commits, replicas, dependencies.
    return key.startsWith(NOTE_PREFIX) || key.startsWith(WATCHES_PREFIX);
  };
  const outdated = new Set<string>();
  for (const key of changes.keys()) if (!(await isCurrent(key))) outdated.add(key);
  return outdated;
}

/** There are none unless a store has had a start after the one in which the journal got its values. */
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
