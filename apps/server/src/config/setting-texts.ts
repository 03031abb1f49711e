/**
 * Settings as people write them. Env files and secret stores pass on what a shell would have taken away:
 * newlines, spaces, quotes and `~`.
 */
import { existsSync } from 'node:fs';
import { isIP, isIPv6 } from 'node:net';
import { homedir } from 'node:os';
import { resolve } from 'node:path';

export const TOKEN_LENGTH_MIN = 16;
const TOKEN_LENGTH_MAX = 1_024;

const QUOTED = /^(["'])([^"']*)\1$/u;

/** The text without the spaces, newlines and quotes around it. */
export const bare = (text: string): string => text.trim().replace(QUOTED, '$2').trim();

/** Why a trimmed token cannot be used, as a predicate that does not repeat it; `undefined` if it can. */
export function tokenFault(token: string): string | undefined {
  if (token.length < TOKEN_LENGTH_MIN) return `has fewer than ${TOKEN_LENGTH_MIN} characters`;
  if (token.length > TOKEN_LENGTH_MAX) return `has more than ${TOKEN_LENGTH_MAX} characters`;
  const at = token.search(/[^ -~]/u);
  if (at >= 0) {
    const what = /[\r\n]/u.test(token.charAt(at)) ? 'a line break' : 'not printable ASCII';
    return `cannot be sent in a header, because its character ${at + 1} is ${what}`;
  }
  // Some clients would send the quotes and others would not.
  return QUOTED.test(token)
    ? 'has quotes around it, which an env file may have passed on'
    : undefined;
}

/** The full path of a folder. tools/launch/package/command-line.mjs reads a path in the same way. */
export function folderOf(text: string): string {
  // If a folder has exactly this name, it has the data.
  if (existsSync(text)) return resolve(text);
  return resolve(bare(text).replace(/^~(?=\/|$)/u, () => homedir()));
}

export const entriesOf = (list: string): readonly string[] =>
  list
    .split(/[\s,;]+/u)
    .map(bare)
    .filter((entry) => entry !== '');

/** The name as a browser sends it, without scheme, port and path; `undefined` if the text has no name. */
export function hostOf(text: string): string | undefined {
  const authority = isIPv6(text) ? `[${text}]` : text.replace(/^[a-z]+:\/\//iu, '');
  const name = URL.parse(`http://${authority}`)?.hostname;
  return name !== undefined && /^(?:\w[\w.-]*|\[.+\])$/u.test(name) ? name : undefined;
}

/** The text if it is an IP address, alone or with the length of a prefix. */
export function networkOf(text: string): string | undefined {
  const [, address = '', bits = 0] = /^([^/%]+)(?:\/(\d+))?$/u.exec(text) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIPv6(address) ? 128 : 32) ? text : undefined;
}

export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';
