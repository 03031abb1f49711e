/**
 * A delete must not take away a merge that comes after it. The join would absorb one that was made without
 * knowing of the delete, so it is refused, and the scheduler has it made again.
 */
import type { Failure } from '../failure.ts';
import type { Key } from '../ids.ts';
import { isDeleted } from './capsule-view.ts';
import type { Capsule } from './capsule.ts';
import { partOf } from './kinds.ts';

/** @param after the key with `incoming` joined in */
export function lateMergeFailure(key: Key, incoming: Capsule, after: Capsule): Failure | undefined {
  if (incoming.kind === 'register' || isDeleted(incoming)) return undefined;
  const part = partOf(after, incoming.kind);
  if (part === undefined || part.kind === 'register' || part.epoch === incoming.epoch)
    return undefined;
  const detail = `The key ${JSON.stringify(key)} was deleted between a merge into it and the commit.`;
  return { type: 'key-deleted', key, detail };
}
