/** The entries of a session that an edge carries. Pure. */
import type { RecordOf, VersionVector, VersionVectors } from '@stormglass/contract';
import { covers, type VectorClock } from '@stormglass/core';

export type SessionPart = 'Read set' | 'Dependencies' | 'Writes';

export interface SessionEntry {
  readonly part: SessionPart;
  readonly key: string;
  readonly version: VersionVector;
}

export type CarriedSession = Pick<
  RecordOf<'function.triggered'>,
  'readSet' | 'dependencies' | 'writes'
>;

export const entriesIn = (part: SessionPart, versions: VersionVectors = {}): SessionEntry[] =>
  Object.entries(versions).map(([key, version]) => ({ part, key, version }));

export const entriesBrought = ({ readSet, dependencies, writes }: CarriedSession) => [
  ...Object.entries(readSet).map(([key, { version }]): SessionEntry => ({
    part: 'Read set',
    key,
    version,
  })),
  ...entriesIn('Dependencies', dependencies),
  ...entriesIn('Writes', writes),
];

export const clockOf = (version: VersionVector = {}): VectorClock =>
  new Map(Object.entries(version));

/** A version also depends on itself. Beside the read of it, that says nothing. */
export function withoutImplied(entries: readonly SessionEntry[]): SessionEntry[] {
  const read = new Map(
    entries.filter(({ part }) => part === 'Read set').map((entry) => [entry.key, entry.version]),
  );
  return entries.filter(
    ({ part, key, version }) =>
      part !== 'Dependencies' || !covers(clockOf(read.get(key)), clockOf(version)),
  );
}

export const entriesCarried = (session: CarriedSession): SessionEntry[] =>
  withoutImplied(entriesBrought(session));
