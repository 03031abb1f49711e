/**
 * Reads and writes a history's file as records, and notes which of them change.
 */
import { must } from '@stormglass/core';
import { BLOCKS_PER_SEGMENT, type BlockStore, segmentOf } from './block-store.ts';
import { compress, type Database, decompress } from './database.ts';
import type { HistoryRecord, RecordName } from './history-records.ts';
import { createPastValues } from './past-values.ts';

type Kind = HistoryRecord['kind'];
type Row = HistoryRecord['row'];

/** In the order in which a file is read. */
const TABLES = [
  { kind: 'dropped', table: 'dropped', id: 'rowid' },
  { kind: 'block', table: 'blocks', id: 'id' },
  { kind: 'pin', table: 'pins', id: 'id' },
  { kind: 'value', table: 'past_values', id: 'position' },
] as const;

const tableOf = (kind: Kind) =>
  must(
    TABLES.find((table) => table.kind === kind),
    'every kind has a table',
  );

/** One save takes changes until they have this many bytes. */
const CHANGES_BYTES_MAX = 4 * 1024 * 1024;

export interface HistoryChanges {
  readonly saved: readonly HistoryRecord[];
  readonly removed: readonly RecordName[];
  readonly hasMore: boolean;
}

const blobOf = (value: unknown): Uint8Array | null => (value instanceof Uint8Array ? value : null);

function bytesOf(record: HistoryRecord): number {
  const values = record.kind === 'block' ? [record.runs, record.events] : record.row;
  return values.reduce<number>((sum, value) => sum + (blobOf(value)?.length ?? 0), 0);
}

export class FileRecords {
  readonly #store: BlockStore;
  readonly #database: Database;
  /** In the order of their first change. */
  readonly #changed = new Map<string, RecordName>();
  /** The hashes of terms by block, for blocks that are about to be read. The table has no such index. */
  readonly #terms = new Map<number, number[]>();
  #isInserting = false;
  #lastRun = '';

  constructor(store: BlockStore) {
    this.#store = store;
    this.#database = store.database;
    createPastValues(this.#database);
  }

  /** Every record of the file; blocks oldest first. */
  *all(): Generator<HistoryRecord> {
    for (const { kind, table, id } of TABLES) {
      const select = this.#database.statement(`SELECT ${id} AS id FROM ${table} ORDER BY ${id}`);
      for (const row of select.iterate()) {
        const record = this.#read({
          kind,
          id: kind === 'pin' ? String(row['id']) : Number(row['id']),
        });
        if (record !== undefined) yield record;
      }
    }
  }

  /** Adds records that came from a store. They count as no change. */
  insert(records: readonly HistoryRecord[]): void {
    this.#isInserting = true;
    try {
      // Pages of the file fill best in ascending order.
      const ascending = records.toSorted((a, b) => Number(a.id > b.id) - Number(a.id < b.id));
      this.#database.transaction(false, () => {
        for (const record of ascending) this.#insert(record);
      });
    } finally {
      this.#isInserting = false;
    }
  }

  /** From now on {@link takeChanges} has every row that any statement changes. */
  watch(): void {
    const database = this.#database;
    for (const { kind, table, id } of TABLES) {
      database.onRow(table, ['INSERT', 'UPDATE', 'DELETE'], [id], (changed) => {
        if (!this.#isInserting)
          this.markChanged([{ kind, id: kind === 'pin' ? String(changed) : Number(changed) }]);
      });
    }
    database.onRow('terms', ['INSERT'], ['block', 'hash'], (block, hash) => {
      if (!this.#isInserting) this.#addTerm(Number(block), Number(hash));
    });
  }

  markChanged(names: readonly RecordName[]): void {
    for (const name of names) this.#changed.set(`${name.kind} ${name.id}`, name);
  }

  /** The rows are read as they are now, so a transaction that was rolled back does no harm. */
  takeChanges(): HistoryChanges {
    const [saved, removed]: [HistoryRecord[], RecordName[]] = [[], []];
    let bytes = 0;
    for (const [key, name] of this.#changed) {
      if (bytes >= CHANGES_BYTES_MAX) break;
      const record = this.#read(name);
      this.#changed.delete(key);
      if (record === undefined) removed.push(name);
      else {
        saved.push(record);
        bytes += bytesOf(record);
      }
    }
    if (this.#changed.size === 0) this.#terms.clear();
    return { saved, removed, hasMore: this.#changed.size > 0 };
  }

  #read({ kind, id }: RecordName): HistoryRecord | undefined {
    const { table, id: column } = tableOf(kind);
    const found = this.#database.statement(`SELECT * FROM ${table} WHERE ${column} = ?`).get(id);
    if (found === undefined) return undefined;
    const row: Row = Object.values(found).map((value) =>
      typeof value === 'bigint' ? Number(value) : value,
    );
    if (kind === 'pin') return { kind, id: String(id), row };
    if (kind !== 'block') return { kind, id: Number(id), row };
    const lastRun = found['max_id'];
    if (typeof lastRun === 'string' && lastRun > this.#lastRun) this.#lastRun = lastRun;
    return { kind, id: Number(id), row, lastRun: this.#lastRun, ...this.#contentsOf(Number(id)) };
  }

  #contentsOf(block: number) {
    const database = this.#database;
    const contents = database.statement('SELECT * FROM contents WHERE id = ?').get(block);
    const counts: readonly (readonly [number, number])[] = JSON.parse(
      String(contents?.['programs']),
    );
    const programs = counts.map(([id, runs]) => [
      database.value('SELECT text FROM programs WHERE id = ?', id),
      runs,
    ]);
    return {
      programs: must(compress(JSON.stringify(programs)) ?? undefined, 'an array has text'),
      runs: blobOf(contents?.['runs']),
      events: blobOf(contents?.['events']),
      terms: this.#takeTerms(block),
    };
  }

  #takeTerms(block: number): number[] {
    if (!this.#terms.has(block)) {
      const segment = segmentOf(block);
      const end = Math.min((segment + 1) * BLOCKS_PER_SEGMENT, this.#store.newest + 1);
      for (let later = block; later < end; later += 1) this.#terms.set(later, []);
      const select = this.#database.statement(
        'SELECT block, hash FROM terms WHERE segment = ? AND block >= ?',
      );
      for (const row of select.iterate(segment, block))
        this.#addTerm(Number(row['block']), Number(row['hash']));
    }
    const terms = this.#terms.get(block) ?? [];
    this.#terms.delete(block);
    return terms;
  }

  #addTerm(block: number, hash: number): void {
    const terms = this.#terms.get(block);
    if (terms === undefined) this.#terms.set(block, [hash]);
    else terms.push(hash);
  }

  #insert(record: HistoryRecord): void {
    const { kind, id, row } = record;
    const { table } = tableOf(kind);
    if (kind === 'dropped')
      this.#database
        .statement('UPDATE dropped SET runs = ?, until_ms = ?, last_block = ?')
        .run(...row);
    else if (kind !== 'block') {
      const places = row.map(() => '?').join(', ');
      if (kind === 'value') {
        const insert = this.#database.statement(
          `INSERT OR IGNORE INTO ${table} VALUES (${places})`,
        );
        // If the file has that state at another position, this record has to leave the store.
        if (insert.run(...row).changes === 0) this.markChanged([{ kind, id }]);
        return;
      }
      this.#database.statement(`INSERT OR REPLACE INTO ${table} VALUES (${places})`).run(...row);
    } else if (id < this.#store.oldest) {
      // Its removal had not reached the store.
      this.markChanged([{ kind, id }]);
    } else {
      if (record.lastRun > this.#lastRun) this.#lastRun = record.lastRun;
      this.#store.insert({ ...record, programs: JSON.parse(decompress(record.programs)) });
    }
  }
}
