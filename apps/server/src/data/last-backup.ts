/**
 * The file that tells when the data folder was last backed up. No backup has it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '@stormglass/core';

export const LAST_BACKUP_FILE = 'last-backup';

/** A failure is ignored, since a full disk must not fail the backup. */
export function noteBackup(dataDir: string): void {
  const text = `${new Date().toISOString()}\n`;
  orUndefined(() => writeFileSync(join(dataDir, LAST_BACKUP_FILE), text, { mode: 0o600 }));
}

/** ISO 8601; `undefined` if there was none. */
export const lastBackupOf = (dataDir: string): string | undefined =>
  orUndefined(() =>
    new Date(readFileSync(join(dataDir, LAST_BACKUP_FILE), 'utf8').trim()).toISOString(),
  );
