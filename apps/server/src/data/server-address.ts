/**
 * The file in which a running server tells `stormglass backup` where it listens.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { orUndefined } from './files.ts';

export const ADDRESS_FILE = 'server.json';
/** Names the server that answers with a backup. Seen from another container, its address may be another's. */
export const INSTANCE_HEADER = 'stormglass-instance';

const serverAddress = z.object({ url: z.url(), instance: z.string() });
export type ServerAddress = z.infer<typeof serverAddress>;

/** A full disk must not keep the server from starting, so a failure is ignored. */
export function writeAddress(dataDir: string, address: ServerAddress): void {
  orUndefined(() => writeFileSync(join(dataDir, ADDRESS_FILE), `${JSON.stringify(address)}\n`));
}

export const readAddress = (dataDir: string): ServerAddress | undefined =>
  orUndefined(() =>
    serverAddress.parse(JSON.parse(readFileSync(join(dataDir, ADDRESS_FILE), 'utf8'))),
  );
