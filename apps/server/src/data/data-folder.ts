/**
 * The open DATA_DIR: locked, private to its owner, checked at start-up and monitored afterwards.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Failure, must, type SpaceId, type StorageId } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import { identityOf, makePrivate, makeTreePrivate } from '@stormglass/node/files';
import {
  type Clock,
  describeStoreKey,
  ignoreRefusal,
  Journal,
  type SavedTime,
  type Store,
  type StoreGroup,
  StoreRefusal,
} from '@stormglass/runtime';
import type { Logger } from 'pino';
import { CannotStart } from '../config/cannot-start.ts';
import type { Conditions } from './conditions.ts';
import { DataLock, LOCK_FILE, PID_FILE } from './data-lock.ts';
import { BACKUP_FOLDER, DATA_ENTRIES, PACKAGES_FOLDER } from './folder-layout.ts';
import { LAST_BACKUP_FILE } from './last-backup.ts';
import {
  DAMAGE_REMEDY,
  describeDamage,
  type FolderSettings,
  openStores,
  replayJournalInto,
} from './open-stores.ts';
import { Purge, removeCopies } from './purge.ts';
import { finishRestore } from './restore.ts';
import { ADDRESS_FILE, writeAddress } from './server-address.ts';
import { Snapshot } from './snapshot.ts';
import { StoreFailed } from './store-failed.ts';
import { OWN_STORE, ownStoreOf, renewMarks, type OpenStore } from './store-marks.ts';
import { readSavedTime, savingWatermark, watermarkOfFolder } from './time-watermark.ts';
import type { Backlog } from '@stormglass/contract';

const ENTRIES = [...DATA_ENTRIES, LOCK_FILE, PID_FILE, ADDRESS_FILE, LAST_BACKUP_FILE];
const WATCH_INTERVAL_MS = 500;
/** The scrub pauses this long after its first step, to leave the CPU to start-up. */
const SCRUB_DELAY_MS = 2_000;
const SCRUB_INTERVAL_MS = 50;
const DAMAGED_NAMED_MAX = 5;

/** A folder that holds other things as well, such as somebody's home, keeps its own mode. */
function makeFolderPrivate(folder: string): void {
  for (const name of ENTRIES) makeTreePrivate(join(folder, name));
  if (
    readdirSync(folder).every((name) => [...ENTRIES, PACKAGES_FOLDER, 'lost+found'].includes(name))
  )
    makePrivate(folder);
}

const removeBackupCopies = (dataDir: string): void =>
  rmSync(join(dataDir, BACKUP_FOLDER), { recursive: true, force: true });

const closeAll = (opened: readonly OpenStore[]): Promise<unknown> =>
  Promise.all(opened.map(({ store }) => store.close()));

/** A start purges no more than this, which takes about a second. */
const START_PURGE_BYTES_MAX = 48 * 1024 * 1024;

/** Makes up for the purge of a stop that did not get so far, if little is left. */
async function openPurged(settings: FolderSettings, logger: Logger): Promise<readonly OpenStore[]> {
  const opened = await openStores(settings, logger);
  const purge = await Purge.load(ownStoreOf(opened));
  if (!purge.isRequested) return opened;
  if (purge.bytesLeft(settings.dataDir, opened) > START_PURGE_BYTES_MAX) {
    removeCopies(opened);
    logger.warn(
      'Deleted data is still in the files of DATA_DIR. The next stop purges it, if it has ' +
        'enough time.',
    );
    return opened;
  }
  await closeAll(opened);
  await purge.run(settings.dataDir, opened, logger);
  return openStores(settings, logger);
}

export class DataFolder {
  readonly path: string;
  /** Names this opening of the folder. */
  readonly instance = randomUUID();
  readonly #opened: readonly OpenStore[];
  readonly #identities: readonly (string | undefined)[];
  readonly #lock: DataLock;
  readonly #conditions: Conditions;
  readonly #logger: Logger;
  readonly #purge: Purge;
  /** Called when a stop begins to purge, which takes as long as the data is large. */
  onPurge: (() => void) | undefined;
  #journal: Journal | undefined;
  #scrubTimer: NodeJS.Timeout | undefined;
  #watchTimer: NodeJS.Timeout | undefined;
  /** No timestamp in the stores is later. */
  #savedTime: SavedTime = { watermarkMs: 0 };
  #missing: Failure | undefined;

  private constructor(
    path: string,
    opened: readonly OpenStore[],
    lock: DataLock,
    conditions: Conditions,
    { purge, logger }: { readonly purge: Purge; readonly logger: Logger },
  ) {
    this.path = path;
    this.#purge = purge;
    this.#logger = logger;
    this.#opened = opened;
    this.#identities = opened.map(({ file }) => identityOf(file));
    this.#lock = lock;
    this.#conditions = conditions;
  }

  /** Throws {@link CannotStart} with the remedy. */
  static async open(
    settings: FolderSettings,
    conditions: Conditions,
    logger: Logger,
  ): Promise<DataFolder> {
    const { dataDir } = settings;
    let lock: DataLock | undefined;
    try {
      mkdirSync(dataDir, { recursive: true });
      lock = new DataLock(dataDir);
      const replaced = finishRestore(dataDir);
      if (replaced !== undefined)
        logger.warn(
          'An interrupted restore has now been completed. The data that it replaced is in ' +
            `${replaced}.`,
        );
      removeBackupCopies(dataDir);
      const opened = await openPurged(settings, logger);
      makeFolderPrivate(dataDir);
      const purge = await Purge.load(ownStoreOf(opened));
      const folder = new DataFolder(dataDir, opened, lock, conditions, { purge, logger });
      folder.#savedTime = await readSavedTime(
        opened.map(({ store }) => store),
        await watermarkOfFolder(opened),
      );
      await renewMarks(opened);
      return folder;
    } catch (error) {
      lock?.release();
      if (!(error instanceof Error && 'code' in error)) throw error;
      throw new CannotStart(
        `The data in ${dataDir} cannot be opened (${error.message}). It has to be a folder whose files ` +
          'this user may write, on a disk with some room. Change that, or set DATA_DIR to another folder.',
      );
    }
  }

  get savedTime(): SavedTime {
    return this.#savedTime;
  }

  /** Call once. `group` saves to several of `nodes` atomically. */
  stores(clock: Clock): {
    readonly own: Store;
    readonly nodes: ReadonlyMap<StorageId, Store>;
    readonly group: StoreGroup;
  } {
    const storeOf = ({ store, name }: OpenStore): Store => {
      const save = savingWatermark(store, clock);
      return {
        ...store,
        reserve: (bytes, isBinding) => this.#missing ?? store.reserve(bytes, isBinding),
        // Storage nodes are stopped by `reserve` instead: they must finish the writes they have accepted.
        save: (entries, removed) =>
          name === OWN_STORE && this.#missing !== undefined
            ? Promise.reject(new StoreRefusal(this.#missing))
            : save(entries, removed),
      };
    };
    const [own, ...nodes] = this.#opened;
    const journal = new Journal({
      stores: new Map(nodes.map((node) => [node.name, storeOf(node)])),
      timers: nodeTimers,
      onStoreFailure: (storage, cause) => {
        throw new StoreFailed(storage, cause);
      },
    });
    this.#journal = journal;
    return {
      own: storeOf(must(own, 'the own store comes first')),
      nodes: journal.stores,
      group: journal,
    };
  }

  /** Tells `stormglass backup` where the server listens, until the folder is closed. */
  announce(url: string): void {
    writeAddress(this.path, { url, instance: this.instance });
  }

  /** Resolves when no store has a record that the journal has replaced, as far as the disk has room. */
  async catchUp(): Promise<void> {
    await this.#journal?.catchUp();
  }

  /** All stores as they are now. It has to be released. */
  snapshot(): Snapshot {
    return new Snapshot(this.path, this.#opened, this.#purge.leftovers());
  }

  /**
   * Has all that is deleted by then purged from the files at the next stop. After a crash, the start does it
   * for little data. Call it before deleting personal data. Never rejects.
   * @param deletedSpace a space that is durably marked as deleted, whose tombstones go too
   */
  readonly requestPurge = (deletedSpace?: SpaceId): Promise<void> =>
    this.#purge.request(deletedSpace);

  /** The requests for a purge, as pending work. */
  purges(nowMs: number): Backlog {
    const { timesMs } = this.#purge;
    const oldestMs = Math.max(0, ...timesMs.map((ms = nowMs) => nowMs - ms));
    return { count: timesMs.length, oldestMs };
  }

  /** Starts one incremental scrub of all records, and the periodic refresh of the conditions. */
  watch(): void {
    for (const { store } of this.#opened) store.scrub();
    const scrub = (): void => {
      if (this.#opened.some(({ store }) => store.scrub()))
        this.#scrubTimer = setTimeout(scrub, SCRUB_INTERVAL_MS);
    };
    this.#scrubTimer = setTimeout(scrub, SCRUB_DELAY_MS);
    this.#watchTimer = setInterval(() => this.refreshConditions(), WATCH_INTERVAL_MS);
    this.refreshConditions();
  }

  refreshConditions(): void {
    this.#missing = this.#findMissing();
    this.#conditions.set('data-missing', this.#missing?.detail);
    const shortages = this.#opened.map(({ store }) => store.shortage());
    this.#conditions.set('storage-full', shortages.find(Boolean)?.detail);
    const damaged = this.damaged();
    const count = damaged.length === 1 ? '1 record is' : `${damaged.length} records are`;
    const named = damaged.slice(0, DAMAGED_NAMED_MAX).map(describeStoreKey).join(', ');
    const more = damaged.length > DAMAGED_NAMED_MAX ? ' and more' : '';
    const detail = `${count} damaged: ${named}${more}. ${DAMAGE_REMEDY}`;
    this.#conditions.set('damaged-records', damaged.length === 0 ? undefined : detail);
  }

  /** Reserves the bytes in every store. Returns the failure if any store has no room. */
  reserve(bytes: number): Failure | undefined {
    return (
      this.#missing ?? this.#opened.map(({ store }) => store.reserve(bytes, true)).find(Boolean)
    );
  }

  /** The store keys of all records known to be damaged. */
  damaged(): readonly string[] {
    return this.#opened.flatMap((opened) => this.#damagedIn(opened));
  }

  readonly describeDamage = describeDamage;

  /** Removes the listed records if they are still damaged. */
  async drop(storeKeys: ReadonlySet<string>): Promise<void> {
    for (const opened of this.#opened) {
      const keys = this.#damagedIn(opened).filter((key) => storeKeys.has(key));
      if (keys.length > 0) await opened.store.remove(keys);
    }
  }

  async close(): Promise<void> {
    clearTimeout(this.#scrubTimer);
    clearInterval(this.#watchTimer);
    await this.#journal?.close();
    // The next start would do it too, but a purge must not copy the journal.
    await replayJournalInto(
      this.#opened,
      { dataDir: this.path, acceptsDataLoss: false },
      this.#logger,
    ).catch((error: unknown) => {
      if (!(error instanceof CannotStart)) throw error;
      this.#logger.warn(error.message);
    });
    await renewMarks(this.#opened).catch(ignoreRefusal);
    await closeAll(this.#opened);
    // Files that were removed or replaced meanwhile are not this server's.
    if (this.#purge.isRequested && this.#findMissing() === undefined) {
      removeBackupCopies(this.path);
      this.onPurge?.();
      await this.#purge.run(this.path, this.#opened, this.#logger);
    }
    this.#lock.release();
  }

  #damagedIn({ name, store }: OpenStore): readonly string[] {
    return store.damaged().filter((key) => this.#journal?.hasChange(name, key) !== true);
  }

  #findMissing(): Failure | undefined {
    const gone = this.#opened.find(
      ({ file }, index) => identityOf(file) !== this.#identities[index],
    );
    if (gone === undefined && this.#lock.keep()) return undefined;
    const detail =
      `${gone?.file ?? this.#lock.path} is missing: it was removed or replaced while the ` +
      'server ran. Writes are refused, as a restart would lose them. Move it back; or copy ' +
      'out what you need, restore DATA_DIR from a backup and restart.';
    return { type: 'unavailable', detail };
  }
}
