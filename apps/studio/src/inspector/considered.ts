/**
 * The candidates of a read as rows of the Why tab. Pure.
 */
import {
  describeCandidate,
  isTaken,
  type ReadCandidate,
  type ReadRecord,
  type VersionVector,
} from '@stormglass/contract';
import type { MarkKind } from '../run/marks/mark-shapes.ts';

export interface Considered {
  readonly where: string;
  readonly mark: MarkKind;
  readonly isTaken: boolean;
  readonly words: string;
  /** `undefined` if the place had no version, or exactly the one returned. */
  readonly version: VersionVector | undefined;
}

function markOf(candidate: ReadCandidate): MarkKind {
  if (!isTaken(candidate)) return 'refused';
  if (candidate.source === 'store') return 'miss';
  return candidate.source === 'upstream' ? 'upstream' : 'hit';
}

export const consideredOf = ({ held, worker }: ReadRecord): readonly Considered[] =>
  held.map((candidate) => {
    const { where, words } = describeCandidate(candidate, worker);
    const { version } = candidate;
    return { where, words, mark: markOf(candidate), isTaken: isTaken(candidate), version };
  });
