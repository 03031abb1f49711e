/**
 * Keys of the durable store: the space, a separator, the key. Commit records, kept answers and deleted
 * keys have prefixes of their own.
 */
import { assert, type Key, must } from '@stormglass/core';

/** Starts every commit record; no space begins with it. */
export const RECORD_PREFIX = '!commit/';

/** Starts every part of the record of a large commit. */
export const RECORD_PART_PREFIX = '!commit-part/';

/** Starts every kept answer; no space begins with it. */
export const ANSWER_PREFIX = '!answer/';

/**
 * Starts what is left of every deleted key of a user, so that whoever goes through the keys of users
 * meets only those that have a value.
 */
export const DELETED_PREFIX = '!deleted/';

const keyspaces = ['user', 'functions', 'dags'] as const;
type StoredKeyspace = (typeof keyspaces)[number];

export const storeKeyOf = (space: StoredKeyspace, key: Key): string => `${space}/${key}`;

/** Starts every key of a user. */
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

/** Where the tombstone of a key lies; `undefined` where it lies in the place of the value. */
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

/** What a record holds, for people. */
export function describeStoreKey(storeKey: string): string {
  const [prefix, noun] = NOUNS.find(([one]) => storeKey.startsWith(one)) ?? ['', 'the entry'];
  return `${noun} ${JSON.stringify(storeKey.slice(prefix.length))}`;
}
