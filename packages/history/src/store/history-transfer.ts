/**
 * Turns the history files of a stopped data folder into records of the controller's store, and back.
 */
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { SPACE_DATA_PREFIX, storePrefixOf } from '@stormglass/control';
import { MAIN_SPACE, type SpaceId } from '@stormglass/core';
import type { ReadableStore, StoreEntry } from '@stormglass/runtime';
import { BlockStore } from './block-store.ts';
import { Database } from './database.ts';
import { FileRecords } from './file-records.ts';
import {
  entryOfRecord,
  HISTORY_PREFIX,
  type HistoryRecord,
  keyOfRecord,
  recordOfEntry,
} from './history-records.ts';

/** A transfer drops nothing; the next server applies its own budget. */
const NO_BUDGET = Number.MAX_SAFE_INTEGER;

const prefixOf = (space: SpaceId): string => (space === MAIN_SPACE ? '' : storePrefixOf(space));

/** Reads a copy of the file, because opening it writes to it. */
export function* historyEntriesOf(space: SpaceId, file: string): Generator<StoreEntry> {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-history-'));
  const removeCopy = (): void => rmSync(folder, { recursive: true, force: true });
  // An interruption reaches the exit, but not the end of this function.
  process.once('exit', removeCopy);
  let database: Database | undefined;
  try {
    // After a crash, the write-ahead log beside the database has its last runs.
    for (const name of readdirSync(dirname(file)).filter((one) => one.startsWith(basename(file))))
      copyFileSync(join(dirname(file), name), join(folder, name));
    database = new Database(join(folder, basename(file)), NO_BUDGET);
    for (const record of new FileRecords(new BlockStore(database)).all()) {
      const { key, bytes } = entryOfRecord(record);
      yield { key: prefixOf(space) + key, bytes };
    }
  } finally {
    database?.close();
    process.off('exit', removeCopy);
    removeCopy();
  }
}

const HISTORY_KEY = new RegExp(`^(?:${SPACE_DATA_PREFIX}(?<space>[^/]+)/)?${HISTORY_PREFIX}`, 'u');

/** The space whose history has this key of the controller's store; `undefined` for any other key. */
export function spaceOfHistoryKey(key: string): SpaceId | undefined {
  const found = HISTORY_KEY.exec(key);
  return found === null ? undefined : (found.groups?.['space'] ?? MAIN_SPACE);
}

/** Makes the history files of a new data folder. One is open at a time. */
export class HistoryFileMaker {
  readonly #fileOf: (space: SpaceId) => string;
  readonly #source: ReadableStore;
  #open:
    | { readonly space: SpaceId; readonly store: BlockStore; readonly records: FileRecords }
    | undefined;

  /** @param source the controller's store */
  constructor(fileOf: (space: SpaceId) => string, source: ReadableStore) {
    this.#fileOf = fileOf;
    this.#source = source;
  }

  async add(space: SpaceId, entries: readonly StoreEntry[]): Promise<void> {
    if (this.#open?.space !== space) {
      this.close();
      const file = this.#fileOf(space);
      mkdirSync(dirname(file), { recursive: true });
      const store = new BlockStore(new Database(file, NO_BUDGET));
      this.#open = { space, store, records: new FileRecords(store) };
      // First, because it says which blocks no longer count.
      this.#open.records.insert(await this.#droppedOf(space));
    }
    this.#open.records.insert(entries.map(recordOfEntry));
  }

  close(): void {
    this.#open?.store.database.close();
    this.#open = undefined;
  }

  async #droppedOf(space: SpaceId): Promise<readonly HistoryRecord[]> {
    const key = prefixOf(space) + keyOfRecord({ kind: 'dropped', id: 1 });
    const bytes = await this.#source.load(key);
    return bytes === undefined ? [] : [recordOfEntry({ key, bytes })];
  }
}
