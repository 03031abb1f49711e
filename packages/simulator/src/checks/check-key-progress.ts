/**
 * Checks that a key never goes back, in the engine or for clients, whichever machine they ask. Only with
 * several machines can two storage nodes believe that they own a key.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  afterRestart,
  clockOf,
  clocksEqual,
  covers,
  EMPTY_CLOCK,
  isDeleted,
  type Key,
  type VectorClock,
  versionOf,
  versionText,
} from '@stormglass/core';
import type { GetEntry, HistoryEntry, PutEntry, SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

type StartEntry = Extract<HistoryEntry, { kind: 'start' }>;

/** During a compaction a node serves a value with its former clock, until that node has started anew. */
function clockSince(
  start: StartEntry | undefined,
  { key, version }: GetEntry | PutEntry,
): VectorClock {
  const clock = clockOf(Object.entries(version));
  const held = start?.held.get(key);
  if (start === undefined || held === undefined || !clocksEqual(versionOf(held), clock))
    return clock;
  return isDeleted(held) ? EMPTY_CLOCK : versionOf(afterRestart(held, start.start));
}

/** A get covers every version that a client was told before the get began, in the same generation. */
export function checkClientReads(history: SimHistory): readonly Violation[] {
  const violations: Violation[] = [];
  let told: (GetEntry | PutEntry)[] = [];
  let start: StartEntry | undefined;
  for (const entry of history) {
    if (entry.kind === 'start') [start, told] = [entry, []];
    if (entry.kind !== 'put' && entry.kind !== 'get' && entry.kind !== 'final') continue;
    const { key, client, version } = entry;
    const sinceUs = entry.kind === 'put' ? undefined : entry.sinceUs;
    // Its answer may be any version of the earlier generation.
    if (start !== undefined && sinceUs !== undefined && sinceUs < start.atUs) continue;
    const since = start;
    const missed =
      sinceUs !== undefined &&
      told.find(
        (earlier) =>
          earlier.key === key &&
          earlier.atUs < sinceUs &&
          !covers(clockSince(since, entry), clockSince(since, earlier)),
      );
    if (missed) {
      const sentence =
        `Client ${client} got ${key} as ${versionText(version)}, ` +
        `after client ${missed.client} had been told ${versionText(missed.version)}`;
      violations.push({ kind: 'stale-get', key, sentence });
    }
    told.push(entry);
  }
  return violations;
}

/** Each value that the engine takes covers the key's value before, in the same generation. */
export function checkStoredValues(history: SimHistory): readonly Violation[] {
  const violations: Violation[] = [];
  const stored = new Map<Key, VectorClock>();
  for (const entry of history) {
    if (entry.kind === 'start') stored.clear();
    if (entry.kind !== 'stored') continue;
    const { key } = entry;
    const [before, version] = [stored.get(key), versionOf(entry.capsule)];
    stored.set(key, version);
    if (before === undefined || covers(version, before)) continue;
    const [from, to] = [before, version].map((clock) => versionText(toVersionVector(clock)));
    violations.push({
      kind: 'overwritten',
      key,
      sentence: `In the engine ${key} went from ${from} to ${to}`,
    });
  }
  return violations;
}
