/**
 * Searches runs, newest first. Blocks are in the order in which runs ended, so the search continues until no
 * earlier block can have a run that started later than those it has found.
 */
import type { EventRecord, RunTotal } from '@stormglass/contract';
import {
  isAboutNodes,
  listed,
  type FilterMark,
  marksOf,
  newestFirst,
  type RunFilter,
  type RunPage,
  type RunRecord,
} from '@stormglass/control';
import { copyOfText, type InvocationId } from '@stormglass/core';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { candidatesOf, type Step } from './candidates.ts';
import { accessorsIn, isAccess, type KeyFilter, keyFiltersOf } from './key-filter.ts';
import { callingAny, matchingNode } from './node-filter.ts';
import { isPinned, pinnedIds, pinnedRun, pinnedTrace } from '../traces/pins.ts';
import { recordMatcher } from './run-filter.ts';
import { markedAmong, marksOfRuns } from '../marks/run-marks.ts';
import { blocksOfRuns, searchDeadline } from '../store/stored-events.ts';

/** The most runs whose events are searched together. The deadline is checked between two batches. */
const BATCH_RUNS_MAX = 2_000;
const BATCH_BLOCKS_MAX = 64;

const hasAccessed = (records: readonly EventRecord[], filters: readonly KeyFilter[]): boolean =>
  filters.every((filter) => records.some((record) => isAccess(record, filter)));

const hasMarks = (store: BlockStore, run: RunRecord, wanted: readonly FilterMark[]): boolean =>
  wanted.length === 0 ||
  marksOfRuns(store, [run]).every((marks) =>
    wanted.every((mark) => (marks[mark]?.length ?? 0) > 0),
  );

/** A pinned run whose blocks are gone is not found by its nodes. */
const hasNode = (store: BlockStore, run: RunRecord, filter: RunFilter): boolean =>
  !isAboutNodes(filter) || matchingNode(store, store.findAll([run.id]), filter).length > 0;

function* pinnedRuns(store: BlockStore, filter: RunFilter): Generator<RunRecord> {
  if (filter.pinned === false) return;
  const keys = keyFiltersOf(filter);
  const matches = recordMatcher(filter);
  // Unless only pinned runs are wanted, those whose blocks still exist are found there.
  const below = filter.pinned === true ? Infinity : store.oldest;
  for (const id of pinnedIds(store, filter.before ?? Infinity, below)) {
    const run = pinnedRun(store, id);
    if (run === undefined || !matches(run)) continue;
    const events = keys.length === 0 ? [] : (pinnedTrace(store, id)?.events ?? []);
    const own = events.filter(({ of }) => of === undefined);
    if (
      hasAccessed(own, keys) &&
      hasMarks(store, run, marksOf(filter)) &&
      hasNode(store, run, filter)
    )
      yield run;
  }
}

/** Joins steps. The batches start small and grow, so that a short page searches few events. */
function* inBatches(steps: Iterable<Step>, firstRuns: number): Generator<Step> {
  let runsMax = firstRuns;
  let runs: EndedRun[] = [];
  let block = Infinity;
  /** The blocks that the batch reaches from and to. */
  let [first, last] = [Infinity, 0];
  for (const step of steps) {
    ({ block } = step);
    for (const ended of step.runs) {
      runs.push(ended);
      first = Math.min(first, ended.run.firstBlock);
      last = Math.max(last, ended.block);
    }
    const hasRoom = runs.length < runsMax && last - Math.min(first, block) < BATCH_BLOCKS_MAX;
    if (runs.length > 0 && hasRoom) continue;
    yield { block, runs };
    if (runs.length > 0) runsMax = Math.min(2 * runsMax, BATCH_RUNS_MAX);
    [runs, first, last] = [[], Infinity, 0];
  }
  if (runs.length > 0) yield { block, runs };
}

/** The runs whose events have all of these accesses and marks. Each block is searched once for all runs. */
function withEvents(
  store: BlockStore,
  runs: readonly EndedRun[],
  keys: readonly KeyFilter[],
  marks: readonly FilterMark[],
  filter: RunFilter,
): readonly EndedRun[] {
  let left = runs;
  const keep = (ids: readonly InvocationId[]): void => {
    const kept = new Set(ids);
    left = left.filter(({ run }) => kept.has(run.id));
  };
  // Repeated requests and siblings are the cheapest to look for, and stale reads the dearest.
  if (marks.includes('repeated-request')) keep(markedAmong(store, left, 'repeated-request'));
  if (marks.includes('siblings')) keep(markedAmong(store, left, 'siblings'));
  for (const key of keys)
    keep(blocksOfRuns(store, left).flatMap((block) => accessorsIn(store, block, key)));
  if (filter.calls !== undefined) keep(callingAny(store, left, filter.calls));
  if (isAboutNodes(filter)) keep(matchingNode(store, left, filter));
  if (marks.includes('lost-update')) keep(markedAmong(store, left, 'lost-update'));
  if (marks.includes('write-skew')) keep(markedAmong(store, left, 'write-skew'));
  if (marks.includes('read-skew')) keep(markedAmong(store, left, 'read-skew'));
  if (marks.includes('stale')) keep(markedAmong(store, left, 'stale'));
  return left;
}

/**
 * The steps of a search, with only the runs that match. Records are tested first: events cost far more.
 * @param wanted how many runs the caller is likely to take
 */
function matchingRuns(store: BlockStore, filter: RunFilter, wanted: number): Iterable<Step> {
  if (filter.pinned === true) return [];
  const { steps, marks } = candidatesOf(store, filter);
  const keys = keyFiltersOf(filter);
  const matches = recordMatcher(filter);
  const isWanted = ({ run }: EndedRun): boolean =>
    matches(run) && (filter.pinned === undefined || !isPinned(store, run.id));
  const byRecord = steps.map(({ block, runs }) => ({ block, runs: runs.filter(isWanted) }));
  if (keys.length + marks.length === 0 && !isAboutNodes(filter) && filter.calls === undefined)
    return byRecord;
  return inBatches(byRecord, wanted).map(({ block, runs }) => ({
    block,
    runs: runs.length === 0 ? runs : withEvents(store, runs, keys, marks, filter),
  }));
}

/** Copies the strings, because a slice would keep its whole block in memory. */
const detached = (run: RunRecord): RunRecord => structuredClone(listed(run));

export function findRuns(store: BlockStore, filter: RunFilter, limit: number): RunPage {
  let found = [
    ...pinnedRuns(store, filter)
      .take(limit + 1)
      .map(detached),
  ];
  const page = (reached: number): RunPage => {
    const sure = found.filter(({ ordinal }) => ordinal >= reached);
    const runs = sure.slice(0, limit).map((run) => ({ ...run, isPinned: isPinned(store, run.id) }));
    return { runs, reached: sure.length > limit ? (runs.at(-1)?.ordinal ?? 0) : reached };
  };
  const isLate = searchDeadline();
  for (const { block, runs } of matchingRuns(store, filter, limit + 1)) {
    const unseen = new Map(runs.map(({ run }) => [run.id, run]));
    for (const { id } of found) unseen.delete(id);
    const more = [...unseen.values()]
      .toSorted(newestFirst)
      .slice(0, limit + 1)
      .map(detached);
    found = [...found, ...more].toSorted(newestFirst).slice(0, limit + 1);
    const reached = store.lastOrdinalAt(block - 1) + 1;
    const isFull = (found[limit]?.ordinal ?? 0) >= reached;
    // A page must get past its cursor. After the oldest block, only pinned runs can be left.
    const mayEnd = reached < (filter.before ?? Infinity) && reached > 1;
    if ((isFull || isLate()) && mayEnd) return page(reached);
  }
  return page(0);
}

/** @param counted matching runs that the caller has in memory; the history may have them too */
export function countRuns(
  store: BlockStore,
  filter: RunFilter,
  counted: readonly InvocationId[],
): RunTotal {
  const ids = new Set(counted);
  const isLate = searchDeadline();
  for (const { id } of pinnedRuns(store, filter)) ids.add(copyOfText(id));
  for (const { runs } of matchingRuns(store, filter, BATCH_RUNS_MAX)) {
    for (const { run } of runs) ids.add(copyOfText(run.id));
    if (isLate()) return { runs: ids.size, exact: false };
  }
  return { runs: ids.size, exact: true };
}
