/**
 * How drawn vectors stand to each other, and the words for that. All of it follows from their counts. Pure.
 */
import type { VersionVector } from '@stormglass/contract';
import { versionEntriesOf } from '@stormglass/core';
import { capital, namesText } from '../text/phrases.ts';
import { countsOf, nowFor } from './vector-columns.ts';
import { isTagged } from './version-graph.ts';

export type Verdict = 'concurrent' | 'covers' | 'same';

export interface Caption {
  readonly title: string;
  readonly text: string;
  readonly tone?: 'bad' | 'warn' | 'good' | undefined;
}

export interface NamedVersion {
  /** Who wrote or holds it, as in `A is ahead in w1`. */
  readonly name: string;
  readonly version: VersionVector;
}

const COLUMNS_NAMED_MAX = 4;

/** The entries in which `version` has the larger count. */
export const entriesAhead = (version: VersionVector, other: VersionVector) =>
  versionEntriesOf(Object.fromEntries(countsOf(version)), nowFor(Object.values(version))).filter(
    ({ writer, count }) => count > (countsOf(other).get(writer) ?? 0),
  );

export const coversVector = (version: VersionVector, other: VersionVector): boolean =>
  [...countsOf(other)].every(([writer, count]) => count <= (countsOf(version).get(writer) ?? 0));

export const isSameVector = (a: VersionVector, b: VersionVector): boolean =>
  coversVector(a, b) && coversVector(b, a);

/** The larger count of each raw entry. */
export function joinOf(versions: readonly VersionVector[]): VersionVector {
  const entries = versions.flatMap((version) => Object.entries(version));
  return Object.fromEntries(entries.toSorted(([, a], [, b]) => a - b));
}

/** `undefined` unless every pair of the versions has the same verdict. */
export function verdictOf(versions: readonly VersionVector[]): Verdict | undefined {
  const verdicts = versions.flatMap((a, at) =>
    versions.slice(at + 1).map((b): Verdict => {
      const [down, up] = [coversVector(a, b), coversVector(b, a)];
      return down && up ? 'same' : down || up ? 'covers' : 'concurrent';
    }),
  );
  return new Set(verdicts).size === 1 ? verdicts[0] : undefined;
}

function aheadText(version: VersionVector, other: VersionVector): string {
  const names = entriesAhead(version, other).map(({ name }) => name);
  return names.length > COLUMNS_NAMED_MAX ? `${names.length} columns` : namesText(names);
}

/** Names of nodes and workers have no space, and keep their case at the start of a sentence. */
export const subjectOf = (name: string): string => (name.includes(' ') ? capital(name) : name);

/** The words for the verdict on these rows; `undefined` if they have none. */
export function captionOf(rows: readonly NamedVersion[]): Caption | undefined {
  const [first, second] = rows;
  const verdict = verdictOf(rows.map(({ version }) => version));
  if (first === undefined || second === undefined || verdict === undefined) return undefined;
  if (verdict === 'same') return { title: 'The same', text: 'No column differs.' };
  if (verdict === 'covers' && rows.every(({ version }) => isTagged(version)))
    return { title: 'The later time wins', text: '' };
  if (rows.length > 2)
    return verdict === 'covers'
      ? { title: 'In order', text: 'Each covers those before it.', tone: 'good' }
      : {
          title: 'Concurrent',
          text: 'Of any two, each is ahead in some column. None saw another.',
          tone: 'bad',
        };
  const [a, b] =
    first.name === second.name
      ? [
          { ...first, name: 'the upper one' },
          { ...second, name: 'the lower one' },
        ]
      : [first, second];
  if (verdict === 'covers') {
    const [newer, older] = coversVector(a.version, b.version) ? [a, b] : [b, a];
    return {
      title: `${subjectOf(newer.name)} covers ${older.name}`,
      text: `It is ahead in ${aheadText(newer.version, older.version)}, and behind in no column.`,
      tone: 'good',
    };
  }
  const ahead = `${subjectOf(a.name)} ${a.name === 'You' ? 'are' : 'is'} ahead in ${aheadText(a.version, b.version)}`;
  return {
    title: 'Concurrent',
    text: `${ahead}, and ${b.name} in ${aheadText(b.version, a.version)}. Neither saw the other.`,
    tone: 'bad',
  };
}
