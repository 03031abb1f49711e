/**
 * The token that `npm run class` makes for a server that has none, and keeps in the data folder.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sizeOf } from '@stormglass/node/files';
import { CannotStart } from '../config/cannot-start.ts';
import { tokenFault } from '../config/setting-texts.ts';

export const TOKEN_FILE = 'token';
/** The record of the controller's store that has the file of an imported folder. */
export const TOKEN_KEY = 'token-file';
const TOKEN_BYTES = 16;

/**
 * Throws {@link CannotStart} with the remedy.
 * @param content of the file, if it has to be made; by default a new token
 */
export function readOrMakeToken(dataDir: string, content?: Uint8Array): string {
  const path = join(dataDir, TOKEN_FILE);
  let token: string;
  try {
    mkdirSync(dataDir, { recursive: true });
    if (sizeOf(path) === 0)
      writeFileSync(path, content ?? `${randomBytes(TOKEN_BYTES).toString('hex')}\n`, {
        mode: 0o600,
        flush: true,
      });
    token = readFileSync(path, 'utf8').trim();
  } catch (error) {
    throw new CannotStart(
      `The token cannot be kept in ${path} (${error instanceof Error ? error.message : String(error)}). ` +
        'Set DATA_DIR to a folder that this user may write.',
    );
  }
  const fault = tokenFault(token);
  if (fault === undefined) return token;
  throw new CannotStart(`The token in ${path} ${fault}. Delete the file to get a new one.`);
}
