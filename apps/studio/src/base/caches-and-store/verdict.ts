/** The words for what a comparison means in its story, beyond what its rows say. Pure. */
import {
  type Caption,
  captionOf,
  type NamedVersion,
  subjectOf,
  verdictOf,
} from '../clock-glyph/vector-order.ts';
import { isTagged } from '../clock-glyph/version-graph.ts';
import { type KeyComparison, timestampOf } from './key-state.ts';

const staleWords = (behind: string, ahead: string): Caption => ({
  tone: 'warn',
  title: 'Stale',
  text: `${subjectOf(ahead)} has a newer version. ${subjectOf(behind)} has not seen it.`,
});

/** For a copy and a version that it lacks. If the copy has a write of its own too, they are concurrent. */
const staleCaption = (behind: NamedVersion, ahead: NamedVersion): Caption | undefined =>
  verdictOf([behind.version, ahead.version]) === 'covers'
    ? staleWords(behind.name, ahead.name)
    : captionOf([behind, ahead]);

/** For two writes of which neither saw the other. Timestamps cannot show that. */
export function raceCaption(left: NamedVersion, right: NamedVersion): Caption | undefined {
  if (!isTagged(left.version) || !isTagged(right.version)) return captionOf([left, right]);
  const { name } = timestampOf(left) > timestampOf(right) ? left : right;
  const winner =
    timestampOf(left) === timestampOf(right)
      ? 'Their times are equal, and one wins.'
      : `The later time, ${name === 'You' ? 'yours' : `${name}’s`}, wins.`;
  return { tone: 'bad', title: 'Last writer wins', text: `Neither saw the other. ${winner}` };
}

/** A refused commit has prevented a wrong result, so its caption is no warning. */
const refusalCaption = (verb: string): Caption => ({
  title: 'Refused',
  text: `The store ${verb} a newer version than the run expects.`,
});

/** The caption for two rows of a comparison. */
export function comparisonCaption(
  kind: KeyComparison['kind'],
  first: NamedVersion,
  second: NamedVersion,
): Caption | undefined {
  if (kind === 'concurrent') return raceCaption(first, second);
  if (kind === 'stale') return staleCaption(first, second);
  return refusalCaption(kind === 'refused' ? 'has' : 'is saving');
}
