/**
 * `cloud.delete`: a tombstone write on a register, a new epoch on everything else.
 */
import type { ConsistencyLevel } from '../base/consistency-level.ts';
import type { Failure } from '../base/failure.ts';
import type { Key } from '../base/ids.ts';
import { joinDependencies } from '../clock/dependencies.ts';
import { clockOf, joinClocks } from '../clock/vector-clock.ts';
import type { MergeStamp } from './apply-merge.ts';
import { isDeleted, newestTimestamp } from './capsule-view.ts';
import type { Capsule, MergedMetadata } from './capsule.ts';
import { partOf, withTombstonesOf } from './kinds.ts';
import { registerOf } from './register-capsule.ts';
import { holdsCausalWrites, registerWrite } from './write-register.ts';

export interface DeletionStamp extends Omit<MergeStamp, 'total'> {
  /**
   * The session's level, which decides whether a register's tombstone is a causal or an LWW write. Without
   * a level the tombstone is causal if it replaces causal writes or has dependencies.
   */
  readonly level?: ConsistencyLevel | undefined;
  /** The deleted key, which the tombstone must not depend on. */
  readonly key?: Key | undefined;
}

/**
 * The capsule that deletes a key when joined into it. It removes the contents of `held` and any merge into
 * an older epoch. A concurrent causal write to a register survives beside the tombstone.
 */
export const deletion = (held: Capsule | undefined, by: DeletionStamp): Capsule =>
  withTombstonesOf(held, deletionOf(held, by));

function deletionOf(held: Capsule | undefined, by: DeletionStamp): Capsule {
  if (held === undefined || held.kind === 'register') return tombstone(held, by);
  const metadata: MergedMetadata = {
    epoch: Math.max(newestTimestamp(held) + 1, by.timestamp),
    clock: joinClocks(held.clock, clockOf([[by.writer, by.counter]])),
    // The delete covers the removed version, so it must inherit that version's dependencies [CR7].
    dependencies: joinDependencies(held.dependencies, by.dependencies),
  };
  switch (held.kind) {
    case 'counter':
      return { kind: 'counter', ...metadata, shares: new Map() };
    case 'set':
      return { kind: 'set', ...metadata, elements: new Set() };
    case 'map':
      return { kind: 'map', ...metadata, fields: new Map() };
    case 'max':
      return { kind: 'max', ...metadata, max: undefined };
  }
}

function tombstone(held: Capsule | undefined, by: DeletionStamp): Capsule {
  const isCausal = by.dependencies.size > 0 || (held !== undefined && holdsCausalWrites(held));
  const write = registerWrite({
    level: by.level ?? (isCausal ? 'causal' : 'lww'),
    value: null,
    seen: held,
    causalContext: by.dependencies,
    key: by.key ?? '',
    writer: by.writer,
    counter: by.counter,
    timestamp: by.timestamp,
  });
  return registerOf(write);
}

/**
 * Refuses a merge that was made without seeing a delete. The join would silently discard the merge, even
 * though it commits after the delete. The scheduler then has the merge redone.
 * @param after the key's state after `incoming` is joined in
 */
export function lateMergeFailure(key: Key, incoming: Capsule, after: Capsule): Failure | undefined {
  if (incoming.kind === 'register' || isDeleted(incoming)) return undefined;
  const part = partOf(after, incoming.kind);
  if (part === undefined || part.kind === 'register' || part.epoch === incoming.epoch)
    return undefined;
  const detail = `The key ${JSON.stringify(key)} was deleted between a merge into it and the commit.`;
  return { type: 'key-deleted', key, detail };
}
