import type { InvocationId, Key } from '@stormglass/core';
import { queryText } from '../api/query.ts';

const PREFIX = '/keys/';

/** The history state with which the list of keys opens ready for typing. */
export const SEARCHING = 'searching';

/** With `etag` the page opens at that version, with the reads of `run` marked. */
export const keyAddress = (key: Key, etag?: string, run?: InvocationId): string =>
  `${PREFIX}${encodeURIComponent(key)}${queryText({ version: etag, run })}`;

/** Takes the raw `location.pathname`: the router's path is partly decoded and confuses `%2F` with `%252F`. */
export function keyOfPath(path: string): Key {
  const text = path.slice(PREFIX.length);
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
