/**
 * Decides which values may have replicas, and which writes a replica may accept. While a key has replicas,
 * its kind does not change and it is not deleted, so no replica needs to know what the others have accepted.
 */
import {
  type Capsule,
  encodedBytes,
  epochOf,
  isDeleted,
  joinCopies,
  NO_DEPENDENCIES,
  nextExpiryMs,
  partOf,
  withDependencies,
} from '@stormglass/core';
import { REPLICATED_BYTES_MAX } from '../../limits.ts';
import { isApplied } from '../admission/write-admission.ts';

/** The reason why a value cannot have replicas, if there is one. */
export function whyOwnerOnly(value: Capsule): string | undefined {
  if (nextExpiryMs(value) < Infinity) return 'A value that expires stays with its owner.';
  return encodedBytes(value) > REPLICATED_BYTES_MAX
    ? `A value above ${REPLICATED_BYTES_MAX / 1024} KB stays with its owner.`
    : undefined;
}

/** The reason why the write needs the whole value of the key, if there is one. */
export function whyNotJoinable(held: Capsule | undefined, incoming: Capsule): string | undefined {
  const isNewDelete = (part: Capsule): boolean => !isApplied(partOf(held, part.kind), part);
  const isPlain =
    held?.kind === incoming.kind &&
    epochOf(held) === epochOf(incoming) &&
    !isDeleted(incoming) &&
    incoming.tombstones?.some(isNewDelete) !== true &&
    (incoming.kind !== 'register' || incoming.writes.every(({ value }) => value !== null));
  return isPlain
    ? (whyOwnerOnly(incoming) ?? whyOwnerOnly(joinCopies(held, incoming)))
    : 'A delete, or a write of another kind, needs the whole value.';
}

/**
 * The owner's value in the form that is sent to a replica. The dependencies of a counter, set, map or maximum
 * only accumulate, and no cache reads from a replica, so a replica need not store dependencies that the owner
 * already has.
 */
export const forReplica = (value: Capsule): Capsule =>
  value.kind === 'register' ? value : withDependencies(value, () => NO_DEPENDENCIES);
