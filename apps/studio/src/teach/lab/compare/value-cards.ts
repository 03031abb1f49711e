/** Traces the values of a key back to the writes that made them. Pure. */
import { coversVersion, type VersionVector } from '@stormglass/contract';
import type { Experiment, LabKey } from '@stormglass/contract/lab';
import { canonicalJson, LWW_WRITER } from '@stormglass/core';
import { nameOfCall } from '../play/actors.ts';
import { isRead } from '../play/cells.ts';
import type { Side } from './comparison.ts';

export interface ValueCard {
  readonly writer: string;
  /** The step of the write; 0 if no single write of the schedule made the value. */
  readonly step: number;
  readonly value: unknown;
  readonly version: VersionVector;
  /** Where a node made the write. */
  readonly worker?: string;
  readonly isReplaced?: boolean;
}

/** The writes of a key up to a step, by nodes and from outside. */
export function writesOf(
  experiment: Experiment,
  { steps, play }: Side,
  key: string,
  untilStep: number,
): ValueCard[] {
  const planned = experiment.writes.filter((write) => write.key === key);
  return steps.slice(0, untilStep).flatMap(({ move, accesses, records }, at) => {
    const step = at + 1;
    if (move.kind === 'write' && move.key === key) {
      const value = move.value === undefined ? planned.shift()?.value : move.value;
      const merge = records.find((record) => record.kind === 'storage.merged');
      return merge === undefined
        ? []
        : [{ writer: 'another run', step, value, version: merge.incoming }];
    }
    return accesses
      .filter((access) => access.key === key && !isRead(access))
      .map((access) => ({
        writer: nameOfCall(experiment, play, access.run, access.node),
        step,
        value: access.value,
        version: access.version,
        worker: access.worker,
      }));
  });
}

/** One card for each sibling, newest first. */
export function cardsOf(
  { siblings, version }: Pick<LabKey, 'siblings' | 'version'>,
  writes: readonly ValueCard[],
): ValueCard[] {
  const covered = writes.filter((write) => coversVersion(version, write.version));
  const writer = covered.length === 0 || siblings.length > 1 ? 'from the start' : 'merged';
  // The key's version is the join of its siblings' versions, and belongs to none of them.
  const own = siblings.length > 1 ? {} : version;
  return siblings.map((value) => {
    const text = canonicalJson(value);
    const at = covered.findLastIndex((write) => canonicalJson(write.value) === text);
    return (
      (at === -1 ? undefined : covered.splice(at, 1)[0]) ?? { writer, step: 0, value, version: own }
    );
  });
}

export const timestampOf = ({ version }: ValueCard): number => version[LWW_WRITER] ?? 0;

/** The writes that the other level keeps as siblings, and that lost to a later timestamp at this one. */
export function replacedCards(
  own: readonly ValueCard[],
  other: readonly ValueCard[],
  writes: readonly ValueCard[],
): ValueCard[] {
  const [winner] = own;
  if (winner === undefined || own.length > 1 || other.length < 2) return [];
  return other.flatMap(({ step }) => {
    const write = writes.findLast((candidate) => candidate.step === step);
    return write !== undefined && timestampOf(write) < timestampOf(winner)
      ? { ...write, isReplaced: true }
      : [];
  });
}
