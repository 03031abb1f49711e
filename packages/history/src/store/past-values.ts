/**
 * Replaced values on disk, in a ring that takes a fixed share of the history's budget.
 */
import type { InvocationId, Key } from '@stormglass/core';
import { compress, type Database, decompress } from './database.ts';

const BUDGET_SHARE = 1 / 16;
const ROW_OVERHEAD_BYTES = 64;

export interface PastValue {
  readonly key: Key;
  readonly etag: string;
  /** The JSON text of a `KeyState`. */
  readonly text: string;
}

/** The table is created on first use, so the file keeps its format and opens on a full disk. */
const hasTable = (database: Database): boolean =>
  database.number("SELECT count(*) FROM sqlite_schema WHERE name = 'past_values'") > 0;

/** A row's `position` is the number of bytes that were added before it. */
const endOf = (database: Database): number =>
  database.number('SELECT position + bytes FROM past_values ORDER BY position DESC LIMIT 1');

export function createPastValues(database: Database): void {
  database
    .statement(
      `CREATE TABLE IF NOT EXISTS past_values (
         position INTEGER PRIMARY KEY, bytes INTEGER, key TEXT, etag TEXT, state BLOB, UNIQUE (key, etag)
       )`,
    )
    .run();
}

/** Call inside a transaction. */
export function addPastValues(database: Database, values: readonly PastValue[]): void {
  createPastValues(database);
  const insert = database.statement('INSERT OR REPLACE INTO past_values VALUES (?, ?, ?, ?, ?)');
  let position = endOf(database);
  for (const { key, etag, text } of values) {
    const state = compress(text);
    const bytes = (state?.length ?? 0) + 2 * Buffer.byteLength(key) + ROW_OVERHEAD_BYTES;
    insert.run(position, bytes, key, etag, state);
    position += bytes;
  }
  trimPastValues(database);
}

/** Call inside a transaction. Drops the oldest values beyond the share. */
export function trimPastValues(database: Database): void {
  if (!hasTable(database)) return;
  database
    .statement('DELETE FROM past_values WHERE position < ?')
    .run(endOf(database) - database.bytesMax * BUDGET_SHARE);
}

export function findPastValue(database: Database, key: Key, etag: string): string | undefined {
  if (!hasTable(database)) return undefined;
  const state = database.value(
    'SELECT state FROM past_values WHERE key = ? AND etag = ?',
    key,
    etag,
  );
  return state === undefined ? undefined : decompress(state);
}

/** Requests and responses are past values of the empty name, which no route of keys can ask for. */
export const NO_KEY = '';

/** Keys with their replaced values, and runs with their requests and responses. */
export interface PastValueOwners {
  readonly keys: readonly Key[];
  readonly runs?: readonly InvocationId[];
}

const NAMES_PER_STEP = 2_000;
/** Sorts after every character of a tag. */
const AFTER_ALL = '\u{10FFFF}';

const nameOf = ({ key, etag }: Record<string, unknown>) => ({
  key: String(key),
  etag: String(etag),
});

/**
 * The names of all values, in steps that cost little.
 * @param among limits them to these keys, and to the tags that begin with the ids of these runs
 */
export function* pastValueNames(
  database: Database,
  among?: PastValueOwners,
): Generator<readonly Omit<PastValue, 'text'>[]> {
  if (!hasTable(database)) return;
  if (among !== undefined) {
    yield* namesAmong(database, among);
    return;
  }
  const select = database.statement(
    `SELECT position, key, etag FROM past_values WHERE position > ? ORDER BY position LIMIT ${NAMES_PER_STEP}`,
  );
  for (
    let rows = select.all(-1);
    rows.length > 0;
    rows = select.all(rows.at(-1)?.['position'] ?? null)
  )
    yield rows.map(nameOf);
}

function* namesAmong(database: Database, { keys, runs = [] }: PastValueOwners) {
  const select = database.statement(
    'SELECT key, etag FROM past_values WHERE key = ? AND etag >= ? AND etag < ?',
  );
  const starts = [...keys.map((key) => [key, '']), ...runs.map((id) => [NO_KEY, id])];
  for (let at = 0; at < starts.length; at += NAMES_PER_STEP)
    yield starts
      .slice(at, at + NAMES_PER_STEP)
      .flatMap(([key = '', start = '']) => select.all(key, start, start + AFTER_ALL).map(nameOf));
}

/** Call inside a transaction. */
export function removePastValues(
  database: Database,
  names: readonly Omit<PastValue, 'text'>[],
): void {
  if (names.length === 0 || !hasTable(database)) return;
  const remove = database.statement('DELETE FROM past_values WHERE key = ? AND etag = ?');
  for (const { key, etag } of names) remove.run(key, etag);
}
