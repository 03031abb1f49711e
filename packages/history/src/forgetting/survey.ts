/**
 * Reads a history for a forgetting: who has touched the keys, and how runs are linked. It works in steps.
 * A prefix has no index, so for a prefix all blocks are read.
 */
import type { InvocationId, Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { findPastValue, NO_KEY, pastValueNames } from '../store/past-values.ts';
import { LATE_KINDS } from '../store/run-names.ts';
import { eventsWith, parseLine } from '../store/stored-events.ts';
import { pinnedIds, pinnedRun, pinnedTrace } from '../traces/pins.ts';
import { type KeyChoice, matcherOf, type RunLinks, Touches } from './key-choice.ts';
import { LinkSearch } from './link-search.ts';
import type { IndexRows } from './query-touches.ts';

export interface SurveyQuery extends KeyChoice {
  /** Further runs whose links are wanted. */
  readonly runs: readonly InvocationId[];
  /** When the keys were deleted, in milliseconds since 1970. */
  readonly deletedAtMs: number;
  readonly rows: readonly IndexRows[];
  /** The links of runs that the history does not have yet. They may lead to runs that it has. */
  readonly unrecorded: readonly RunLinks[];
}

export interface Survey {
  readonly touchers: readonly InvocationId[];
  readonly keys: readonly Key[];
  /** The links of the touchers, of the runs asked for, and of at least the runs that are linked to those. */
  readonly links: readonly RunLinks[];
  readonly untraced: number;
  readonly areAllUntracedCounted: boolean;
  /** See {@link Touches}. */
  readonly resumes: Touches['resumes'];
}

const KEY_FIELD = /"key":("(?:[^"\\]|\\.)*")/gu;

/** Returns a cheap test of whether a string of events may be about one of the keys. */
export function keyFinderOf(choice: KeyChoice): (text: string) => boolean {
  const isChosen = matcherOf(choice);
  const keyIn = (text: string): string =>
    text.includes('\\') ? String(JSON.parse(text)) : text.slice(1, -1);
  if (choice.keys.length + choice.prefixes.length === 0) return () => false;
  return (text) => text.matchAll(KEY_FIELD).some(([, key = '""']) => isChosen(keyIn(key)));
}

/** The blocks that may have an event about one of the keys. */
export function blocksWithKeys(
  store: BlockStore,
  { keys, prefixes }: KeyChoice,
): ReadonlySet<number> {
  if (prefixes.length > 0) return new Set(store.filled());
  return store.withAnyOf(
    keys.flatMap((key) =>
      (['read', 'change'] as const).map((access) => keyTerm(access, JSON.stringify(key))),
    ),
  );
}

export const oldestFirst = (...sets: readonly Iterable<number>[]): readonly number[] =>
  [...new Set(sets.flatMap((blocks) => [...blocks]))].toSorted((a, b) => a - b);

/** The events have only the start of a long value, so this also reads the keys' past. */
function* noteLate(
  store: BlockStore,
  choice: KeyChoice,
  touches: Touches,
  pins: readonly InvocationId[],
  blocks: readonly number[],
): Generator<undefined> {
  const isChosen = matcherOf(choice);
  for (const names of pastValueNames(
    store.database,
    choice.prefixes.length > 0 ? undefined : choice,
  )) {
    for (const { key, etag } of names.filter((row) => row.key !== NO_KEY && isChosen(row.key))) {
      const state = findPastValue(store.database, key, etag);
      if (state !== undefined) touches.queries.noteState(JSON.parse(state));
    }
    yield;
  }
  for (const block of blocks) {
    for (const kind of LATE_KINDS)
      for (const { record } of eventsWith(store, block, ` ${kind} `)) touches.noteLate(record());
    yield;
  }
  for (const id of pins) {
    for (const event of pinnedTrace(store, id)?.events ?? []) touches.noteLate(event);
    yield;
  }
}

export function* survey(store: BlockStore, query: SurveyQuery): Generator<undefined, Survey> {
  const touches = new Touches(query, query.rows);
  const [hasKey, blocks] = [keyFinderOf(query), blocksWithKeys(store, query)];
  const { newest } = store;
  const pins = pinnedIds(store, Infinity, Infinity);
  const unindexed = query.prefixes.length > 0 ? [...blocks] : store.withoutNames();
  for (const block of oldestFirst(blocks)) {
    const clocks = store.clocksOf(block);
    for (const line of store.eventsOf(block).split('\n').filter(hasKey))
      for (const { record, timeUs } of parseLine(line, block, clocks))
        touches.note(record(), timeUs >= query.deletedAtMs * 1_000);
    yield;
  }
  for (const id of pins) {
    for (const event of pinnedTrace(store, id)?.events ?? []) touches.note(event, false);
    yield;
  }
  yield* noteLate(store, query, touches, pins, oldestFirst(unindexed, store.withAnyOf(LATE_KINDS)));
  const search = new LinkSearch(store, query, [...touches.runs, ...query.runs], newest);
  yield* search.read(unindexed);
  for (const run of pins.flatMap((id) => pinnedRun(store, id) ?? [])) search.note(run, Infinity);
  yield* search.follow(query.unrecorded, touches.resumes);
  const areAllUntracedCounted = yield* search.countUntraced();
  return {
    touchers: [...touches.runs],
    keys: [...touches.keys],
    links: search.links,
    untraced: search.untraced,
    areAllUntracedCounted,
    resumes: touches.resumes,
  };
}
