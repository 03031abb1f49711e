/**
 * Implements `cloud.merge`: converts an operand into the capsule to join into the key.
 */
import type { WriterId } from '../base/ids.ts';
import type { Dependencies } from '../clock/dependencies.ts';
import type { HybridTimestamp } from '../clock/hybrid-clock.ts';
import { clockOf, countOf } from '../clock/vector-clock.ts';
import { epochOf, isDeleted, versionOf } from './capsule-view.ts';
import type { Capsule, CounterShare, MapField, MergedMetadata, MergeOperand } from './capsule.ts';
import { addToShare, joinShares, NO_SHARE } from './counter-capsule.ts';
import type { LatticeMismatch } from './join-capsules.ts';
import { partOf, withTombstonesOf } from './kinds.ts';

/** The dot, timestamp and dependencies of one merge or delete. */
export interface MergeStamp {
  readonly writer: WriterId;
  readonly counter: number;
  readonly timestamp: HybridTimestamp;
  readonly dependencies: Dependencies;
  /**
   * For a counter, the writer's share before this merge, including unpublished writes. Defaults to the
   * share in `held`.
   */
  readonly total?: CounterShare | undefined;
}

/**
 * The capsule to join into the key, or a mismatch if the key has a value of another kind. The capsule
 * holds only this merge; the writer publishes it {@link afterEarlierMerges}.
 * @param held the known state of the key, whose epoch the merge adopts. Read the key first: a merge with
 * an outdated epoch is absorbed by the last delete.
 */
export function applyMerge(
  held: Capsule | undefined,
  operand: MergeOperand,
  by: MergeStamp,
): Capsule | LatticeMismatch {
  if (held !== undefined && held.kind !== operand.kind && !isDeleted(held)) {
    return { mismatch: { held: held.kind, offered: operand.kind } };
  }
  return withTombstonesOf(held, mergedInto(partOf(held, operand.kind), operand, by));
}

/**
 * Marks a merge as a delta based on the writer's previous merge, because a dot implies its writer's earlier
 * dots [LAT6]. A counter needs no base, since a share already includes the earlier merges.
 * @param held must contain all committed merges of the writer
 */
export function afterEarlierMerges(
  merged: Capsule,
  writer: WriterId,
  held: Capsule | undefined,
): Capsule {
  if (merged.kind === 'register' || merged.kind === 'counter') return merged;
  const count = countOf(versionOf(partOf(held, merged.kind)), writer);
  return count === 0 ? merged : { ...merged, base: clockOf([[writer, count]]) };
}

function mergedInto(held: Capsule | undefined, operand: MergeOperand, by: MergeStamp): Capsule {
  const metadata: MergedMetadata = {
    epoch: held === undefined || held.kind === 'register' ? 0 : held.epoch,
    clock: clockOf([[by.writer, by.counter]]),
    dependencies: by.dependencies,
  };
  switch (operand.kind) {
    case 'counter': {
      const before = by.total ?? shareOf(held, by.writer);
      const shares = new Map([[by.writer, addToShare(before, operand.add)]]);
      return { kind: 'counter', ...metadata, shares };
    }
    case 'set':
      return { kind: 'set', ...metadata, elements: new Set(operand.elements) };
    case 'map':
      return { kind: 'map', ...metadata, fields: fieldsOf(operand.fields, by) };
    case 'max':
      return { kind: 'max', ...metadata, max: operand.max };
  }
}

/**
 * A writer's share of a counter before its next merge. It is derived only from the session's own write and
 * the cached version. A share that was remembered anywhere else could bring back an addition that was rolled
 * back.
 */
export function shareBefore(
  writer: WriterId,
  own: Capsule | undefined,
  cached: Capsule | undefined,
): CounterShare {
  const [mine, theirs] = [partOf(own, 'counter'), partOf(cached, 'counter')];
  if (own === undefined) return shareOf(theirs, writer);
  const share = shareOf(mine, writer);
  return epochOf(mine) === epochOf(theirs) ? joinShares(share, shareOf(theirs, writer)) : share;
}

const shareOf = (held: Capsule | undefined, writer: WriterId): CounterShare =>
  (held?.kind === 'counter' ? held.shares.get(writer) : undefined) ?? NO_SHARE;

const fieldsOf = (
  fields: readonly (readonly [string, string])[],
  by: MergeStamp,
): ReadonlyMap<string, MapField> =>
  new Map(
    fields.map(([name, value]) => [name, { timestamp: by.timestamp, writer: by.writer, value }]),
  );
