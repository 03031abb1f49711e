/**
 * The records of an LMDB database as they were at one moment, in batches that another database can take.
 * Records keep their checksums, so a damaged one stays recognizable.
 *
 * A batch is a sequence of stored keys and records, each preceded by its length in four bytes.
 */
import { StoreRefusal } from '@stormglass/runtime';
import type { RootDatabase } from 'lmdb';
import { keyOfStored } from './lmdb-record.ts';

/** Limits of one batch, which takes a few milliseconds to read. */
const BATCH = { records: 2_000, bytes: 1024 * 1024 };
const LENGTH_BYTES = 4;

export interface RecordBatch {
  /** Counts also the records that were left out. */
  readonly records: number;
  readonly bytes: Buffer;
}

function lengthOf(bytes: Buffer): Buffer {
  const length = Buffer.allocUnsafe(LENGTH_BYTES);
  length.writeUInt32BE(bytes.length);
  return length;
}

interface SnapshotSource {
  readonly database: RootDatabase<Buffer, Buffer>;
  readonly file: string;
  /** Counts the records in the current read transaction. */
  readonly count: () => number;
  readonly onReleased: () => void;
}

/** Until it is released, LMDB reuses none of the pages that later writes free, so the file grows. */
export class LmdbSnapshot {
  /** The number of records, as the file's header has it. */
  readonly records: number;
  readonly #file: string;
  readonly #database: RootDatabase<Buffer, Buffer>;
  readonly #transaction: ReturnType<RootDatabase['useReadTransaction']>;
  readonly #onReleased: () => void;
  #entries: Iterator<{ readonly key: Buffer; readonly value: Buffer }> | undefined;
  #recordsRead = 0;
  #isReleased = false;

  constructor({ database, file, count, onReleased }: SnapshotSource) {
    this.#database = database;
    this.#file = file;
    this.#onReleased = onReleased;
    // The current read transaction may be older than the last commit.
    database.resetReadTxn();
    this.#transaction = database.useReadTransaction();
    this.records = count();
  }

  /**
   * `undefined` after the last record. Throws once the snapshot is released, and a {@link StoreRefusal} at
   * the end if damage has hidden records: a copy without them would look healthy.
   */
  nextBatch(isLeftOut?: (key: string) => boolean): RecordBatch | undefined {
    if (this.#isReleased) throw new Error('The store was closed while it was being copied');
    const range = { start: Buffer.of(0), transaction: this.#transaction };
    this.#entries ??= this.#database.getRange(range)[Symbol.iterator]();
    const parts: Buffer[] = [];
    let [records, bytes] = [0, 0];
    while (records < BATCH.records && bytes < BATCH.bytes) {
      const next = this.#entries.next();
      if (next.done === true) {
        this.#entries = [].values();
        break;
      }
      const { key, value } = next.value;
      if (isLeftOut?.(keyOfStored(key)) !== true)
        parts.push(lengthOf(key), key, lengthOf(value), value);
      records += 1;
      bytes += value.length;
    }
    this.#recordsRead += records;
    if (records > 0) return { records, bytes: Buffer.concat(parts) };
    if (this.#recordsRead >= this.records) return undefined;
    const detail = `${this.#file} is damaged: only ${this.#recordsRead} of its ${this.records} records can be listed.`;
    throw new StoreRefusal({ type: 'damaged-record', detail });
  }

  release(): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    this.#entries?.return?.();
    this.#transaction.done();
    this.#onReleased();
  }
}

export function* recordsOfBatch(batch: Buffer): Generator<[storedKey: Buffer, record: Buffer]> {
  let at = 0;
  const next = (): Buffer => {
    const start = at + LENGTH_BYTES;
    at = start + batch.readUInt32BE(at);
    return batch.subarray(start, at);
  };
  while (at < batch.length) yield [next(), next()];
}
