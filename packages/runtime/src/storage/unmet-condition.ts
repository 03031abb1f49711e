/**
 * Whether a conditional write fits the key at its owner, who alone knows what is not durable yet.
 */
import {
  type Capsule,
  covers,
  etagOfValue,
  type Failure,
  isDeleted,
  type Key,
  partOf,
  versionConflict,
} from '@stormglass/core';
import type { WriteCondition } from '../protocol/to-storage.ts';

/** No header can name it. */
const ETAG_IN_FLUX = '\n';

interface AtOwner {
  readonly held: Capsule | undefined;
  /** Another commit has been promised that it may write the key. */
  readonly isPromised: boolean;
}

function deletesUnseen(incoming: Capsule, { held, isPromised }: AtOwner): boolean {
  if (held === undefined || held.kind === 'register' || isDeleted(held)) return false;
  const part = partOf(incoming, held.kind);
  if (part === undefined || part.kind === 'register' || part.epoch <= held.epoch) return false;
  return isPromised || !covers(part.clock, held.clock);
}

export function unmetCondition(
  key: Key,
  incoming: Capsule,
  condition: WriteCondition,
  atOwner: AtOwner,
): Failure | undefined {
  const subject = `The key ${JSON.stringify(key)}`;
  if (condition.ifAllSeen === true) {
    const detail = `${subject} was merged into between its delete and the commit.`;
    return deletesUnseen(incoming, atOwner) ? { type: 'key-deleted', key, detail } : undefined;
  }
  const conflict = versionConflict(
    condition,
    atOwner.isPromised ? ETAG_IN_FLUX : etagOfValue(atOwner.held),
    subject,
  );
  return conflict && { ...conflict, key };
}
