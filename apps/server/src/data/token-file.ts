/**
 * The token that `npm run class` makes for a server that has none, and keeps in the data folder.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CannotStart } from '../config/cannot-start.ts';
import { tokenFault } from '../config/setting-texts.ts';
import { sizeOf } from './files.ts';

export const TOKEN_FILE = 'token';
const TOKEN_BYTES = 16;

/** Throws {@link CannotStart} with the remedy. */
export function readOrMakeToken(dataDir: string): string {
  const path = join(dataDir, TOKEN_FILE);
  let token: string;
  try {
    mkdirSync(dataDir, { recursive: true });
    if (sizeOf(path) === 0)
      writeFileSync(path, `${randomBytes(TOKEN_BYTES).toString('hex')}\n`, {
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
