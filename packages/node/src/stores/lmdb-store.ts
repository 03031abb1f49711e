/**
 * The Store port on LMDB: one directory, one process at a time. Saves of one turn of the event loop
 * share a transaction and an fsync, off the main thread.
 */
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, compareTexts, type Failure } from '@stormglass/core';
import { open, type RootDatabase } from 'lmdb';
import { type Store, type StoreEntry, type StoreRange, StoreRefusal } from '@stormglass/runtime';
import { dataFileOf } from './lmdb-file.ts';
import { LmdbReader } from './lmdb-reader.ts';
import { keyOfStored, packRecord, type RecordCheck } from './lmdb-record.ts';
import { LmdbWriter, type Change } from './lmdb-writer.ts';
import { SharedTurns } from '../links/shared-turns.ts';
import { encodeKey, isCut, storedKeyOf, WHOLE_KEY_BYTES_MAX } from './store-key-bytes.ts';

export interface LmdbStoreOptions {
  /** The database's directory. Created if it is missing. */
  readonly path: string;
  readonly check?: RecordCheck | undefined;
  /** Words the failure with which `load` rejects for a damaged record. */
  readonly describeDamage?: ((key: string) => string) | undefined;
}

export interface LmdbStore extends Required<Store> {
  /** The keys of the damaged records found so far that have not been replaced or removed. */
  readonly damaged: () => readonly string[];
  /** Checks the next few records. False when all have been checked. */
  readonly scrub: () => boolean;
  /** Why writes are refused at the moment. */
  readonly shortage: () => Failure | undefined;
}

/**
 * One transaction per event-loop turn, started at its end. `eventTurnBatching` does the same, but turns
 * a failed commit into an unhandled rejection.
 */
const BATCHING = { eventTurnBatching: false, txnStartThreshold: Infinity };

const NO_BYTES = new Uint8Array();
/** More than LMDB's table of readers takes. */
const LOCK_FILE_BYTES = 12 * 1024;

const startOf = (storedKey: Buffer): Buffer => storedKey.subarray(0, WHOLE_KEY_BYTES_MAX);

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
  const first =
    range.after !== undefined && range.after > range.prefix ? range.after : range.prefix;
  let group: Found[] = [];
  let groupStart: Buffer | undefined;
  const takeGroup = (): Found[] => {
    const taken = group.toSorted((a, b) => compareTexts(a.key, b.key));
    group = [];
    groupStart = undefined;
    return taken;
  };
  for (const storedKey of reader.keysFrom(startOf(encodeKey(first)))) {
    if (groupStart !== undefined && !(isCut(storedKey) && startOf(storedKey).equals(groupStart))) {
      yield* takeGroup();
    }
    if (isCut(storedKey)) {
      groupStart = Buffer.from(startOf(storedKey));
      const { key, bytes } = reader.listed(storedKey);
      group.push({ key, read: () => bytes });
    } else yield { key: keyOfStored(storedKey), read: () => reader.listed(storedKey).bytes };
  }
  yield* takeGroup();
}

function scanOf(reader: LmdbReader, range: StoreRange): readonly StoreEntry[] {
  const { prefix, after, limit, bytesMax = Infinity, isKnown = () => false } = range;
  const entries: StoreEntry[] = [];
  let bytesFound = 0;
  for (const { key, read } of foundFrom(reader, range)) {
    if (entries.length >= limit || bytesFound >= bytesMax) break;
    if (after !== undefined && key <= after) continue;
    if (key < prefix) continue;
    if (!key.startsWith(prefix)) {
      // A damaged key may stand out of order.
      if (reader.hasDamage && read() === undefined) continue;
      break;
    }
    const bytes = isKnown(key) ? NO_BYTES : read();
    if (bytes === undefined) range.onDamaged?.(key);
    else entries.push({ key, bytes });
    bytesFound += bytes?.length ?? 0;
  }
  return entries;
}

/** The first key after all that start with these bytes. */
function endOf(prefix: Buffer): Buffer {
  const end = Buffer.from(prefix);
  const last = end.length - 1;
  end.writeUInt8(end.readUInt8(last) + 1, last);
  return end;
}

/** Reads one field of LMDB's statistics. */
function figureOf(figures: object, name: string): number {
  const figure: unknown = Reflect.get(figures, name);
  assert(typeof figure === 'number', `LMDB does not tell its ${name}`);
  return figure;
}

const PAGE_KINDS = ['treeBranchPageCount', 'treeLeafPageCount', 'overflowPages'] as const;

function bytesOf(figures: object): number {
  const pages = PAGE_KINDS.reduce((sum, kind) => sum + figureOf(figures, kind), 0);
  return pages * figureOf(figures, 'pageSize');
}

/** Subtracts the keys outside the prefix from the total, which is fast when most keys have the prefix. */
function countOf(database: RootDatabase<Buffer, Buffer>, prefix: string): number {
  const total = figureOf(database.getStats(), 'entryCount');
  if (prefix === '') return total;
  const start = encodeKey(prefix);
  const before = database.getKeysCount({ end: start });
  const after = database.getKeysCount({ start: endOf(start) });
  return total - before - after;
}

function openDatabase(path: string): RootDatabase<Buffer, Buffer> {
  mkdirSync(path, { recursive: true });
  // LMDB would map a sparse lock file, and on a full disk the first write to it would crash the
  // process.
  const lockFile = join(path, 'lock.mdb');
  if ((statSync(lockFile, { throwIfNoEntry: false })?.size ?? 0) === 0)
    writeFileSync(lockFile, Buffer.alloc(LOCK_FILE_BYTES));
  return open<Buffer, Buffer>({
    path,
    // A path with a dot in it would otherwise be taken for a file.
    noSubdir: false,
    encoding: 'binary',
    keyEncoding: 'binary',
    ...BATCHING,
  });
}

function changeOf({ key, bytes }: StoreEntry): Change {
  const encoded = encodeKey(key);
  const storedKey = storedKeyOf(encoded);
  return [storedKey, packRecord(encoded, storedKey, bytes)];
}

/** Throws when the directory cannot be opened. Operations reject when the disk refuses. */
export function openLmdbStore({ path, check, describeDamage }: LmdbStoreOptions): LmdbStore {
  const database = openDatabase(path);
  const reader = new LmdbReader(database, check);
  const writer = new LmdbWriter(database, dataFileOf(path), () => {
    const figures = database.getStats();
    const endBytes = (figureOf(figures, 'lastPageNumber') + 1) * figureOf(figures, 'pageSize');
    return { endBytes, usedBytes: bytesOf(figures) };
  });
  const reads = new SharedTurns();
  let isOpen = true;
  const assertOpen = (): void => assert(isOpen, 'The store is closed');
  const save: Store['save'] = async (entries, removed = []) => {
    assertOpen();
    const changes = [
      ...entries.map(changeOf),
      ...removed.map((key): Change => [storedKeyOf(encodeKey(key))]),
    ];
    await writer.write(changes);
    if (reader.hasDamage) for (const [storedKey] of changes) reader.noteReplaced(storedKey);
  };
  const read = <T>(from: () => T): Promise<T> =>
    reads.run(() => {
      assertOpen();
      return from();
    });
  return {
    load: (key) =>
      read(() => {
        const found = reader.find(storedKeyOf(encodeKey(key)));
        if (found === undefined || found.bytes !== undefined) return found?.bytes;
        const detail = describeDamage?.(key) ?? `The record ${key} is damaged.`;
        throw new StoreRefusal({ type: 'damaged-record', detail });
      }),
    save,
    remove: (keys) => save([], keys),
    scan: (range) => read(() => scanOf(reader, range)),
    count: (prefix) => read(() => countOf(database, prefix)),
    bytes: () => bytesOf(database.getStats()),
    reserve: (bytes, isBinding) => writer.reserve(bytes, isBinding),
    shortage: () => writer.shortage(),
    damaged: () => reader.damaged(),
    scrub: () => reader.scrub(),
    close: async () => {
      if (!isOpen) return;
      isOpen = false;
      await writer.close();
    },
  };
}
