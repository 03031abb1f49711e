/**
 * Reads, scans and checks the records of an LMDB database, and remembers those that are damaged.
 */
import {
  isWithin,
  leastKeyOf,
  orderOf,
  type StoreEntry,
  type StoreRange,
} from '@stormglass/runtime';
import type { RootDatabase } from 'lmdb';
import {
  encodeKey,
  endOfBounds,
  isTruncated,
  keyOfStored,
  type RecordCheck,
  unpackRecord,
  WHOLE_KEY_BYTES_MAX,
} from './lmdb-record.ts';

/** Limits of one scrub step, which takes a few milliseconds. */
const SCRUB_STEP = { records: 500, bytes: 2 * 1024 * 1024 };

type Unpacked = ReturnType<typeof unpackRecord>;

export class LmdbReader {
  readonly #database: RootDatabase<Buffer, Buffer>;
  readonly #check: RecordCheck | undefined;
  /** The stored key as Latin-1 → the key. */
  readonly #damaged = new Map<string, string>();
  /** The key at which the scrub resumes; `undefined` once it has finished. */
  #scrubFrom: Buffer | undefined = Buffer.of(0);

  constructor(database: RootDatabase<Buffer, Buffer>, check: RecordCheck | undefined) {
    this.#database = database;
    this.#check = check;
  }

  get hasDamage(): boolean {
    return this.#damaged.size > 0;
  }

  damaged(): readonly string[] {
    return [...this.#damaged.values()];
  }

  noteReplaced(storedKey: Buffer): void {
    this.#damaged.delete(storedKey.toString('latin1'));
  }

  keysFrom(start: Buffer, reverse = false): Iterable<Buffer> {
    return this.#database.getKeys({ start, reverse });
  }

  find(storedKey: Buffer): Unpacked | undefined {
    const record = this.#database.get(storedKey);
    if (record !== undefined)
      return this.#noted(storedKey, unpackRecord(storedKey, record, this.#check));
    const key = this.hasDamage ? this.#damaged.get(storedKey.toString('latin1')) : undefined;
    return key === undefined ? undefined : { key };
  }

  /**
   * Reads a key listed by {@link keysFrom}. If the lookup misses it, keys are out of order, which
   * counts as damage.
   */
  listed(storedKey: Buffer): Unpacked {
    return this.find(storedKey) ?? this.#noted(storedKey, { key: keyOfStored(storedKey) });
  }

  /** Checks the next records. Returns false once all have been checked. */
  scrub(): boolean {
    const start = this.#scrubFrom;
    if (start === undefined) return false;
    let records = 0;
    let bytesRead = 0;
    for (const storedKey of this.keysFrom(start)) {
      const { bytes } = this.listed(storedKey);
      records += 1;
      if (bytes === undefined) continue;
      bytesRead += bytes.length;
      if (records < SCRUB_STEP.records && bytesRead < SCRUB_STEP.bytes) continue;
      this.#scrubFrom = Buffer.concat([storedKey, Buffer.of(0)]);
      return true;
    }
    this.#scrubFrom = undefined;
    return false;
  }

  #noted(storedKey: Buffer, found: Unpacked): Unpacked {
    if (found.bytes === undefined) this.#damaged.set(storedKey.toString('latin1'), found.key);
    return found;
  }
}

const NO_BYTES = new Uint8Array();

const startOf = (storedKey: Buffer): Buffer => storedKey.subarray(0, WHOLE_KEY_BYTES_MAX);

/** No stored key of a key below `end` is greater than this. A truncated one ends with a digest of 32 bytes. */
const lastOf = (end: Buffer): Buffer =>
  isTruncated(end) ? Buffer.concat([startOf(end), Buffer.alloc(32, 0xff)]) : end;

/** A key found by a scan. Its value is read lazily, because reading copies it. */
interface Found {
  readonly key: string;
  /** Returns `undefined` if the record is damaged. */
  readonly read: () => Uint8Array | undefined;
}

/**
 * Yields keys in order from the start of the range. LMDB orders truncated keys with the same prefix by
 * digest, so each such group is sorted here.
 */
function* foundFrom(reader: LmdbReader, range: StoreRange): Generator<Found> {
  const isDescending = range.isDescending === true;
  const first = isDescending ? lastOf(endOfBounds(range)) : startOf(encodeKey(leastKeyOf(range)));
  const compare = orderOf(range);
  let group: Found[] = [];
  let groupStart: Buffer | undefined;
  const takeGroup = (): Found[] => {
    const taken = group.toSorted((a, b) => compare(a.key, b.key));
    group = [];
    groupStart = undefined;
    return taken;
  };
  for (const storedKey of reader.keysFrom(first, isDescending)) {
    if (
      groupStart !== undefined &&
      !(isTruncated(storedKey) && startOf(storedKey).equals(groupStart))
    ) {
      yield* takeGroup();
    }
    if (isTruncated(storedKey)) {
      groupStart = Buffer.from(startOf(storedKey));
      const { key, bytes } = reader.listed(storedKey);
      group.push({ key, read: () => bytes });
    } else yield { key: keyOfStored(storedKey), read: () => reader.listed(storedKey).bytes };
  }
  yield* takeGroup();
}

export function scanOf(reader: LmdbReader, range: StoreRange): readonly StoreEntry[] {
  const { limit, bytesMax = Infinity, isDescending = false, isKnown = () => false } = range;
  const least = leastKeyOf(range);
  const entries: StoreEntry[] = [];
  let bytesFound = 0;
  for (const { key, read } of foundFrom(reader, range)) {
    if (entries.length >= limit || bytesFound >= bytesMax) break;
    if (!isWithin(range, key)) {
      // The walk may begin a little before the range.
      if (key < least !== isDescending) continue;
      // A damaged key may stand out of order.
      if (reader.hasDamage && read() === undefined) continue;
      break;
    }
    // Only a read tells whether this is one of the records that are known to be damaged.
    const isOmitted = isKnown(key) || (range.isKeysOnly === true && !reader.hasDamage);
    const bytes = isOmitted ? NO_BYTES : read();
    if (bytes === undefined) range.onDamaged?.(key);
    else entries.push({ key, bytes });
    bytesFound += bytes?.length ?? 0;
  }
  return entries;
}
