/**
 * `stormglass backup FILE`. The file gets its name only when it is complete, checked and on the disk.
 */
import { createReadStream, existsSync, renameSync, rmSync, statSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { flushToDisk, sizeOf } from '@stormglass/node/files';
import type { Config } from '../config/config.ts';
import { BACKUP_BEGINNING, checkBackup } from '../data/backup-file.ts';
import { backupBytesOf } from './backup-sources.ts';
import { CommandFailed } from './command-failed.ts';
import { withProgress } from './progress-line.ts';

const OWNER_ONLY = 0o600;

/** An earlier backup may be replaced, so that a nightly job can use one name. */
async function checkTarget(file: string): Promise<void> {
  if (!existsSync(dirname(file)))
    throw new CommandFailed(`The folder ${dirname(file)} does not exist.`);
  if (!existsSync(file)) return;
  if (!statSync(file).isFile())
    throw new CommandFailed(`${file} is a folder or a device. Name a file for the backup.`);
  const beginning = await text(createReadStream(file, { end: BACKUP_BEGINNING.length - 1 }));
  if (!BACKUP_BEGINNING.startsWith(beginning))
    throw new CommandFailed(`${file} exists and is not a backup. Choose another name.`);
}

async function* writingTo(file: FileHandle, chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    await file.appendFile(chunk);
    yield chunk;
  }
}

const sizeText = (bytes: number): string =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;

export async function backUp(config: Config, file: string): Promise<void> {
  await checkTarget(file);
  const partial = `${file}.partial-${process.pid}`;
  // At the exit, which an interruption reaches too.
  process.once('exit', () => rmSync(partial, { force: true }));
  await using handle = await open(partial, 'w', OWNER_ONLY);
  console.log(`Backing up ${config.dataDir}`);
  const { omissions } = await withProgress('Copying', (onProgress) =>
    checkBackup(writingTo(handle, backupBytesOf(config)), onProgress),
  );
  await handle.sync();
  renameSync(partial, file);
  flushToDisk(dirname(file));
  for (const omission of omissions) console.error(omission);
  console.log(
    `The backup is in ${file} (${sizeText(sizeOf(file))}). Keep it private: it has the server's secrets.`,
  );
}
