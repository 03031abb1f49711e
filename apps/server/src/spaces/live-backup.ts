/**
 * The backup of a running server: its stores and the history of every space, all as of one moment.
 *
 * The history must not be later than the stores. A start takes an accepted invocation that the history knows
 * for ended, and its writes would be missing.
 */
import { existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { Readable } from 'node:stream';
import { ignoreRefusal } from '@stormglass/runtime';
import type { Eras } from '../adapters/cluster/eras.ts';
import type { DataFolder } from '../data/data-folder.ts';
import { BACKUP_FOLDER } from '../data/folder-layout.ts';
import { noteBackup } from '../data/last-backup.ts';
import type { HistoryFiles, Snapshot } from '../data/snapshot.ts';
import type { ServerSpaces } from './server-spaces.ts';
import type { Space } from './space.ts';

/** The path of each of a history's files, and that of its copy. */
type Copies = readonly (readonly [path: string, copy: string])[];

const reasonOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** A history that cannot be copied is left out: on a full disk, a backup of the rest matters most. */
class HistoryCopier {
  readonly #dataDir: string;
  /** A copy, or why there is none. */
  readonly #outcomes = new Map<Space, Copies | string>();
  #folder: string | undefined;
  #whyNoFolder = '';

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
  }

  /** Copies the files of the histories that nothing has opened, and waits for those that are opening. */
  async prepare(spaces: readonly Space[]): Promise<void> {
    const parent = join(this.#dataDir, BACKUP_FOLDER);
    try {
      await mkdir(parent, { recursive: true });
      this.#folder = await mkdtemp(join(parent, 'history-'));
    } catch (error) {
      this.#whyNoFolder = reasonOf(error);
    }
    for (const space of spaces) {
      const path = space.historyPath;
      if (path === undefined || !existsSync(path)) continue;
      if (space.openedServices === undefined)
        this.#outcomes.set(space, await this.#copyClosed(space, path).catch(reasonOf));
      if (space.openedServices === undefined) continue;
      this.#outcomes.set(space, 'it cannot be opened');
      await space.use(() => undefined).catch(ignoreRefusal);
    }
  }

  /** Copies the open histories as they are in this turn of the event loop. */
  async finish(spaces: readonly Space[]): Promise<HistoryFiles> {
    await Promise.all(
      spaces.map(async (space) => {
        const outcome = await this.#copyOpen(space).catch(reasonOf);
        if (outcome !== undefined) this.#outcomes.set(space, outcome);
      }),
    );
    const files = new Map<string, string>();
    const omissions: string[] = [];
    for (const space of spaces) {
      const outcome = this.#outcomes.get(space) ?? [];
      if (typeof outcome === 'string')
        omissions.push(`The past runs of the space ${space.record.name} are left out: ${outcome}`);
      else for (const [path, copy] of outcome) files.set(relative(this.#dataDir, path), copy);
    }
    return { files, omissions };
  }

  /** A copy that cannot be removed now goes at the next start. */
  async removeCopies(): Promise<void> {
    if (this.#folder !== undefined)
      await rm(this.#folder, { recursive: true, force: true }).catch(() => undefined);
  }

  #copyPathOf({ record }: Space, name: string): string {
    if (this.#folder === undefined) throw new Error(this.#whyNoFolder);
    return join(this.#folder, `${record.id}-${name}`);
  }

  /** After a crash, the write-ahead log beside the database has its last runs. */
  async #copyClosed(space: Space, path: string): Promise<Copies> {
    const copies = (await readdir(dirname(path)))
      .filter((name) => name.startsWith(basename(path)))
      .map((name) => [join(dirname(path), name), this.#copyPathOf(space, name)] as const);
    for (const [file, copy] of copies) await copyFile(file, copy);
    return copies;
  }

  async #copyOpen(space: Space): Promise<Copies | undefined> {
    const [path, history] = [space.historyPath, space.openedServices?.history];
    if (path === undefined || history?.isRecording !== true) return undefined;
    const copy = this.#copyPathOf(space, 'open');
    await history.copyTo(copy);
    return [[path, copy]];
  }
}

/** The bytes of the backup. The stream has to be read to its end, or destroyed. */
export async function takeLiveBackup(
  folder: DataFolder,
  eras: Eras,
  spaces: ServerSpaces,
): Promise<Readable> {
  const copier = new HistoryCopier(folder.path);
  const { blobs } = spaces.main.services.cluster;
  const releaseBlobs = blobs?.hold();
  let snapshot: Snapshot | undefined;
  const release = (): void => {
    releaseBlobs?.();
    snapshot?.release();
    void copier.removeCopies();
  };
  try {
    await copier.prepare(spaces.all());
    // Otherwise a store could still have a value that was forgotten a moment ago.
    await folder.catchUp();
    snapshot = folder.snapshot();
    const [history] = await Promise.all([
      copier.finish(spaces.all()),
      // The backup lacks this era, so after its restore the session tokens from now on are refused.
      eras.begin(Date.now()).catch(ignoreRefusal),
    ]);
    return Readable.from(snapshot.encode(history, blobs?.isSound), { objectMode: false })
      .once('end', () => noteBackup(folder.path))
      .once('close', release);
  } catch (error) {
    release();
    throw error;
  }
}
