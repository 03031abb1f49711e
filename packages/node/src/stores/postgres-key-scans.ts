/**
 * Scans of keys on PostgreSQL. A query or a list asks all of a machine's stores for one range at the same
 * time, so equal scans of one turn share a statement.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { must } from '@stormglass/core';
import {
  type Engine,
  type EngineRange,
  leastKeyOf,
  orderOf,
  type StorePosition,
} from '@stormglass/runtime';
import { decodeKey, encodeKey, endOfBounds } from './lmdb-record.ts';
import type { PostgresPool } from './postgres-pool.ts';
import { SCAN_KEYS } from './postgres-sql.ts';

/** A statement must meet its deadline. */
const ROWS_MAX = 10_000;

type Row = StorePosition & { readonly n: number; readonly key: Buffer | null };

interface JointScan {
  readonly stores: string[];
  /** By the store's number, from 1. */
  readonly rows: Promise<ReadonlyMap<number, readonly Row[]>>;
}

export function keyScansOn(pool: PostgresPool): Engine['scan'] {
  const unsent = new Map<string, JointScan>();
  const begin = (id: string, range: EngineRange): JointScan => {
    const stores: string[] = [];
    const send = async (): JointScan['rows'] => {
      await nextTurn();
      if (unsent.get(id)?.stores === stores) unsent.delete(id);
      const rows = await pool.run<Row>(
        'read',
        SCAN_KEYS[range.isDescending === true ? 'down' : 'up'],
        [
          stores,
          encodeKey(leastKeyOf(range)),
          endOfBounds(range),
          Math.min(range.limit, Number.MAX_SAFE_INTEGER),
        ],
      );
      return Map.groupBy(rows, ({ n }) => n);
    };
    return { stores, rows: send() };
  };
  return async (store, range) => {
    const { prefix, after, from, before, isDescending, limit } = range;
    const id = JSON.stringify([prefix, after, from, before, isDescending, limit]);
    const open = unsent.get(id);
    const scan =
      open !== undefined && (open.stores.length + 1) * limit <= ROWS_MAX ? open : begin(id, range);
    unsent.set(id, scan);
    const number = scan.stores.push(store);
    const rows = (await scan.rows).get(number) ?? [];
    const { term, batch } = must(rows[0], 'The statement has a row for every store');
    const compare = orderOf(range);
    const entries = rows
      .flatMap(({ key }) => (key ? [{ key: decodeKey(key), bytes: new Uint8Array() }] : []))
      .toSorted((a, b) => compare(a.key, b.key));
    return { term, batch, entries };
  };
}
