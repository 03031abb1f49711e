/**
 * The keys that a run has passed to `cloud.watch` (docs/internals/protocol.md#watches).
 */
import type { Failure } from '../base/failure.ts';
import type { EncodedValue, Key } from '../base/ids.ts';
import { tagOfText } from '../lattice/etag.ts';
import type { Session, WatchGrounds } from './session.ts';

const WATCHED_KEYS_MAX = 100;

export const joinWatched = (a: readonly Key[] | undefined, b: readonly Key[]): readonly Key[] => [
  ...new Set([...(a ?? []), ...b]),
];

/** Returns a failure if a run watches too many distinct keys. */
export function watchFailure(keys: readonly Key[]): Failure | undefined {
  if (keys.length <= WATCHED_KEYS_MAX) return undefined;
  const detail = `cloud.watch: a run may watch ${WATCHED_KEYS_MAX} keys; got ${keys.length}.`;
  return { type: 'value-too-large', detail };
}

/** A watch follows each key that its run has read, and storage keeps an entry for each. */
const GROUNDS_MAX = 1_000;

export const groundTagOf = (value: EncodedValue | undefined): string =>
  value === undefined ? '' : tagOfText(value);

/** The tag of a key that a run has listed but not read, and of which it knows only that it exists. */
export const LISTED_TAG = '*';

/** The first read of a key counts. One key beyond the limit is kept, so that the commit can refuse. */
export function joinGrounds(
  grounds: WatchGrounds | undefined,
  more: Iterable<readonly [Key, string | null]>,
): WatchGrounds {
  let joined: Map<Key, string | null> | undefined;
  for (const [key, tag] of more) {
    const known = joined ?? grounds;
    const isNew = known?.has(key) !== true && (known?.size ?? 0) <= GROUNDS_MAX;
    const had = known?.get(key);
    if (isNew || (tag === null && typeof had === 'string') || (had === LISTED_TAG && tag !== had))
      (joined ??= new Map(grounds)).set(key, tag);
  }
  return joined ?? grounds ?? new Map();
}

/** The session's grounds, in which the keys that it has written are marked. */
export const groundsOf = ({ grounds, writes }: Session): WatchGrounds | undefined =>
  grounds &&
  joinGrounds(
    grounds,
    writes.keys().flatMap((key) => (grounds.has(key) ? [[key, null] as const] : [])),
  );

export function groundsFailure({ grounds }: Session): Failure | undefined {
  if ((grounds?.size ?? 0) <= GROUNDS_MAX) return undefined;
  const detail =
    `cloud.watch: a run that watches may read or list ${GROUNDS_MAX} keys, since its watch ends when one ` +
    'of them changes. Send large data from another endpoint.';
  return { type: 'value-too-large', detail };
}
