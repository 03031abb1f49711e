/**
 * An experiment's data as capsules: the contents of storage and caches, and the writes from outside.
 */
import type { Experiment, LabEntry } from '@stormglass/contract/lab';
import {
  type Capsule,
  type CapsuleOrAbsent,
  type Key,
  type MergeOperand,
  newestTimestamp,
  wallMsOf,
  type WorkerId,
} from '@stormglass/core';
import { WALL_START_MS } from '@stormglass/simulator';
import { capsuleOf, operandOf } from './entry-capsule.ts';

/** Joins `capsule` or merges `operand` if there is one. Otherwise puts `value`, or deletes without one. */
export interface OutsideWrite {
  readonly key: Key;
  readonly value?: unknown;
  readonly operand?: MergeOperand | undefined;
  readonly capsule?: Capsule | undefined;
}

export interface InitialData {
  readonly stored: ReadonlyMap<Key, Capsule>;
  readonly cached: ReadonlyMap<WorkerId, ReadonlyMap<Key, CapsuleOrAbsent>>;
  readonly writes: readonly OutsideWrite[];
  readonly startMs: number;
}

/** Data without a version dates from the minute before. */
const START_MS_MIN = WALL_START_MS + 60_000;

/** Grows along the order of versions. */
const weightOf = ({ version = {} }: LabEntry): number =>
  Object.values(version).reduce((sum, count) => sum + count, 0);

export function initialDataOf({ data, caches, writes, startMs }: Experiment): InitialData {
  const older = Object.values(caches)
    .flat()
    .filter((entry) => typeof entry !== 'string')
    .toSorted((a, b) => weightOf(a) - weightOf(b));
  const exact = writes.filter(({ version }) => version !== undefined);
  const states = Map.groupBy([...older, ...data, ...exact], ({ key }) => key);
  const stored = new Map<Key, Capsule>();
  let newestMs = START_MS_MIN;
  for (const entry of data) {
    const capsule = capsuleOf(entry, states);
    if (capsule === undefined) continue;
    stored.set(entry.key, capsule);
    newestMs = Math.max(newestMs, wallMsOf(newestTimestamp(capsule)) + 1);
  }
  const copyOf = (entry: Key | LabEntry): [Key, CapsuleOrAbsent] =>
    typeof entry === 'string'
      ? [entry, stored.get(entry) ?? 'absent']
      : [entry.key, capsuleOf(entry, states) ?? 'absent'];
  return {
    stored,
    cached: new Map(
      Object.entries(caches).map(([worker, entries]) => [worker, new Map(entries.map(copyOf))]),
    ),
    writes: writes.map((entry) => ({
      key: entry.key,
      value: entry.value === undefined ? entry.siblings?.[0]?.value : entry.value,
      operand: operandOf(entry),
      capsule: entry.version && capsuleOf(entry, states),
    })),
    startMs: startMs ?? newestMs,
  };
}
