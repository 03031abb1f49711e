/**
 * The {@link Engine} port on PostgreSQL. `pg` is loaded with the first connection.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { assert, compareTexts } from '@stormglass/core';
import {
  type Engine,
  type EngineView,
  leastKeyOf,
  orderOf,
  type StorePosition,
} from '@stormglass/runtime';
import type { Log } from '../log.ts';
import { decodeKey, encodeKey, endOfBounds } from './lmdb-record.ts';
import { DEADLINE_MS } from './postgres-connection.ts';
import { keyScansOn } from './postgres-key-scans.ts';
import { PostgresPool } from './postgres-pool.ts';
import { findPrimary, NoPrimary, type PostgresStatus, type Primary } from './postgres-primary.ts';
import {
  BEAT,
  byteaArray,
  CHANGE,
  CONFIRM,
  COUNT,
  LOAD,
  SAVE,
  SCAN,
  VIEW,
} from './postgres-sql.ts';
import { parsePostgresUrl, type PostgresTarget } from './postgres-url.ts';

export interface PostgresEngine extends Engine {
  /** The status of the primary that was last reached: at most a few seconds old while it can be reached. */
  readonly status: () => PostgresStatus;
  /** This machine's IP address on its connection to the primary. */
  readonly localAddress: () => string;
  readonly close: () => Promise<void>;
}

export interface PostgresEngineOptions {
  readonly log: Log;
  /** How long the start waits for a primary. */
  readonly waitMs?: number;
  readonly isDurable?: PostgresTarget['isDurable'];
  /** Receives the finding of each search that is followed by another. */
  readonly onWaiting?: (finding: string) => void;
}

const WAIT_MS = 3000;
const RETRY_MS = 250;
/** A save's deadline grows by a second for each 4 MiB and for each 5,000 records. */
const SAVED_PER_MS = { bytes: 4 * 1024, records: 5 };
/** A count reads a whole store before it answers. */
const COUNT_DEADLINE_MS = 30_000;

const bounded = (number = Infinity): number => Math.min(Math.ceil(number), Number.MAX_SAFE_INTEGER);
const plain = (bytes: Buffer): Uint8Array =>
  new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);

/** Statements lock the rows of stores in one order, so that they do not deadlock. */
const byStore = <T extends { readonly store: string }>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => compareTexts(a.store, b.store));

function first<Row>([row]: readonly Row[]): Row {
  assert(row !== undefined, 'the statement always returns a row');
  return row;
}

async function save(
  pool: PostgresPool,
  given: Parameters<Engine['save']>[0],
): Promise<readonly boolean[]> {
  const batches = byStore(given);
  const entries = batches.flatMap((batch) => batch.entries);
  const removed = batches.flatMap((batch) => batch.removed);
  const values = byteaArray(entries.map(({ bytes }) => bytes));
  const rows = await pool.run<{ n: number }>(
    'write',
    SAVE,
    [
      batches.map(({ store }) => store),
      batches.map(({ term }) => term),
      batches.map(({ batch }) => batch),
      `{${batches.flatMap((batch, index) => batch.entries.map(() => index + 1)).join(',')}}`,
      byteaArray(entries.map(({ key }) => encodeKey(key))),
      values,
      `{${batches.flatMap((batch, index) => batch.removed.map(() => index + 1)).join(',')}}`,
      byteaArray(removed.map(encodeKey)),
      batches.map(({ tie = 0 }) => tie),
    ],
    DEADLINE_MS +
      values.length / SAVED_PER_MS.bytes +
      (entries.length + removed.length) / SAVED_PER_MS.records,
  );
  const counted = new Set(rows.map(({ n }) => batches[n - 1]));
  return given.map((batch) => counted.has(batch));
}

const membershipOn = (pool: PostgresPool): Pick<Engine, 'view' | 'beat' | 'change'> => ({
  view: async () => first(await pool.run<EngineView>('membership', VIEW)),
  beat: async (member, report) =>
    (await pool.run<EngineView>('membership', BEAT, [member, report]))[0],
  async change({ epoch, state, ended, joined, moved }) {
    const stores = byStore(moved);
    const rows = await pool.run('membership', CHANGE, [
      epoch,
      state,
      ended.map(({ member }) => member),
      ended.map(({ beat }) => beat),
      joined,
      stores.map(({ store }) => store),
      stores.map(({ term }) => term),
    ]);
    return rows.length > 0;
  },
});

const readsOn = (
  pool: PostgresPool,
  scanKeys = keyScansOn(pool),
): Pick<Engine, 'load' | 'scan' | 'count'> => ({
  async load(keys) {
    const rows = await pool.run<StorePosition & { n: number; value: Buffer | null }>('read', LOAD, [
      keys.map(({ store }) => store),
      byteaArray(keys.map(({ key }) => encodeKey(key))),
    ]);
    return rows
      .toSorted((a, b) => a.n - b.n)
      .map(({ term, batch, value }) => ({ term, batch, bytes: value ? plain(value) : undefined }));
  },
  async scan(store, range) {
    if (range.isKeysOnly === true) return scanKeys(store, range);
    const { limit, bytesMax } = range;
    const [from, end] = [encodeKey(leastKeyOf(range)), endOfBounds(range)];
    const rows = await pool.run<StorePosition & { key: Buffer | null; value: Buffer }>(
      'read',
      SCAN,
      [store, from, end, bounded(limit), bounded(bytesMax)],
    );
    const { term, batch } = first(rows);
    const compare = orderOf(range);
    const entries = rows
      .flatMap(({ key, value }) => (key ? [{ key: decodeKey(key), bytes: plain(value) }] : []))
      .toSorted((a, b) => compare(a.key, b.key));
    return { term, batch, entries };
  },
  count: async (store, prefix) =>
    first(
      await pool.run<StorePosition & { keys: number; bytes: number }>(
        'read',
        COUNT,
        [store, encodeKey(prefix), endOfBounds({ prefix })],
        COUNT_DEADLINE_MS,
      ),
    ),
});

async function awaitPrimary(
  target: PostgresTarget,
  { waitMs = WAIT_MS, onWaiting }: PostgresEngineOptions,
): Promise<Primary> {
  const endMs = performance.now() + waitMs;
  for (;;) {
    try {
      return await findPrimary(target, true);
    } catch (error) {
      if (!(error instanceof NoPrimary) || performance.now() >= endMs) throw error;
      onWaiting?.(error.message);
      await delay(RETRY_MS);
    }
  }
}

/** Creates the tables in an empty database. Rejects with `EngineRefused`. */
export async function openPostgresEngine(
  url: string,
  options: PostgresEngineOptions,
): Promise<PostgresEngine> {
  const target = { ...parsePostgresUrl(url), isDurable: options.isDurable };
  const pool = new PostgresPool(target, await awaitPrimary(target, options), options.log);
  return {
    ...membershipOn(pool),
    ...readsOn(pool),
    save: (batches) => save(pool, batches),
    confirm: async (store) => first(await pool.run<StorePosition>('write', CONFIRM, [store])),
    status: () => pool.status,
    localAddress: () => pool.localAddress,
    close: () => Promise.resolve(pool.close()),
  };
}
