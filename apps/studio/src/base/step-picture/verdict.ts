/** The words for how two versions of a key stand to each other. Pure. */
import type { VersionVector } from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import type { SmallVectors } from '../clock-glyph/small-vectors.ts';
import { capital, namesText } from '../text/phrases.ts';

export interface VerdictWords {
  readonly kind: Contrast['kind'] | 'in-order' | 'lost-update';
  readonly tone: 'bad' | 'warn' | 'good';
  readonly title: string;
  readonly sentences: readonly string[];
}

export interface NamedVersion {
  /** Who wrote or holds it, as in `A is ahead in w1`. */
  readonly name: string;
  readonly version: VersionVector;
}

export interface Contrast<Named = NamedVersion> {
  readonly kind: 'concurrent' | 'timestamps' | 'stale';
  /** For a stale read, the older version comes first. */
  readonly pair: readonly [Named, Named];
}

export const staleVerdict = (behind: string, ahead: string): VerdictWords => ({
  kind: 'stale',
  tone: 'warn',
  title: 'Stale',
  sentences: [
    `${ahead.includes(' ') ? capital(ahead) : ahead} has a newer version.`,
    `${behind} has not seen it.`,
  ],
});

const timeOf = ({ version }: NamedVersion): number => version[LWW_WRITER] ?? 0;

export function verdictOf(
  { kind, pair: [left, right] }: Contrast,
  { columns, countsOf }: SmallVectors,
): VerdictWords {
  if (kind === 'stale') return staleVerdict(left.name, right.name);
  const unseen = 'Neither saw the other.';
  if (kind === 'timestamps') {
    const { name } = timeOf(left) > timeOf(right) ? left : right;
    const winner =
      timeOf(left) === timeOf(right)
        ? 'Their times are equal, and one wins.'
        : `The later time, ${name === 'You' ? 'yours' : `${name}’s`}, wins.`;
    return { kind, tone: 'bad', title: 'Last writer wins', sentences: [unseen, winner] };
  }
  const [own = [], others = []] = [countsOf(left.version), countsOf(right.version)];
  const aheadIn = (a: readonly number[], b: readonly number[]) =>
    namesText(columns.filter((_, at) => (a[at] ?? 0) > (b[at] ?? 0)).map(({ name }) => name));
  const [first, second] = left.name === right.name ? ['One', 'the other'] : [left.name, right.name];
  const ahead = `${first} ${first === 'You' ? 'are' : 'is'} ahead in ${aheadIn(own, others)}, ${second} in ${aheadIn(others, own)}.`;
  return { kind, tone: 'bad', title: 'Concurrent', sentences: [ahead, unseen] };
}
