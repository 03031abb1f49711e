/**
 * The file of a data folder that has the key with which secrets are encrypted.
 */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { flushToDisk } from '@stormglass/node/files';

export const SECRETS_KEY_FILE = 'secrets.key';

/** `undefined` if the file is missing or empty. Throws if it is there and cannot be read. */
export function readSecretsKey(dataDir: string): string | undefined {
  try {
    return readFileSync(join(dataDir, SECRETS_KEY_FILE), 'utf8').trim() || undefined;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Durable when it returns, and never half written. */
export function writeSecretsKey(dataDir: string, key: string): void {
  const path = join(dataDir, SECRETS_KEY_FILE);
  writeFileSync(`${path}.new`, `${key}\n`, { mode: 0o600, flush: true });
  renameSync(`${path}.new`, path);
  flushToDisk(dataDir);
}
