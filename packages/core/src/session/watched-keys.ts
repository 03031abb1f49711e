/**
 * The keys that a run has passed to `cloud.watch` (docs/internals/protocol.md#watches).
 */
import type { Failure } from '../base/failure.ts';
import type { Key } from '../base/ids.ts';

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
