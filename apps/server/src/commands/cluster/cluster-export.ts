/**
 * `stormglass cluster export DIR`: copies a stopped cluster into a new data folder. It changes nothing in the
 * engine, and fails if anything else does meanwhile.
 */
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { must } from '@stormglass/core';
import { HistoryFileMaker, spaceOfHistoryKey } from '@stormglass/history';
import {
  BlobFolder,
  blobsIn,
  bytesOfBlob,
  isBlobRecord,
  piecesOfBlob,
  storedCodec,
} from '@stormglass/node';
import {
  type ClusterState,
  CONTROLLER,
  type Engine,
  type ReadableStore,
  repartitionRecords,
  scanPages,
  type Store,
  STORAGE_VERSION,
  storageIdsOf,
  type StoreEntry,
  type StoreName,
} from '@stormglass/runtime';
import { SECRETS_KEY_RECORD } from '../../adapters/cluster/cipher.ts';
import { Eras } from '../../adapters/cluster/eras.ts';
import { lastStartEntry, workerIncarnationsIn } from '../../adapters/cluster/incarnations.ts';
import { STORAGE_NODES_DEFAULT } from '../../config/config.ts';
import { DataLock, LOCK_FILE, PID_FILE } from '../../data/data-lock.ts';
import { replaceData, UNPACKING, withNewStores } from '../../data/restore.ts';
import { writeSecretsKey } from '../../data/secrets-key-file.ts';
import { OWN_STORE, type OpenStore, ownStoreOf } from '../../data/store-marks.ts';
import { latestWatermark, watermarkEntry } from '../../data/time-watermark.ts';
import { TOKEN_FILE, TOKEN_KEY } from '../../data/token-file.ts';
import { BLOBS_FOLDER, historyFileIn } from '../../data/folder-layout.ts';
import { CommandFailed } from '../command-failed.ts';
import {
  isSamePosition,
  readableStore,
  readEngine,
  storesOf,
  untilAnswered,
} from './engine-access.ts';
import { type Report, shareCounter } from '../progress-line.ts';

export interface ExportOptions {
  readonly engine: Engine;
  readonly dataDir: string;
  readonly report: Report;
}

const WATCH_MS = 100;
/** The controller's records that a data folder has as files. */
const KEYS_OF_FILES = new Set([TOKEN_KEY, SECRETS_KEY_RECORD.key]);
/** The entries of an empty disk, and those that an interrupted export leaves. */
const NO_DATA = new Set(['lost+found', LOCK_FILE, PID_FILE, UNPACKING]);

function refuseUsedFolder(dataDir: string): void {
  if (!existsSync(dataDir)) return;
  if (statSync(dataDir).isDirectory() && readdirSync(dataDir).every((name) => NO_DATA.has(name)))
    return;
  throw new CommandFailed(`${dataDir} exists and is not an empty folder. Name a new one.`);
}

const running = (which: string): CommandFailed =>
  new CommandFailed(
    `The cluster is running: ${which}. Stop all its machines first. To save a running ` +
      'cluster, back up PostgreSQL (docs/operating/backups.md).',
  );

/** A machine that was killed stays a member, so each member has its lease in which to show life. */
async function stoppedState({ engine, report }: ExportOptions): Promise<ClusterState> {
  const { view, state } = await readEngine(engine);
  if (state === undefined)
    throw new CommandFailed('The database in ENGINE has no cluster. Check its name.');
  if (state.isImporting) {
    throw new CommandFailed(
      'An import into this database has not finished. Its data is still in the folder that ' +
        'was imported.',
    );
  }
  if (state.members.length === 0) return state;
  const leaseMs = Math.max(...state.members.map((member) => member.leaseMs));
  const ids = state.members.map(({ id }) => id).join(', ');
  report.say(`Waiting ${leaseMs / 1_000} s for a sign of life from ${ids}`);
  const beats = new Map(view.members.map(({ member, beat }) => [member, beat]));
  for (let waitedMs = 0; waitedMs < leaseMs; waitedMs += WATCH_MS) {
    await delay(WATCH_MS);
    // An engine that takes no writes would show every member as silent.
    await untilAnswered(() => engine.confirm(CONTROLLER));
    const { members, epoch } = await untilAnswered(() => engine.view());
    const alive = members.find(({ member, beat }) => beats.get(member) !== beat);
    if (alive !== undefined) throw running(`${alive.member.split('.')[0]} is alive`);
    if (epoch !== state.epoch) throw running('its members have changed');
  }
  return state;
}

interface Source {
  readonly state: ClusterState;
  readonly storeOf: (name: StoreName) => ReadableStore;
  /** Throws if the engine has changed since it was opened. */
  readonly checkUnchanged: () => Promise<void>;
}

async function openSource(options: ExportOptions): Promise<Source> {
  const { engine } = options;
  const state = await stoppedState(options);
  const confirm = (store: StoreName) => untilAnswered(() => engine.confirm(store));
  const positions = new Map<StoreName, Awaited<ReturnType<typeof confirm>>>();
  for (const store of storesOf(state)) positions.set(store, await confirm(store));
  const changed = (): CommandFailed => running('it has changed during the export');
  return {
    state,
    storeOf: (name) =>
      readableStore(engine, name, (found) => {
        if (!isSamePosition(found, positions.get(name))) throw changed();
      }),
    checkUnchanged: async () => {
      for (const [store, position] of positions)
        if (!isSamePosition(await confirm(store), position)) throw changed();
      if ((await readEngine(engine)).view.epoch !== state.epoch) throw changed();
    },
  };
}

async function copyNodes(
  { state, storeOf }: Source,
  nodes: readonly OpenStore[],
  count: (bytes: number) => void,
): Promise<void> {
  const unsaved = new Map(nodes.map(({ name }): [string, StoreEntry[]] => [name, []]));
  const save = async (): Promise<void> => {
    await Promise.all(
      nodes.map(({ name, store }) => store.save(unsaved.get(name)?.splice(0) ?? [])),
    );
  };
  await repartitionRecords({
    from: new Map(storageIdsOf(state).map((id) => [id, storeOf(id)])),
    to: [...unsaved.keys()],
    codecOf: storedCodec,
    add: (node, entry) => must(unsaved.get(node), 'the ring has these nodes').push(entry),
    onPage: (bytes) => {
      count(bytes);
      return save();
    },
  });
  await save();
}

async function copyController(
  controller: ReadableStore,
  { own, folder }: { readonly own: Store; readonly folder: string },
  count: (bytes: number) => void,
): Promise<void> {
  const histories = new HistoryFileMaker((space) => historyFileIn(folder, space), controller);
  try {
    for await (const { entries, bytes } of scanPages(controller)) {
      for (const [space, group] of Map.groupBy(entries, ({ key }) => spaceOfHistoryKey(key))) {
        if (space === undefined)
          await own.save(group.filter(({ key }) => !KEYS_OF_FILES.has(key) && !isBlobRecord(key)));
        else await histories.add(space, group);
      }
      count(bytes);
    }
  } finally {
    histories.close();
  }
  const token = await controller.load(TOKEN_KEY);
  if (token !== undefined) writeFileSync(join(folder, TOKEN_FILE), token, { mode: 0o600 });
  const key = await controller.load(SECRETS_KEY_RECORD.key);
  if (key !== undefined) writeSecretsKey(folder, SECRETS_KEY_RECORD.codec.decode(key));
}

async function copyBlobs(controller: ReadableStore, folder: BlobFolder): Promise<void> {
  for (const sha256 of await blobsIn(controller)) {
    if ((await bytesOfBlob(controller, sha256)) === undefined) continue;
    if (!(await folder.write(sha256, piecesOfBlob(controller, sha256))))
      console.error(
        `The file ${BLOBS_FOLDER}/${sha256} is damaged, and is left out. Deploy its function's folder again.`,
      );
  }
}

/** Lets the folder's first start continue from the cluster's numbers, its time and its last era. */
async function copyCounters(
  { state, storeOf }: Source,
  opened: readonly OpenStore[],
): Promise<void> {
  const own = ownStoreOf(opened);
  for (const machine of Object.keys(state.incarnations))
    await own.save([...(await workerIncarnationsIn(storeOf(machine))).values()]);
  const watermarkMs = await latestWatermark(storesOf(state).map(storeOf));
  await own.save([lastStartEntry(state.generation)]);
  // A store without a watermark would count with the time of its file, which no write of the cluster has.
  await Promise.all(opened.map(({ store }) => store.save([watermarkEntry(watermarkMs)])));
  await (await Eras.load(own, state.generation, watermarkMs)).endLast(watermarkMs);
}

async function fill(folder: string, source: Source, options: ExportOptions): Promise<void> {
  const { engine, report } = options;
  const sizes: number[] = [];
  for (const store of storesOf(source.state))
    sizes.push((await untilAnswered(() => engine.count(store, ''))).bytes);
  const names = [OWN_STORE, ...storageIdsOf({ storageNodes: STORAGE_NODES_DEFAULT })];
  await report.withProgress('Exporting', (onProgress) =>
    withNewStores(folder, async (open) => {
      const opened = names.map(open);
      const [own, count] = [ownStoreOf(opened), shareCounter(sizes, onProgress)];
      await copyNodes(source, opened.slice(1), count);
      await copyController(source.storeOf(CONTROLLER), { own, folder }, count);
      await copyBlobs(source.storeOf(CONTROLLER), new BlobFolder(join(folder, BLOBS_FOLDER)));
      await copyCounters(source, opened);
      await source.checkUnchanged();
      return STORAGE_VERSION;
    }),
  );
}

export async function exportFolder(options: ExportOptions): Promise<void> {
  const { dataDir, report } = options;
  refuseUsedFolder(dataDir);
  const source = await openSource(options);
  mkdirSync(dataDir, { recursive: true });
  const lock = new DataLock(dataDir);
  try {
    refuseUsedFolder(dataDir);
    report.say(`Exporting the cluster into ${dataDir}`);
    await replaceData(dataDir, (folder) => fill(folder, source, options));
  } finally {
    lock.release();
  }
  report.say(
    `${dataDir} has the cluster's data, and its secrets. Start one machine on it with DATA_DIR set ` +
      'to it, and without ENGINE and STORAGE_NODES.',
  );
}
