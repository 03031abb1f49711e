/**
 * The file in which a running server tells `stormglass backup` where it listens.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '@stormglass/core';
import * as z from 'zod';

export const ADDRESS_FILE = 'server.json';
/** Names the server that answers with a backup. Seen from another container, its address may be another's. */
export const INSTANCE_HEADER = 'stormglass-instance';

const serverAddress = z.object({ url: z.url(), instance: z.string() });
export type ServerAddress = z.infer<typeof serverAddress>;

/** Longer than any address, whose host has at most 253 characters. */
const FILE_LENGTH = 511;

/**
 * Writes in place, so that the file keeps its block: a server that starts on a full disk can be backed up.
 * A failure is ignored, since it must not keep the server from starting.
 */
function overwrite(dataDir: string, content: object, flag: 'r+' | 'w'): void {
  const text = `${JSON.stringify(content).padEnd(FILE_LENGTH)}\n`;
  orUndefined(() => writeFileSync(join(dataDir, ADDRESS_FILE), text, { flag }));
}

export function writeAddress(dataDir: string, address: ServerAddress): void {
  overwrite(dataDir, address, existsSync(join(dataDir, ADDRESS_FILE)) ? 'r+' : 'w');
}

export function clearAddress(dataDir: string): void {
  overwrite(dataDir, {}, 'r+');
}

export const readAddress = (dataDir: string): ServerAddress | undefined =>
  orUndefined(() =>
    serverAddress.parse(JSON.parse(readFileSync(join(dataDir, ADDRESS_FILE), 'utf8'))),
  );
