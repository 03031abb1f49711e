/**
 * Splits a history at cluster starts. Versions forget replaced writes at a start, so each segment gets
 * its own key names. The contents of storage at a start end one segment and begin the next.
 */
import type { CapsuleOrAbsent, Key } from '@stormglass/core';
import type { HeldEntry, SimHistory, HistoryEntry } from '../history/history.ts';

/** The segment from one cluster start to the next. */
export interface StartHistory {
  readonly start: number;
  /** The stored value of every key used so far, at the beginning of the segment. */
  readonly found: ReadonlyMap<Key, CapsuleOrAbsent>;
  /** The segment's entries, ending with the contents of storage. */
  readonly entries: SimHistory;
}

const FIRST_START = 1;

export function startsIn(history: SimHistory): readonly StartHistory[] {
  const starts: StartHistory[] = [];
  let start = FIRST_START;
  let found: StartHistory['found'] = new Map();
  let from = 0;
  for (const [index, entry] of history.entries()) {
    if (entry.kind !== 'start') continue;
    const { atUs, held } = entry;
    const entries = history.slice(from, index);
    const keys = new Set([...found.keys(), ...held.keys(), ...entries.flatMap(usedIn)]);
    const left = new Map(Array.from(keys, (key) => [key, held.get(key) ?? ('absent' as const)]));
    const place = `storage before start ${entry.start}`;
    const end = Array.from(left, ([key, capsule]): HeldEntry => ({
      kind: 'held',
      atUs,
      place,
      key,
      capsule,
    }));
    starts.push({ start, found, entries: [...entries, ...end] });
    ({ start } = entry);
    found = left;
    from = index + 1;
  }
  return [...starts, { start, found, entries: from === 0 ? history : history.slice(from) }];
}

const usedIn = (entry: HistoryEntry): readonly Key[] =>
  entry.kind === 'get-result' || entry.kind === 'write-result' || entry.kind === 'sent'
    ? [entry.key]
    : [];

const SINCE = ' since start ';

/** A key's name in the record during this cluster start. */
export const nameIn = (start: number, key: Key): string =>
  start === FIRST_START ? key : `${key}${SINCE}${start}`;

export const keyOfName = (name: string): Key => name.split(SINCE, 1)[0] ?? name;

/** Renames the keys of reads and writes by their cluster start. */
export function withNamesOfStarts(history: SimHistory): SimHistory {
  if (!history.some(({ kind }) => kind === 'start')) return history;
  let start = FIRST_START;
  return history.map((entry) => {
    if (entry.kind === 'start') ({ start } = entry);
    return entry.kind === 'read' || entry.kind === 'write'
      ? { ...entry, key: nameIn(start, entry.key) }
      : entry;
  });
}
