/**
 * The rows of a history's file as records of a store. With an engine these are the durable history, and the
 * file is made from them.
 */
import { storedCodec } from '@stormglass/node';
import type { Store, StoreEntry } from '@stormglass/runtime';
import * as z from 'zod';

/** Within the store of the history's space. */
export const HISTORY_PREFIX = 'history/';

const bytes = z.custom<Uint8Array>((value) => value instanceof Uint8Array);
/** The columns of a row, in the order of its table in `database.ts`. */
const row = z.array(z.union([z.null(), z.number(), z.string(), bytes]));

export const historyRecord = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('block'),
    id: z.number(),
    row,
    /** No run of this block or an earlier one has a larger id. */
    lastRun: z.string(),
    /** Compressed JSON: the run counts by program text. */
    programs: bytes,
    runs: bytes.nullable(),
    events: bytes.nullable(),
    terms: z.array(z.number()),
  }),
  z.object({ kind: z.literal('pin'), id: z.string(), row }),
  z.object({ kind: z.literal('value'), id: z.number(), row }),
  z.object({ kind: z.literal('dropped'), id: z.number(), row }),
]);
export type HistoryRecord = z.infer<typeof historyRecord>;
export type RecordName = Pick<HistoryRecord, 'kind' | 'id'>;

const codec = storedCodec((stored) => historyRecord.parse(stored));

const DIGITS = String(Number.MAX_SAFE_INTEGER).length;

/** Blocks count down, so that a scan finds the newest first. */
export function keyOfRecord({ kind, id }: RecordName): string {
  const name = kind === 'block' ? Number.MAX_SAFE_INTEGER - Number(id) : id;
  return `${HISTORY_PREFIX}${kind}/${String(name).padStart(DIGITS, '0')}`;
}

export const entryOfRecord = (record: HistoryRecord): StoreEntry => ({
  key: keyOfRecord(record),
  bytes: codec.encode(record),
});

/** A copy, because a view would take all of a page's bytes along to another thread. */
export const recordOfEntry = (entry: StoreEntry): HistoryRecord =>
  codec.decode(new Uint8Array(entry.bytes));

/** Small enough that decoding a page does not hold up requests. */
const PAGE = { limit: 500, bytesMax: 1024 * 1024 };

/** The next records of a kind; none at the end. */
export async function scanRecords(
  store: Pick<Store, 'scan'>,
  kind: HistoryRecord['kind'],
  after: RecordName | undefined,
  limit = PAGE.limit,
): Promise<readonly HistoryRecord[]> {
  const range = { prefix: `${HISTORY_PREFIX}${kind}/`, after: after && keyOfRecord(after) };
  return (await store.scan({ ...PAGE, ...range, limit })).map(recordOfEntry);
}

/** The replaced value with the highest position. A store scans only upwards, so this bisects. */
export async function findLastValue(
  store: Pick<Store, 'scan'>,
): Promise<HistoryRecord | undefined> {
  let [last] = await scanRecords(store, 'value', undefined, 1);
  // No value lies above `top`.
  for (let step = 1024, top = Infinity; last !== undefined && Number(last.id) < top; step *= 16) {
    const known = Number(last.id);
    const id = Math.min(known + step, Math.floor((known + top) / 2));
    const [next] = await scanRecords(store, 'value', { kind: 'value', id }, 1);
    if (next === undefined) top = id;
    else last = next;
  }
  return last;
}
