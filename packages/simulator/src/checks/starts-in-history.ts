/**
 * A history cut where everybody starts together. What is written to a key from then on knows nothing of what
 * was replaced before, so each start has keys of its own: they end with what storage holds when the next one
 * begins, and that one begins with it.
 */
import type { CapsuleOrAbsent, Key } from '@stormglass/core';
import type { HeldEntry, SimHistory, HistoryEntry } from '../history/history.ts';

/** What happened from one such start to the next. */
export interface StartHistory {
  readonly start: number;
  /** Key → what storage held when it began: of every key that anybody has used until then. */
  readonly found: ReadonlyMap<Key, CapsuleOrAbsent>;
  /** With what storage held when it was over. */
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

/** What a key is called in the record. */
export const nameIn = (start: number, key: Key): string =>
  start === FIRST_START ? key : `${key}${SINCE}${start}`;

export const keyOfName = (name: string): Key => name.split(SINCE, 1)[0] ?? name;

/** What sessions read and wrote, under the names that the keys had then. */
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
