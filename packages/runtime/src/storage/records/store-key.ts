/**
 * Store keys: `<keyspace>/<key>` for values. Other records have prefixes that begin with `!`, which no
 * keyspace does.
 */
import { assert, type Key, must } from '@stormglass/core';

/** Prefix of commit records. */
export const RECORD_PREFIX = '!commit/';

/** Prefix of the part records of large commits. */
export const RECORD_PART_PREFIX = '!commit-part/';

/** Prefix of idempotency records. */
export const ANSWER_PREFIX = '!answer/';

/** Prefix of the tombstones of user keys, so that scans and counts of user keys meet only live values. */
export const DELETED_PREFIX = '!deleted/';

const keyspaces = ['user', 'functions', 'dags'] as const;
type StoredKeyspace = (typeof keyspaces)[number];

export const storeKeyOf = (space: StoredKeyspace, key: Key): string => `${space}/${key}`;

export const USER_PREFIX = storeKeyOf('user', '');

export const parseStoreKey = (
  storeKey: string,
): { readonly space: StoredKeyspace; readonly key: Key } => {
  const slash = storeKey.indexOf('/');
  assert(slash > 0, `Not a store key: ${storeKey}`);
  const space = must(
    keyspaces.find((candidate) => candidate === storeKey.slice(0, slash)),
    `Not a space: ${storeKey}`,
  );
  return { space, key: storeKey.slice(slash + 1) };
};

/** The store key of a user key's tombstone. Other keyspaces store the tombstone in place of the value. */
export const deletedKeyOf = (storeKey: string): string | undefined =>
  storeKey.startsWith(USER_PREFIX) ? `${DELETED_PREFIX}${storeKey}` : undefined;

const NOUNS = [
  [USER_PREFIX, 'the key'],
  [storeKeyOf('functions', ''), 'the function'],
  [storeKeyOf('dags', ''), 'the DAG'],
  [ANSWER_PREFIX, 'the answer for the idempotency key'],
  [RECORD_PREFIX, 'the unfinished commit'],
  [RECORD_PART_PREFIX, 'the unfinished commit'],
] as const;

/** Names a record in messages for people. */
export function describeStoreKey(storeKey: string): string {
  const [prefix, noun] = NOUNS.find(([one]) => storeKey.startsWith(one)) ?? ['', 'the entry'];
  return `${noun} ${JSON.stringify(storeKey.slice(prefix.length))}`;
}
