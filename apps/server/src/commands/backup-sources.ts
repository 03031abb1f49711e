/**
 * Where `stormglass backup` gets its bytes: from the server that runs on the folder, or else from the files.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { join, relative } from 'node:path';
import { text } from 'node:stream/consumers';
import { orUndefined } from '@stormglass/core';
import * as z from 'zod';
import type { Config } from '../config/config.ts';
import { canHoldFile } from '../data/backup-file.ts';
import { FolderInUse } from '../data/data-lock.ts';
import { folderOfStore, HISTORY_FOLDER } from '../data/folder-layout.ts';
import { noteBackup } from '../data/last-backup.ts';
import { hasLocalCluster, localClusterNotice } from '../data/local-cluster-folder.ts';
import { Purge } from '../data/purge.ts';
import { INSTANCE_HEADER, readAddress } from '../data/server-address.ts';
import { Snapshot } from '../data/snapshot.ts';
import { OWN_STORE, ownStoreOf } from '../data/store-marks.ts';
import { TOKEN_FILE } from '../data/token-file.ts';
import { CommandFailed } from './command-failed.ts';
import { openStoppedFolder } from './stopped-folder.ts';

const problem = z.object({ detail: z.string() });

function historyFilesOf(dataDir: string): ReadonlyMap<string, string> {
  const folder = join(dataDir, HISTORY_FOLDER);
  const entries = existsSync(folder)
    ? readdirSync(folder, { recursive: true, withFileTypes: true })
    : [];
  const files = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return new Map(
    files
      .map((file) => [relative(dataDir, file), file] as const)
      .filter(([path]) => canHoldFile(path)),
  );
}

function post(url: string, token: string | undefined): Promise<IncomingMessage> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  return new Promise((resolve, reject) => {
    request(url, { method: 'POST', headers }, resolve).on('error', reject).end();
  });
}

async function* fromServer({ dataDir, token }: Config, holder: string): AsyncGenerator<Buffer> {
  const address = readAddress(dataDir);
  if (address === undefined) {
    throw new CommandFailed(
      `${holder} uses ${dataDir} and does not accept backup requests: it is starting, or ` +
        'found the disk full at startup, or it is another backup, a restore or an earlier ' +
        'release. Try again in a moment, or stop it.',
    );
  }
  const { url, instance } = address;
  const elsewhere = 'If the server runs in a container, run this command there.';
  const kept = orUndefined(() => readFileSync(join(dataDir, TOKEN_FILE), 'utf8').trim());
  const answer = await post(`${url}/api/v1/backups`, token ?? kept).catch((error: unknown) => {
    throw new CommandFailed(
      `The server of ${dataDir} does not answer at ${url} (${String(error)}). ${elsewhere}`,
    );
  });
  if (answer.statusCode === 401) {
    throw new CommandFailed(
      `Only the owner may take a backup. Set STORMGLASS_TOKEN to the token of the server at ${url}.`,
    );
  }
  if (answer.statusCode !== 200) {
    const body = await text(answer);
    const detail = orUndefined(() => problem.parse(JSON.parse(body)).detail);
    throw new CommandFailed(
      `The server at ${url} refused: ${detail ?? `status ${answer.statusCode}.`}`,
    );
  }
  if (answer.headers[INSTANCE_HEADER] !== instance)
    throw new CommandFailed(`The server at ${url} does not use ${dataDir}. ${elsewhere}`);
  try {
    yield* answer;
  } catch {
    throw new CommandFailed(
      `The server at ${url} stopped sending: it has exited, or its log says why.`,
    );
  }
}

export async function* backupBytesOf(config: Config): AsyncGenerator<Buffer> {
  const { dataDir } = config;
  if (hasLocalCluster(dataDir) && !existsSync(folderOfStore(dataDir, OWN_STORE)))
    throw new CommandFailed(localClusterNotice(dataDir).join(' '));
  const remedy = "Name the server's data folder with --data-dir or DATA_DIR.";
  await using folder = await openStoppedFolder(dataDir, remedy).catch((error: unknown) => {
    if (!(error instanceof FolderInUse)) throw error;
    return { holder: error.holder, [Symbol.asyncDispose]: () => Promise.resolve() };
  });
  if ('holder' in folder) {
    yield* fromServer(config, folder.holder);
    return;
  }
  const purge = await Purge.load(ownStoreOf(folder.opened));
  const snapshot = new Snapshot(dataDir, folder.opened, purge.leftovers());
  yield* snapshot.encode({ files: historyFilesOf(dataDir), omissions: [] });
  noteBackup(dataDir);
}
