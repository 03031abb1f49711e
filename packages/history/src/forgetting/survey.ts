/**
 * Reads a history for a forgetting: who has touched the keys, and how runs are linked. Neither a prefix nor a
 * link has an index, so all blocks are read, in steps.
 */
import type { InvocationId, Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { findPastValue, NO_KEY, pastValueNames } from '../store/past-values.ts';
import { eventsWith, parseLine } from '../store/stored-events.ts';
import { pinnedIds, pinnedRun, pinnedTrace } from '../traces/pins.ts';
import {
  type KeyChoice,
  LATE_KINDS,
  linksOf,
  matcherOf,
  type RunLinks,
  Touches,
} from './key-choice.ts';
import type { IndexRows } from './query-touches.ts';

export interface SurveyQuery extends KeyChoice {
  /** Further runs whose links are wanted. */
  readonly runs: readonly InvocationId[];
  /** When the keys were deleted, in milliseconds since 1970. */
  readonly deletedAtMs: number;
  readonly rows: readonly IndexRows[];
}

export interface Survey {
  readonly touchers: readonly InvocationId[];
  readonly keys: readonly Key[];
  /** The links of the touchers, of the runs asked for, and of every run that has a link or has failed. */
  readonly links: readonly RunLinks[];
  readonly untraced: number;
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
): Pick<ReadonlySet<number>, 'has'> {
  if (prefixes.length > 0) return { has: () => true };
  const { oldest: first, newest: last } = store;
  const terms = keys.flatMap((key) =>
    (['read', 'change'] as const).map((access) => keyTerm(access, JSON.stringify(key))),
  );
  return store.withAnyTerm(terms.map((term) => ({ term, first, last })));
}

/** The events have only the start of a long value, so this also reads the keys' past. */
function* noteLate(
  store: BlockStore,
  choice: KeyChoice,
  touches: Touches,
  pins: readonly InvocationId[],
): Generator<undefined> {
  const isChosen = matcherOf(choice);
  for (const names of pastValueNames(store.database)) {
    for (const { key, etag } of names.filter((row) => row.key !== NO_KEY && isChosen(row.key))) {
      const state = findPastValue(store.database, key, etag);
      if (state !== undefined) touches.queries.noteState(JSON.parse(state));
    }
    yield;
  }
  for (const block of store.filled(store.newest)) {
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
  for (const block of store.filled(newest)) {
    if (!blocks.has(block)) continue;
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
  yield* noteLate(store, query, touches, pins);
  const wanted = new Set([...touches.runs, ...query.runs]);
  const links = new Map<InvocationId, RunLinks>();
  let untraced = 0;
  const isChosen = matcherOf(query);
  const note = (run: RunLinks): void => {
    if (run.changedKey !== undefined && isChosen(run.changedKey)) wanted.add(run.id);
    if (wanted.has(run.id) || run.hasFailed || run.family.length > 0 || run.parent !== undefined)
      links.set(run.id, run);
  };
  for (const block of store.filled(newest)) {
    for (const run of store.allRunsOf(block)) {
      if (!run.isTraced) untraced += 1;
      note(linksOf(run));
    }
    yield;
  }
  for (const run of pins.flatMap((id) => pinnedRun(store, id) ?? [])) note(linksOf(run));
  return {
    touchers: [...touches.runs],
    keys: [...touches.keys],
    links: [...links.values()],
    untraced,
    resumes: touches.resumes,
  };
}
