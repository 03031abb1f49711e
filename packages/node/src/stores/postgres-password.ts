/**
 * Finds the password for one host as libpq does: in the URL, in `PGPASSWORD`, or in a password file. The file is
 * read for each connection, so a password can be rotated under running machines.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { EngineRefused } from './engine-refused.ts';

/** Host, port, database and user. */
type Login = readonly [string, string, string, string];

const FIELD = String.raw`((?:[^:\\]|\\.)*)`;
const entryShape = new RegExp(`^${FIELD}:(\\d+|\\*):${FIELD}:${FIELD}:(.*)$`, 'u');

const unescaped = (field: string): string => field.replaceAll(/\\(?<escaped>.)/gu, '$<escaped>');

/** `localhost` also stands for the folder of a socket. */
const matches = (field: string, part: string): boolean =>
  field === '*' || field === part || (field === 'localhost' && part.startsWith('/'));

/**
 * A named file of one line that is no entry of libpq's holds the password alone, as stores of secrets write
 * it. In `~/.pgpass` such a line is a comment, or a mistyped entry with another server's password.
 */
function passwordIn(text: string, login: Login, isNamed: boolean): string | undefined {
  const lines = text
    .replace(/^\uFEFF/u, '')
    .split(/\r?\n/u)
    .filter(Boolean);
  const entries = lines.map((line) => entryShape.exec(line)?.slice(1));
  if (isNamed && entries.length === 1 && entries[0] === undefined) return lines[0];
  const password = entries.find(
    (entry) => entry && login.every((part, at) => matches(unescaped(entry[at] ?? ''), part)),
  )?.[login.length];
  return password && unescaped(password);
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    throw new EngineRefused(
      `The password file ${path} cannot be read. Correct passfile in ENGINE or PGPASSFILE, or let this user read the file.`,
    );
  }
}

export function passwordOf(
  login: Login,
  given: { readonly password: string; readonly passfile: string | undefined },
  environment: NodeJS.ProcessEnv,
): string | undefined {
  const password = given.password || environment['PGPASSWORD'];
  if (password) return password;
  const named = given.passfile || environment['PGPASSFILE'];
  if (named) return passwordIn(textOf(named), login, true);
  const usual = join(homedir(), '.pgpass');
  return existsSync(usual) ? passwordIn(textOf(usual), login, false) : undefined;
}
