/**
 * The history's SQLite file: its tables, and statements that are prepared once.
 */
import { renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  DatabaseSync,
  type SQLInputValue,
  type SQLOutputValue,
  type StatementSync,
} from 'node:sqlite';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { flushToDisk, sizeOf } from '@stormglass/node/files';
import { claimWal, releaseWal, removeForeignWal } from './wal-owner.ts';

const FORMAT = 1;
const PAGE_BYTES = 4_096;
const WAL_BYTES_MAX = 8 * 1024 * 1024;

const TABLES = `
  CREATE TABLE blocks (
    id INTEGER PRIMARY KEY, epoch_ms REAL, drift_ms INTEGER, closed_ms INTEGER, last_ordinal INTEGER,
    min_id TEXT, max_id TEXT, min_ordinal INTEGER,
    min_started_ms INTEGER, max_started_ms INTEGER, max_duration_us INTEGER
  );
  CREATE INDEX blocks_by_run ON blocks (max_id, min_id) WHERE max_id IS NOT NULL;
  CREATE INDEX blocks_by_time ON blocks (closed_ms);
  CREATE TABLE contents (id INTEGER PRIMARY KEY, programs TEXT, runs BLOB, events BLOB);
  -- The segment comes first, so that writing and forgetting each touch a few neighbouring pages.
  CREATE TABLE terms (
    segment INTEGER, hash INTEGER, block INTEGER, PRIMARY KEY (segment, hash, block)
  ) WITHOUT ROWID;
  CREATE TABLE programs (id INTEGER PRIMARY KEY, text TEXT UNIQUE, runs INTEGER);
  CREATE TABLE pins (
    id TEXT PRIMARY KEY, ordinal INTEGER, block INTEGER, first_block INTEGER, program TEXT,
    run BLOB, trace BLOB
  );
  CREATE TABLE dropped (runs INTEGER, until_ms INTEGER, last_block INTEGER);
  INSERT INTO dropped VALUES (0, 0, 0);
  PRAGMA user_version = ${FORMAT};
`;

const FAST = {
  params: { [constants.ZSTD_c_compressionLevel]: 1, [constants.ZSTD_c_checksumFlag]: 1 },
};

export const compress = (text: string | Uint8Array): Uint8Array | null =>
  text.length === 0 ? null : zstdCompressSync(text, FAST);

export const decompress = (stored: SQLOutputValue | Uint8Array | undefined): string =>
  stored instanceof Uint8Array ? zstdDecompressSync(stored).toString() : '';

export class Database {
  /** The size limit of the tables. The rest of the budget is for the write-ahead log. */
  readonly bytesMax: number;
  readonly #path: string;
  readonly #sqlite: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();

  constructor(path: string, budgetBytes: number) {
    const walPages = Math.ceil(Math.min(WAL_BYTES_MAX, budgetBytes / 8) / PAGE_BYTES);
    this.bytesMax = budgetBytes - 2 * walPages * PAGE_BYTES;
    this.#path = path;
    removeForeignWal(path);
    this.#sqlite = new DatabaseSync(path);
    try {
      this.#setUp(path, walPages);
      // A database in memory has no log.
      if (this.#sqlite.location() !== null) claimWal(path, this.#sqlite);
    } catch (error) {
      // An open connection would keep its lock on the file.
      this.close();
      throw error;
    }
  }

  #setUp(path: string, walPages: number): void {
    // Opening must need no room on the disk. Locked before the first access, SQLite makes no `-shm` file;
    // and `auto_vacuum` writes each time that it is set.
    this.#sqlite.exec('PRAGMA locking_mode = EXCLUSIVE');
    if (sizeOf(path) === 0)
      this.#sqlite.exec(`PRAGMA page_size = ${PAGE_BYTES}; PRAGMA auto_vacuum = INCREMENTAL`);
    this.#sqlite.exec(`
      PRAGMA journal_mode = WAL;
      PRAGMA wal_autocheckpoint = ${walPages};
      PRAGMA journal_size_limit = ${walPages * PAGE_BYTES};
    `);
    const format = this.number('PRAGMA user_version');
    if (format === 0) this.transaction(false, () => this.#sqlite.exec(TABLES));
    else if (format !== FORMAT)
      throw new Error(`${path} has format ${format}, this version knows ${FORMAT}`);
  }

  statement(sql: string): StatementSync {
    const statement = this.#statements.get(sql) ?? this.#sqlite.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }

  /** The first column of the first row. */
  value(sql: string, ...parameters: readonly SQLInputValue[]): SQLOutputValue | undefined {
    return Object.values(this.statement(sql).get(...parameters) ?? {})[0];
  }

  /** Like {@link value}, as a number; 0 if there is no row. */
  number(sql: string, ...parameters: readonly SQLInputValue[]): number {
    return Number(this.value(sql, ...parameters) ?? 0);
  }

  /** @param isSynced also survive a power failure; every transaction survives a crash of the process */
  transaction(isSynced: boolean, work: () => void): void {
    this.#sqlite.exec(`PRAGMA synchronous = ${isSynced ? 'FULL' : 'NORMAL'}; BEGIN`);
    try {
      work();
      this.#sqlite.exec('COMMIT');
    } finally {
      if (this.#sqlite.isTransaction) this.#sqlite.exec('ROLLBACK');
    }
  }

  /** Like {@link transaction}, and overwrites what the work deletes. Call {@link emptyLog} after the last. */
  erasing(work: () => void): void {
    this.#sqlite.exec('PRAGMA secure_delete = ON');
    try {
      this.transaction(false, work);
    } finally {
      this.#sqlite.exec('PRAGMA secure_delete = OFF');
    }
  }

  /** Makes all transactions durable, and drops the earlier forms of pages that the write-ahead log has. */
  emptyLog(): void {
    this.#sqlite.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  }

  /** Calls back with these columns of each row that a statement changes, until the database closes. */
  onRow(
    table: string,
    changes: readonly ('INSERT' | 'UPDATE' | 'DELETE')[],
    columns: readonly string[],
    listener: (...values: SQLOutputValue[]) => void,
  ): void {
    this.#sqlite.function(`on_${table}`, { varargs: true }, (...values) => {
      listener(...values);
      return null;
    });
    // Without recursion, a row that `INSERT OR REPLACE` deletes would go unnoticed.
    this.#sqlite.exec('PRAGMA recursive_triggers = ON');
    for (const change of changes) {
      const values = columns.map((column) => `${change === 'DELETE' ? 'old' : 'new'}.${column}`);
      this.#sqlite.exec(
        `CREATE TEMP TRIGGER ${table}_${change} AFTER ${change} ON ${table}
         BEGIN SELECT on_${table}(${values.join(', ')}); END`,
      );
    }
  }

  usedBytes(): number {
    return (this.number('PRAGMA page_count') - this.number('PRAGMA freelist_count')) * PAGE_BYTES;
  }

  /** Gives back free pages beyond the budget, as after a large run or when the budget was lowered. */
  shrink(): void {
    const pages = this.number('PRAGMA page_count') - Math.floor(this.bytesMax / PAGE_BYTES);
    if (pages > 0) this.#sqlite.exec(`PRAGMA incremental_vacuum(${pages})`);
  }

  /** Writes the database as it is now into a new file. */
  copyTo(path: string): void {
    this.statement('VACUUM INTO ?').run(path);
  }

  close(): void {
    this.#sqlite.close();
    releaseWal(this.#path);
  }
}

/** Copies the rows of a closed history into a new file, so that no free page keeps what was deleted. */
export function purgeHistoryFile(path: string): void {
  const copy = `${path}-purging`;
  rmSync(copy, { force: true });
  try {
    const database = new Database(path, Infinity);
    try {
      database.copyTo(copy);
    } finally {
      database.close();
    }
    flushToDisk(copy);
    renameSync(copy, path);
    flushToDisk(dirname(path));
  } finally {
    rmSync(copy, { force: true });
  }
}
