/**
 * The sender's side of the second round of a validated commit. The sender is a commit coordinator, or the
 * scheduler if the run writes nothing.
 */
import {
  type Dependencies,
  type Failure,
  type Key,
  nodeOfRange,
  type StorageId,
  type VectorClock,
} from '@stormglass/core';
import { KEYS_PER_TURN_MAX } from '../limits.ts';
import type { Ownership } from '../ports/ownership.ts';

/** The node that validates and locks a read. `name` is either a key or one node's part of a range. */
export const ownerOfRead = (ring: Ownership, name: Key): StorageId =>
  nodeOfRange(name) ?? ring.ownerOf('user', name);

/** Sends `storage.validate` until it is answered. `then` may run before this returns. */
type Ask = (owner: StorageId, reads: Dependencies, then: (failure?: Failure) => void) => void;

/**
 * Validates the reads at all their owners concurrently. Once all have replied, `done` receives the first
 * refusal, if any.
 */
export function validateReads(
  reads: Dependencies | undefined,
  { ownerOf, ask }: { readonly ownerOf: (key: Key) => StorageId; readonly ask: Ask },
  done: (failure: Failure | undefined) => void,
): void {
  let left = 1;
  let first: Failure | undefined;
  const onAnswer = (failure?: Failure): void => {
    first ??= failure;
    left -= 1;
    if (left === 0) done(first);
  };
  const byOwner = new Map<StorageId, Map<Key, VectorClock>>();
  const send = (owner: StorageId, part: Dependencies): void => {
    left += 1;
    byOwner.delete(owner);
    ask(owner, part, onAnswer);
  };
  for (const [key, version] of reads ?? []) {
    const owner = ownerOf(key);
    let part = byOwner.get(owner);
    if (part === undefined) byOwner.set(owner, (part = new Map()));
    part.set(key, version);
    if (part.size === KEYS_PER_TURN_MAX) send(owner, part);
  }
  for (const [owner, part] of byOwner) send(owner, part);
  onAnswer();
}
