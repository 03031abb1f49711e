/**
 * `stormglass cluster import DIR`: copies a stopped data folder into an empty engine.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type MachineId,
  machineOfWorker,
  MACHINES_MAX,
  must,
  numberOfMachine,
  orUndefined,
} from '@stormglass/core';
import { historyEntriesOf } from '@stormglass/history';
import { BlobFolder, recordsOfBlob, storedCodec } from '@stormglass/node';
import { sizeOf } from '@stormglass/node/files';
import {
  CONTROLLER,
  type Engine,
  type ReadableStore,
  repartitionRecords,
  scanPages,
  STORAGE_NODES_DEFAULT,
  storageIdsOf,
  type StoreEntry,
} from '@stormglass/runtime';
import { SECRETS_KEY_RECORD } from '../../adapters/cluster/cipher.ts';
import { lastStartIn, workerIncarnationsIn } from '../../adapters/cluster/incarnations.ts';
import { FolderInUse } from '../../data/data-lock.ts';
import { BLOBS_FOLDER, HISTORY_FOLDER, historyFilesIn } from '../../data/folder-layout.ts';
import { describeDamage } from '../../data/open-stores.ts';
import { type KeyTest, Purge } from '../../data/purge.ts';
import { readSecretsKey } from '../../data/secrets-key-file.ts';
import { type OpenStore, ownStoreOf, readMark } from '../../data/store-marks.ts';
import { watermarkEntry, watermarkOfFolder } from '../../data/time-watermark.ts';
import { TOKEN_FILE, TOKEN_KEY } from '../../data/token-file.ts';
import { CommandFailed } from '../command-failed.ts';
import { EngineFilling, refuseFilledEngine } from './engine-filling.ts';
import { type Report, shareCounter } from '../progress-line.ts';
import { openStoppedFolder, type StoppedFolder } from '../stopped-folder.ts';

export interface ImportOptions {
  readonly engine: Engine;
  readonly dataDir: string;
  /** Default {@link STORAGE_NODES_DEFAULT}. */
  readonly storageNodes: number | undefined;
  readonly report: Report;
}

interface Copying {
  readonly filling: EngineFilling;
  /** Counts the bytes that were read, and saves when enough have come together. */
  readonly onPage: (bytes: number) => Promise<void>;
}

const refuseDamage = (storeKey: string): never => {
  throw new CommandFailed(`${describeDamage(storeKey)} Then run the import again.`);
};

/** A store whose scans stop at a damaged record, and leave out what `isLeftOut` takes. */
function checked({ store }: OpenStore, isLeftOut: KeyTest): ReadableStore {
  const scan: ReadableStore['scan'] = async (range) => {
    const page = await store.scan({ ...range, onDamaged: refuseDamage });
    const kept = page.filter(({ key }) => !isLeftOut(key));
    // An empty page means the end.
    return kept.length > 0 || page.length === 0
      ? kept
      : scan({ ...range, after: page.at(-1)?.key });
  };
  return { load: store.load, scan };
}

/** The counts of a worker's writes continue from its incarnation, so that its machine has to know it. */
async function incarnationsByMachine(own: ReadableStore): Promise<Map<MachineId, StoreEntry[]>> {
  const found = [...(await workerIncarnationsIn(own))].filter(
    ([worker]) => numberOfMachine(machineOfWorker(worker)) <= MACHINES_MAX,
  );
  const groups = Map.groupBy(found, ([worker]) => machineOfWorker(worker));
  return new Map(Array.from(groups, ([id, all]) => [id, all.map(([, entry]) => entry)]));
}

async function copyHistories(dataDir: string, { filling, onPage }: Copying): Promise<void> {
  for (const [space, file] of historyFilesIn(dataDir)) {
    try {
      for (const entry of historyEntriesOf(space, file)) {
        filling.add(CONTROLLER, entry);
        await onPage(entry.bytes.length);
      }
    } catch (error) {
      if (error instanceof CommandFailed || !(error instanceof Error)) throw error;
      throw new CommandFailed(
        `${file} cannot be read (${error.message}). It is copied into TMPDIR first, which ` +
          'must have enough space. To import without past runs, move ' +
          `${join(dataDir, HISTORY_FOLDER)} away.`,
      );
    }
  }
}

async function copyBlobs(blobs: BlobFolder, { filling, onPage }: Copying): Promise<void> {
  for (const sha256 of await blobs.names()) {
    if ((await blobs.check(sha256)) !== 'sound') {
      console.error(
        `The file ${BLOBS_FOLDER}/${sha256} is damaged, and is left out. Deploy its function's folder again.`,
      );
      continue;
    }
    for await (const entry of recordsOfBlob(sha256, blobs.read(sha256))) {
      filling.add(CONTROLLER, entry);
      await onPage(entry.bytes.length);
    }
  }
}

/** Resolves with the number of records that no read could find. */
async function copyFolder(opened: readonly OpenStore[], options: ImportOptions): Promise<number> {
  const { engine, dataDir, storageNodes = STORAGE_NODES_DEFAULT, report } = options;
  const [first, ...rest] = opened;
  const ownStore = ownStoreOf(opened);
  const isLeftOver = (await Purge.load(ownStore)).leftovers();
  const nodes = new Map(rest.map((node) => [node.name, checked(node, isLeftOver)]));
  // The records of a folder as such: its mark, its watermark, its requests for a purge.
  const own = checked(must(first, 'the own store comes first'), (key) => key.startsWith('!'));
  const incarnations = await incarnationsByMachine(own);
  const generation = await lastStartIn(own, nodes.values());
  const machines = [...incarnations.keys()];
  const filling = await EngineFilling.begin(engine, { storageNodes, generation, machines });
  const blobs = new BlobFolder(join(dataDir, BLOBS_FOLDER));
  const sizes = [
    ...(await blobs.names()).map((name) => sizeOf(blobs.pathOf(name))),
    ...opened.map(({ store }) => store.bytes()),
    ...historyFilesIn(dataDir).values().map(sizeOf),
  ];
  return report.withProgress('Importing', async (onProgress) => {
    const count = shareCounter(sizes, onProgress);
    const onPage = (bytes: number): Promise<void> => {
      count(bytes);
      return filling.saveIfDue();
    };
    const to = storageIdsOf({ storageNodes });
    const { add } = filling;
    const strays = await repartitionRecords({ from: nodes, to, codecOf: storedCodec, add, onPage });
    if (strays > 0 && (await readMark(ownStore)) === 'none') throw unknownNodeCount(dataDir);
    for await (const { entries, bytes } of scanPages(own)) {
      for (const entry of entries) add(CONTROLLER, entry);
      await onPage(bytes);
    }
    for (const [machine, entries] of incarnations) for (const entry of entries) add(machine, entry);
    add(CONTROLLER, watermarkEntry(await watermarkOfFolder(opened)));
    const token = orUndefined(() => readFileSync(join(dataDir, TOKEN_FILE)));
    if (token !== undefined) add(CONTROLLER, { key: TOKEN_KEY, bytes: token });
    const secretsKey = readSecretsKey(dataDir);
    const { key, codec } = SECRETS_KEY_RECORD;
    if (secretsKey !== undefined) add(CONTROLLER, { key, bytes: codec.encode(secretsKey) });
    await copyHistories(dataDir, { filling, onPage });
    await copyBlobs(blobs, { filling, onPage });
    await filling.finish();
    return strays;
  });
}

const unknownNodeCount = (dataDir: string): CommandFailed =>
  new CommandFailed(
    `${dataDir} does not say how many storage nodes it has. Start the ` +
      'server on it once, without ENGINE and with its usual STORAGE_NODES. Then run the import again.',
  );

async function openSource(dataDir: string): Promise<StoppedFolder> {
  try {
    return await openStoppedFolder(dataDir, 'Name the folder that the server had as DATA_DIR.');
  } catch (error) {
    if (!(error instanceof FolderInUse)) throw error;
    throw new CommandFailed(
      `${error.holder} is running on ${dataDir}. Stop the server first. Nothing was changed.`,
    );
  }
}

export async function importFolder(options: ImportOptions): Promise<void> {
  const { engine, dataDir, storageNodes = STORAGE_NODES_DEFAULT, report } = options;
  await refuseFilledEngine(engine);
  await using source = await openSource(dataDir);
  report.say(`Importing ${dataDir} into ${storageNodes} storage nodes`);
  const strays = await copyFolder(source.opened, options);
  if (strays > 0) {
    report.say(
      `${strays} records are left out: the server could not find them either, since its STORAGE_NODES changed.`,
    );
  }
  report.say(
    `The database now has the data, and ${dataDir} is unchanged. Start the machines with ` +
      'this ENGINE and another DATA_DIR.',
  );
  if (sizeOf(join(dataDir, TOKEN_FILE)) > 0) {
    report.say(
      '"npm run class" finds its token in the database. Otherwise set STORMGLASS_TOKEN to ' +
        `the text of ${join(dataDir, TOKEN_FILE)}, so that sign-ins stay valid.`,
    );
  }
}
