/** A run's session at one point, from the sessions that came in and what followed. Pure. */
import type { VersionVector, VersionVectors } from '@stormglass/contract';
import { type ConsistencyLevel, covers, joinClocks, levelTraits } from '@stormglass/core';
import { asksForSame, type RuledRead } from './read-rule.ts';
import {
  type CarriedSession,
  clockOf,
  entriesBrought,
  entriesIn,
  type SessionEntry,
  withoutImplied,
} from './session-entries.ts';

export interface SessionAccess {
  readonly key: string;
  readonly version: VersionVector;
  /** Absent for a write. */
  readonly read?: (RuledRead & { readonly raised?: VersionVectors | undefined }) | undefined;
}

/** The versions that a read has added to the read set: those of the caches, without the run's own write. */
function versionsRead({ version, read }: SessionAccess): VersionVector[] {
  const joined = read?.held.filter(({ verdict }) => verdict === 'joined') ?? [];
  if (joined.every(({ source }) => source !== 'own-write')) return [version];
  return joined.filter(({ source }) => source !== 'own-write').map((copy) => copy.version ?? {});
}

function entriesAdded(level: ConsistencyLevel, access: SessionAccess): SessionEntry[] {
  const { key, version, read } = access;
  if (read === undefined) return [{ part: 'Writes', key, version }];
  if (read.rule === 'session/own-write' || !levelTraits[level].recordsReads) return [];
  return [
    ...versionsRead(access).map((one): SessionEntry => ({ part: 'Read set', key, version: one })),
    ...entriesIn('Dependencies', read.raised),
  ];
}

/** @param accesses those of the function so far, in their order */
export function sessionOf(
  level: ConsistencyLevel,
  incoming: readonly CarriedSession[],
  accesses: readonly SessionAccess[],
): SessionEntry[] {
  const entries = new Map<string, SessionEntry>();
  for (const entry of [
    ...incoming.flatMap(entriesBrought),
    ...accesses.flatMap((access) => entriesAdded(level, access)),
  ]) {
    const name = `${entry.part} ${entry.key}`;
    const before = entries.get(name)?.version;
    if (before !== undefined && entry.part === 'Read set' && asksForSame(level)) continue;
    const version = Object.fromEntries(joinClocks(clockOf(before), clockOf(entry.version)));
    entries.set(name, { ...entry, version });
  }
  return withoutImplied([...entries.values()]);
}

/**
 * Adds what a read's need shows of the session. A trace names neither a session token, nor the versions that
 * a new attempt begins with, nor all that a read has raised.
 */
export function withNeed(
  entries: readonly SessionEntry[],
  level: ConsistencyLevel,
  key: string,
  { required, rule }: RuledRead,
): readonly SessionEntry[] {
  if (required === undefined) return entries;
  const known = bindingEntries(entries, level, key);
  const joined = known.reduce((all, one) => joinClocks(all, clockOf(one.version)), clockOf());
  if (known.length > 0 && covers(joined, clockOf(required))) return entries;
  const isRepeat = asksForSame(level) || rule === 'causal-cut/same' || rule === 'causal-cut/lost';
  const part = isRepeat ? 'Read set' : 'Dependencies';
  return [
    ...entries.filter((entry) => entry.key !== key || entry.part !== part),
    { part, key, version: required },
  ];
}

/** The entries from which line 2 of the rule takes the need. */
export function bindingEntries(
  entries: readonly SessionEntry[],
  level: ConsistencyLevel,
  key: string | undefined,
): SessionEntry[] {
  const { repeatsReads, bindsLaterReads } = levelTraits[level];
  return entries.filter(
    ({ part, key: own }) =>
      own === key &&
      (part === 'Dependencies' || (part === 'Read set' && (repeatsReads || bindsLaterReads))),
  );
}
