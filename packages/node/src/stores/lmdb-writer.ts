/**
 * Writes to an LMDB database. A write that certainly had no effect rejects with `StoreRefusal`; any
 * other error means that the state on disk is unknown.
 */
import type { Failure } from '@stormglass/core';
import type { RootDatabase } from 'lmdb';
import { ignoreRefusal, StoreRefusal } from '@stormglass/runtime';
import { LmdbRoom, type FileUse } from './lmdb-room.ts';

/** A put, or a removal if `record` is absent. */
export type Change = readonly [storedKey: Buffer, record?: Buffer];

/** With less space than this, a shortage is reported even before a write is refused. */
const SHORTAGE_BYTES = 64 * 1024;
const PAGE_BYTES = 4_096;
/** Copied by every transaction: the path from the root, and the list of free pages. */
const TRANSACTION_PAGES = 4;
/** LMDB reuses a freed page only after this many further transactions. */
const REUSE_TRANSACTIONS = 3;
/** Cannot collide with a real key, because no encoded key contains 0xff. */
const SCRATCH_KEY = Buffer.of(0xff);
const NO_EFFECT: readonly Change[] = [[SCRATCH_KEY, Buffer.of(0)], [SCRATCH_KEY]];

export class LmdbWriter {
  readonly #database: RootDatabase<Buffer, Buffer>;
  readonly #path: string;
  readonly #room: LmdbRoom;
  /** Size of the last refused write, until there is space for it. */
  #refusedBytes: number | undefined;
  #commitError: string | undefined;
  #isOpen = true;
  #writingBytes = 0;

  constructor(database: RootDatabase<Buffer, Buffer>, path: string, measure: () => FileUse) {
    this.#database = database;
    this.#path = path;
    this.#room = new LmdbRoom(path, measure);
  }

  reserve(bytes: number, isBinding?: boolean): Failure | undefined {
    return bytes === 0 || this.#room.hasSpare(bytes, isBinding) ? undefined : this.#refuse(bytes);
  }

  /** The failure that the last refused write, or any small write, would get now. */
  shortage(): Failure | undefined {
    const bytes = Math.max(this.#refusedBytes ?? 0, SHORTAGE_BYTES);
    this.#refusedBytes = undefined;
    return this.reserve(bytes);
  }

  async write(changes: readonly Change[]): Promise<void> {
    const bytes = changes.reduce(
      (sum, [key, record]) => sum + (record === undefined ? 0 : key.length + record.length),
      0,
    );
    if (!this.#room.has(this.#writingBytes + bytes + TRANSACTION_PAGES * PAGE_BYTES))
      throw new StoreRefusal(this.#refuse(bytes));
    await this.#commit(changes, bytes);
    if (this.#room.cause === undefined) return;
    for (let count = 0; count < REUSE_TRANSACTIONS; count += 1) {
      if (this.#isOpen) await this.#commit(NO_EFFECT, 0).catch(ignoreRefusal);
    }
  }

  /** Call this after the last write. */
  async close(): Promise<void> {
    this.#isOpen = false;
    // LMDB would wait for ever for the flush of a transaction that failed.
    if (this.#commitError !== undefined) await this.#commit([[SCRATCH_KEY]], 0);
    this.#room.close();
    await this.#database.close();
  }

  async #commit(changes: readonly Change[], bytes: number): Promise<void> {
    const database = this.#database;
    this.#writingBytes += bytes;
    try {
      // Resolves after the fsync, although lmdb's manual does not promise it: on an upgrade, delay
      // fdatasync with strace and see that saves wait.
      // `flushed` would wait for later transactions too, for ever if one fails.
      await database.batch(() => {
        for (const [key, record] of changes) {
          void (record === undefined ? database.remove(key) : database.put(key, record));
        }
      });
    } catch (error) {
      if (!(error instanceof Error && 'commitError' in error)) throw error;
      const cause: unknown = await Promise.resolve(error.commitError).catch((why: unknown) => why);
      this.#commitError = cause instanceof Error ? cause.message : error.message;
      if (this.#isVisible(changes)) {
        throw new Error(`${this.#path} could not be flushed: ${this.#commitError}`, {
          cause: error,
        });
      }
      this.#room.noteFailed(bytes);
      throw new StoreRefusal(this.#refuse(bytes));
    } finally {
      this.#writingBytes -= bytes;
    }
    this.#room.noteWritten(bytes + (changes.length + TRANSACTION_PAGES) * PAGE_BYTES);
  }

  /** Whether a failed commit is readable. If so, the fsync failed and the state on disk is unknown. */
  #isVisible(changes: readonly Change[]): boolean {
    this.#database.resetReadTxn();
    const written = changes.flatMap(([key, record]) =>
      record === undefined ? [] : [this.#database.get(key)?.equals(record) === true],
    );
    return written.length > 0 && written.every(Boolean);
  }

  #refuse(bytes: number): Failure {
    this.#refusedBytes = bytes;
    const detail =
      `The disk is full: ${this.#path} cannot grow (${this.#room.cause ?? this.#commitError}). ` +
      'Reads go on. Free some space or delete keys; writes then work again without a restart.';
    return { type: 'storage-full', detail };
  }
}
