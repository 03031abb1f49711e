/**
 * Store keys: `<keyspace>/<key>` for values, and `user@<space>/<key>` for the user keys of a space other
 * than `main`. Other records have prefixes that begin with `!`, which no keyspace does.
 */
import {
  assert,
  hasSpacePrefix,
  type Key,
  keyOfEntry,
  localName,
  MAIN_SPACE,
  must,
  qualify,
  type SpaceId,
  spaceOf,
  type StorageId,
  unqualify,
} from '@stormglass/core';

/** Prefix of commit records. */
export const RECORD_PREFIX = '!commit/';

/** Prefix of the part records of large commits. */
export const RECORD_PART_PREFIX = '!commit-part/';

/** Prefix of dependency records. */
export const DEPENDENCIES_PREFIX = '!depends/';

/** Prefix of idempotency records. */
export const ANSWER_PREFIX = '!answer/';

/** Prefixes of the two indexes of idempotency records. */
export const ANSWER_AGE_PREFIX = '!answer-age/';
export const ANSWER_BUDGET_PREFIX = '!answer-budget/';

export const isOfAnswerIndex = (storeKey: string): boolean =>
  storeKey.startsWith(ANSWER_AGE_PREFIX) || storeKey.startsWith(ANSWER_BUDGET_PREFIX);

/** Prefix of both the lists of replicas and the values of replicas. */
export const REPLICA_PREFIX = '!replica';
const REPLICA_LIST_PREFIX = `${REPLICA_PREFIX}s/`;

export const replicaListKeyOf = (key: Key): string => `${REPLICA_LIST_PREFIX}${key}`;

/**
 * The key of a replica's value. It includes the node, so that an import can put the values of all replicas
 * into one store.
 */
export const replicaValueKeyOf = (key: Key, node: StorageId): string =>
  `${REPLICA_PREFIX}/${node}/${key}`;

/** The inverse of `replicaListKeyOf` and `replicaValueKeyOf`. The result for a list has no `node`. */
export function parseReplicaKey(storeKey: string): {
  readonly key: Key;
  readonly node?: StorageId;
} {
  if (storeKey.startsWith(REPLICA_LIST_PREFIX))
    return { key: storeKey.slice(REPLICA_LIST_PREFIX.length) };
  const rest = storeKey.slice(REPLICA_PREFIX.length + 1);
  const slash = rest.indexOf('/');
  return { key: rest.slice(slash + 1), node: rest.slice(0, slash) };
}

/** Prefix of notes. The space follows, so that a space's notes are removed together. */
export const NOTE_PREFIX = '!note/';

export const notePrefixOf = (space: SpaceId): string => `${NOTE_PREFIX}${space}/`;

export const startNoteKeyOf = (space: SpaceId, id: string): string =>
  `${notePrefixOf(space)}start/${id}`;

export const signalNoteKeyOf = (space: SpaceId, id: string): string =>
  `${notePrefixOf(space)}signal/${id}`;

/** There is one such key per trigger and changed key, so that a newer note replaces the older note. */
export const changeNoteKeyOf = (trigger: string, key: Key): string =>
  `${notePrefixOf(spaceOf(key))}change/${trigger}/${localName(key)}`;

/** For a trigger with `on`. There is one such key per change, so that no note is replaced. */
export const eachChangeNoteKeyOf = (trigger: string, id: string, key: Key): string =>
  changeNoteKeyOf(`${trigger}.${id}`, key);

/**
 * The qualified name whose owner stores the note: the changed key for a change note, and otherwise the note's
 * id.
 */
export function subjectOfNoteKey(storeKey: string): Key {
  const [, space, kind, ...rest] = storeKey.split('/');
  return qualify(space, rest.slice(kind === 'change' ? 1 : 0).join('/'));
}

/** Prefix of the watches of a space, whose id follows. */
export const WATCHES_PREFIX = '!watches/';

/**
 * Prefix of the tombstones of user keys. They are stored separately, so that scans and counts of user keys
 * see only live values.
 */
export const DELETED_PREFIX = '!deleted/';

/** Prefix of the layers of large sets and maps. A layer's number and the store key of its value follow. */
export const LAYER_PREFIX = '!layer/';

/** Prefix of the expiry index, which has one empty record for each expiring key, sorted by expiry time. */
export const EXPIRY_PREFIX = '!expiry/';
const EXPIRY_DIGITS = 15;

export const expiryKeyOf = (dueMs: number, storeKey: string): string =>
  `${EXPIRY_PREFIX}${String(dueMs).padStart(EXPIRY_DIGITS, '0')}/${storeKey}`;

/** The inverse of {@link expiryKeyOf}. */
export function parseExpiryKey(key: string): { readonly dueMs: number; readonly storeKey: string } {
  const end = EXPIRY_PREFIX.length + EXPIRY_DIGITS;
  return { dueMs: Number(key.slice(EXPIRY_PREFIX.length, end)), storeKey: key.slice(end + 1) };
}

/** Prefix of the record of a space's indexes. The space follows. */
export const INDEXES_PREFIX = '!indexes/';

/**
 * Prefix of the entries of indexes: empty records, whose keys have the space, the index's id and a position.
 */
export const ENTRY_PREFIX = '!index/';

export const entryPrefixOf = (space: SpaceId, id: string): string =>
  `${ENTRY_PREFIX}${space}/${id}/`;

/**
 * The store key of the value to which a layer, a tombstone or an index entry belongs. Any other store key is
 * returned unchanged.
 */
export function valueKeyOf(storeKey: string): string {
  if (storeKey.startsWith(ENTRY_PREFIX)) {
    const [, space = '', id = ''] = storeKey.split('/', 3);
    return storeKeyOf(
      'user',
      qualify(space, keyOfEntry(storeKey.slice(entryPrefixOf(space, id).length))),
    );
  }
  if (storeKey.startsWith(EXPIRY_PREFIX)) return parseExpiryKey(storeKey).storeKey;
  return withoutLayer(
    storeKey.slice(storeKey.startsWith(DELETED_PREFIX) ? DELETED_PREFIX.length : 0),
  );
}

const keyspaces = ['user', 'functions', 'dags'] as const;
type StoredKeyspace = (typeof keyspaces)[number];

/** Prefix of the user keys of `main`. */
export const USER_PREFIX = 'user/';

/** Prefix of the user keys of all other spaces. */
const SPACES_PREFIX = 'user@';

/**
 * Builds the store key of a value. A user key is stored under its local name, so the keys of `main` keep the
 * store keys that they had before spaces existed, regardless of what they begin with. Names of functions and
 * DAGs have a restricted alphabet and are stored qualified.
 */
export function storeKeyOf(keyspace: StoredKeyspace, key: Key): string {
  if (keyspace !== 'user' || !hasSpacePrefix(key)) return `${keyspace}/${key}`;
  const { space, name } = unqualify(key);
  return space === MAIN_SPACE ? `${USER_PREFIX}${name}` : `${SPACES_PREFIX}${space}/${name}`;
}

/** The inverse of {@link storeKeyOf}. */
export const parseStoreKey = (
  storeKey: string,
): { readonly keyspace: StoredKeyspace; readonly key: Key } => {
  const slash = storeKey.indexOf('/');
  assert(slash > 0, `Not a store key: ${storeKey}`);
  const name = storeKey.slice(slash + 1);
  if (storeKey.startsWith(SPACES_PREFIX)) {
    return { keyspace: 'user', key: qualify(storeKey.slice(SPACES_PREFIX.length, slash), name) };
  }
  const keyspace = must(
    keyspaces.find((candidate) => candidate === storeKey.slice(0, slash)),
    `Not a keyspace: ${storeKey}`,
  );
  return { keyspace, key: keyspace === 'user' ? qualify(MAIN_SPACE, name) : name };
};

export const isUserStoreKey = (storeKey: string): boolean =>
  storeKey.startsWith(USER_PREFIX) || storeKey.startsWith(SPACES_PREFIX);

/** The store key of a user key's tombstone. Other keyspaces store the tombstone in place of the value. */
export const deletedKeyOf = (storeKey: string): string | undefined =>
  isUserStoreKey(storeKey) ? `${DELETED_PREFIX}${storeKey}` : undefined;

export const layerKeyOf = (storeKey: string, layer: number): string =>
  `${LAYER_PREFIX}${layer}/${storeKey}`;

/** The store key of the value that a layer belongs to. Any other store key is returned as it is. */
export const withoutLayer = (storeKey: string): string =>
  storeKey.startsWith(LAYER_PREFIX)
    ? storeKey.slice(storeKey.indexOf('/', LAYER_PREFIX.length) + 1)
    : storeKey;

/**
 * Whether a record of a stopped cluster can be discarded although no role has removed it. A deleted space
 * leaves tombstones, which contain the names of its keys and functions. Dependency records contain key names
 * too, and the next start would discard all of them anyway.
 */
export function isLeftOver(storeKey: string, deletedSpaces: ReadonlySet<SpaceId>): boolean {
  if (storeKey.startsWith(DEPENDENCIES_PREFIX)) return true;
  if (storeKey.startsWith(INDEXES_PREFIX))
    return deletedSpaces.has(storeKey.slice(INDEXES_PREFIX.length));
  // An index entry can outlive its idempotency record if the record was replaced.
  if (storeKey.startsWith(ANSWER_AGE_PREFIX))
    return deletedSpaces.has(
      spaceOf(storeKey.slice(storeKey.indexOf('/', ANSWER_AGE_PREFIX.length) + 1)),
    );
  const key = valueKeyOf(storeKey);
  const isOfValue = /^(?:user@[^/]+|functions|dags)\//u.test(key);
  return isOfValue && deletedSpaces.has(spaceOf(parseStoreKey(key).key));
}

const NOUNS = [
  [storeKeyOf('functions', ''), 'the function'],
  [storeKeyOf('dags', ''), 'the DAG'],
  [ANSWER_PREFIX, 'the answer for the idempotency key'],
  [REPLICA_LIST_PREFIX, 'the list of the replicas of the key'],
  [`${REPLICA_PREFIX}/`, 'the replica'],
  [NOTE_PREFIX, 'the note'],
  [WATCHES_PREFIX, 'the watched prefixes of the space'],
  [INDEXES_PREFIX, 'the indexes of the space'],
  [RECORD_PREFIX, 'the unfinished commit'],
  [RECORD_PART_PREFIX, 'the unfinished commit'],
] as const;

/** Describes a record for messages shown to users. */
export function describeStoreKey(recordKey: string): string {
  const storeKey = withoutLayer(recordKey);
  if (isUserStoreKey(storeKey))
    return `the key ${JSON.stringify(storeKey.slice(storeKey.indexOf('/') + 1))}`;
  const [prefix, noun] = NOUNS.find(([one]) => storeKey.startsWith(one)) ?? ['', 'the entry'];
  return `${noun} ${JSON.stringify(localName(storeKey.slice(prefix.length)))}`;
}
