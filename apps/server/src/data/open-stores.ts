/**
 * Opens the stores of a data folder. Refuses if a store is missing, damaged or from another folder, because
 * the server would then report that store's keys as absent. Refuses a newer format too.
 */
import { accessSync, constants, existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { orUndefined, type StorageId } from '@stormglass/core';
import { dataFileOf, faultOfLmdbFile, openLmdbStore, storedCodec } from '@stormglass/node';
import { sizeOf } from '@stormglass/node/files';
import {
  describeStoreKey,
  outdatedChanges,
  recordCheckOf,
  replayJournal,
  STORAGE_VERSION,
  STORAGE_VERSION_UNMARKED,
  StoreRefusal,
} from '@stormglass/runtime';
import type { Logger } from 'pino';
import { CannotStart } from '../config/cannot-start.ts';
import type { Config } from '../config/config.ts';
import { folderOfStore, NODES_FOLDER } from './folder-layout.ts';
import { belongsTo, readNewestFormat, OWN_STORE, readMark, type OpenStore } from './store-marks.ts';

export type FolderSettings = Pick<
  Config,
  'dataDir' | 'storageNodes' | 'acceptsDataLoss' | 'checksData'
>;

export const DAMAGE_REMEDY =
  'PUT or DELETE what is named, drop all damaged records with DELETE /api/v1/cluster/damaged-records, ' +
  'or restore DATA_DIR from a backup.';

export const describeDamage = (storeKey: string): string =>
  `The record of ${describeStoreKey(storeKey)} is damaged on the disk. ${DAMAGE_REMEDY}`;

const anyValue = storedCodec((value) => value);
const checkNodeRecord = recordCheckOf(storedCodec);

function checkOwnRecord(key: string, bytes: Uint8Array): void {
  if (/^(?:version\/|accepted\/|rename$|!mark$)/u.test(key)) anyValue.decode(bytes);
}

const folderOf = ({ dataDir }: FolderSettings, name: string): string =>
  folderOfStore(dataDir, name);

function open(settings: FolderSettings, name: string): OpenStore {
  const path = folderOf(settings, name);
  const check = name === OWN_STORE ? checkOwnRecord : checkNodeRecord;
  return { name, file: dataFileOf(path), store: openLmdbStore({ path, check, describeDamage }) };
}

/** Creates the store under a temporary name: a half-created store would look as if it had lost its file. */
async function create(settings: FolderSettings, name: string): Promise<OpenStore> {
  const folder = folderOf(settings, name);
  const path = `${folder}.new`;
  rmSync(path, { recursive: true, force: true });
  await openLmdbStore({ path }).close();
  renameSync(path, folder);
  return open(settings, name);
}

function faultOf(folder: string, isThorough: boolean): string | undefined {
  const files = readdirSync(folder).map((name) => join(folder, name));
  for (const file of files) accessSync(file, constants.R_OK | constants.W_OK);
  const file = dataFileOf(folder);
  return files.includes(file) ? faultOfLmdbFile(file, isThorough) : 'is missing';
}

function countNodeFolders(dataDir: string): number {
  const folders = orUndefined(() => readdirSync(join(dataDir, NODES_FOLDER))) ?? [];
  return folders.filter((name) => /^s\d+$/u.test(name)).length;
}

/** Not even ACCEPT_DATA_LOSS opens such a folder, since nobody can say what would be lost. */
async function refuseNewerFormat(
  dataDir: string,
  found: readonly Pick<OpenStore, 'store'>[],
): Promise<void> {
  const format = await readNewestFormat(found);
  if (format <= STORAGE_VERSION) return;
  throw new CannotStart(
    `A newer release has written to ${dataDir}: its data has format ${format}, and this release reads up ` +
      `to ${STORAGE_VERSION}. Nothing was changed. Run the newer release, or restore a backup that was ` +
      'taken before the upgrade.',
  );
}

/** The number of storage nodes with which a folder was written. None of its stores may be open. */
export async function storedNodeCount(dataDir: string): Promise<number> {
  const path = folderOfStore(dataDir, OWN_STORE);
  if (faultOf(path, false) !== undefined) return countNodeFolders(dataDir);
  const store = openLmdbStore({ path });
  try {
    await refuseNewerFormat(dataDir, [{ store }]);
    const mark = await readMark(store);
    return typeof mark === 'string' ? countNodeFolders(dataDir) : mark.storageNodes;
  } finally {
    await store.close();
  }
}

/** Key ownership depends on the number of nodes, so with another number many keys would appear absent. */
async function checkNodeCount(
  { dataDir, storageNodes, acceptsDataLoss }: FolderSettings,
  found: readonly OpenStore[],
  logger: Logger,
): Promise<void> {
  const marks = await Promise.all(found.map(({ store }) => readMark(store)));
  const marked = marks.find((mark) => typeof mark !== 'string')?.storageNodes;
  const written = marked ?? countNodeFolders(dataDir);
  if (written === storageNodes || written === 0) return;
  const what =
    `${dataDir} was written with STORAGE_NODES=${written}; with ${storageNodes} nodes, keys ` +
    'may be missed.';
  // Without marks the count is a guess, because such a folder may have unused stores.
  if (marked === undefined || acceptsDataLoss) logger.warn(what);
  else {
    throw new CannotStart(
      `${what} Set STORAGE_NODES=${written}, or start once with ACCEPT_DATA_LOSS=yes.`,
    );
  }
}

/** Reports a file that has shrunk. Its records are intact, but the cause may have damaged other files. */
async function shrinkageOf({ file, store }: OpenStore): Promise<readonly string[]> {
  const mark = await readMark(store);
  if (typeof mark === 'string' || sizeOf(file) >= mark.fileBytes) return [];
  return [
    `${file} is truncated, after its last record: it has ${sizeOf(file)} of ${mark.fileBytes} bytes`,
  ];
}

async function foreignStoreFaults([own, ...nodes]: readonly OpenStore[]): Promise<
  readonly string[]
> {
  if (own?.name !== OWN_STORE) return [];
  const mark = await readMark(own.store);
  if (typeof mark !== 'string' && mark.name !== OWN_STORE)
    return [`${own.file} is the file of ${mark.name}`];
  const faults: string[] = [];
  for (const { name, file, store } of nodes) {
    if (belongsTo(mark, name, await readMark(store))) continue;
    faults.push(`${file} does not match ${own.file}: one of them is from another place or time`);
  }
  return faults;
}

const OUTDATED_NAMED_MAX = 20;

/** The changes of the journal that would undo what a release without a journal has written. */
const outdatedIn =
  (dataDir: string, logger: Logger): Parameters<typeof replayJournal>[2] =>
  async (backlogs) => {
    const outdated = await outdatedChanges(backlogs, storedCodec);
    const keys = [...outdated.values().flatMap((ofStore) => ofStore.values())];
    if (keys.length === 0) return outdated;
    const named = keys.slice(0, OUTDATED_NAMED_MAX).map(describeStoreKey).join(', ');
    logger.warn(
      `After a crash, a release without a journal ran on ${dataDir} without its last commits. They are ` +
        'completed now, except where that could undo a later write: ' +
        `${named}${keys.length > OUTDATED_NAMED_MAX ? ` and ${keys.length - OUTDATED_NAMED_MAX} more.` : '.'}`,
    );
    return outdated;
  };

/** Gives the storage nodes' stores what only their journal has. Throws {@link CannotStart}. */
export async function replayJournalInto(
  [, ...nodes]: readonly OpenStore[],
  { dataDir, acceptsDataLoss }: Pick<FolderSettings, 'dataDir' | 'acceptsDataLoss'>,
  logger: Logger,
): Promise<void> {
  const onDamaged = (name: StorageId): void => {
    const file = dataFileOf(folderOfStore(dataDir, name));
    const fault = `${file} has a damaged record of the last commits`;
    if (!acceptsDataLoss) throw refusalOf([fault], dataDir);
    logger.warn(`${fault}. The server continues, as ACCEPT_DATA_LOSS is set.`);
  };
  try {
    const stores = new Map(nodes.map(({ name, store }) => [name, store]));
    const isOpenToOlder = (await readNewestFormat(nodes)) === STORAGE_VERSION_UNMARKED;
    await replayJournal(stores, onDamaged, isOpenToOlder ? outdatedIn(dataDir, logger) : undefined);
  } catch (error) {
    if (!(error instanceof StoreRefusal)) throw error;
    throw new CannotStart(
      `The last commits in ${dataDir} cannot be completed, because its disk is full. Nothing is lost: ` +
        'free some megabytes, and start again.',
    );
  }
}

const refusalOf = (faults: readonly string[], dataDir: string): CannotStart =>
  new CannotStart(
    `${faults.join('; ')}. Restore all of ${dataDir} from a backup, or start once with ` +
      'ACCEPT_DATA_LOSS=yes to continue with what is left.',
  );

/** The server's own store comes first. Throws {@link CannotStart}. */
export async function openStores(
  settings: FolderSettings,
  logger: Logger,
): Promise<readonly OpenStore[]> {
  const ids = Array.from(
    { length: settings.storageNodes },
    (_, index): StorageId => `s${index + 1}`,
  );
  const names = [OWN_STORE, ...ids];
  const [found, faults, broken]: [OpenStore[], string[], string[]] = [[], [], []];
  const absent = names
    .map((name) => folderOf(settings, name))
    .filter((folder) => !existsSync(folder));
  try {
    for (const name of names) {
      const folder = folderOf(settings, name);
      if (absent.includes(folder)) continue;
      const fault = faultOf(folder, settings.checksData);
      if (fault === undefined) found.push(open(settings, name));
      else {
        faults.push(`${dataFileOf(folder)} ${fault}`);
        broken.push(folder);
      }
    }
    await refuseNewerFormat(settings.dataDir, found);
    await checkNodeCount(settings, found, logger);
    if (found.some(({ store }) => store.bytes() > 0)) {
      faults.push(...absent.map((folder) => `${dataFileOf(folder)} is missing`));
    }
    faults.push(
      ...(await foreignStoreFaults(found)),
      ...(await Promise.all(found.map(shrinkageOf))).flat(),
    );
    if (faults.length > 0 && !settings.acceptsDataLoss) throw refusalOf(faults, settings.dataDir);
  } catch (error) {
    await Promise.all(found.map(({ store }) => store.close()));
    throw error;
  }
  for (const fault of faults)
    logger.warn(`${fault}. The server continues, as ACCEPT_DATA_LOSS is set.`);
  for (const folder of broken) renameSync(folder, `${folder}.damaged-${Date.now()}`);
  const stores: OpenStore[] = [];
  for (const name of names)
    stores.push(found.find((one) => one.name === name) ?? (await create(settings, name)));
  await replayJournalInto(stores, settings, logger).catch(async (error: unknown) => {
    await Promise.all(stores.map(({ store }) => store.close()));
    throw error;
  });
  return stores;
}
