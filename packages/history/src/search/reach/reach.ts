/**
 * Finds what a version of a key may have influenced, or where it came from, and where the history has gaps
 * (docs/reference/across-runs.md#reach).
 */
import type { Reach } from '@stormglass/contract';
import { hasMade, type Merge, mergesBackFrom } from '../../keys/key-merges.ts';
import { type BlockStore, FORGOTTEN_TERM } from '../../store/block-store.ts';
import { keyTerm } from '../../store/block.ts';
import { TRUNCATED_TERM, UNTRACED_TERM } from '../../store/run-names.ts';
import { eventsWith } from '../../store/stored-events.ts';
import { BackwardSearch } from './backward.ts';
import { ForwardSearch, writeOf } from './forward.ts';
import { isoOf, REACHED_RUNS_MAX, ReachedRuns, type ReachSearch } from './reached-runs.ts';

export interface FoundReach extends Omit<Reach, 'groups'> {
  /** The search may have missed runs that have not ended. It can be repeated with `unrecorded`. */
  readonly lacksRecords: boolean;
}

type Gap = Reach['gaps'][number];

/** The longest time for which the search keeps the thread from appending blocks. */
const TURN_MS = 20;

const LIMIT: Gap = {
  reason: 'limit',
  detail: `The search stopped after ${REACHED_RUNS_MAX.toLocaleString('en')} runs or 10 seconds. Skip a key prefix or a function that leads to many runs.`,
};

function* mergeOf(
  store: BlockStore,
  { key, etag }: ReachSearch,
): Generator<undefined, Merge | undefined> {
  for (const merges of mergesBackFrom(store, key, store.newest)) {
    const made = merges.find((merge) => hasMade(merge, etag));
    if (made !== undefined) return made;
    yield;
  }
  return undefined;
}

/** Whether a traced run has read or replaced a version whose write the history lacks. */
function* isMentioned(
  store: BlockStore,
  { key, etag }: ReachSearch,
): Generator<undefined, boolean> {
  for (const block of store.withAnyOf([
    keyTerm('read', JSON.stringify(key)),
    keyTerm('change', JSON.stringify(key)),
  ])) {
    const records = eventsWith(store, block, etag).map(({ record }) => record());
    const mentions = records.some(
      (one) =>
        (one.kind === 'cache.read' && one.key === key && one.etag === etag) ||
        (one.kind === 'storage.merged' && one.key === key && one.replaces === etag),
    );
    if (mentions) return true;
    yield;
  }
  return false;
}

/** The gaps among all runs that could have read a reached version. */
function* gapsWithin(
  store: BlockStore,
  search: ReachSearch,
  runs: ReachedRuns,
  fromUs: number,
  toUs: number,
): Generator<undefined, readonly Gap[]> {
  const first = fromUs === 0 ? store.oldest : store.openAt(fromUs / 1_000 - 1);
  const last = toUs === Infinity ? store.newest : store.openAt(toUs / 1_000);
  const gaps: Gap[] = [];
  // A run's record is in the block in which it ended, which may lie after the period.
  for (const block of store.withTerm(UNTRACED_TERM, first)) {
    const run = store
      .runsOf(block)
      .find(
        ({ isTraced, isDryRun, program, startedAtMs, durationUs }) =>
          !isTraced &&
          isDryRun !== true &&
          !search.skippedTargets.includes(program.id) &&
          startedAtMs * 1_000 <= toUs &&
          (startedAtMs + 1) * 1_000 + durationUs >= fromUs,
      );
    if (run !== undefined) {
      const detail = `Runs without a trace may have read a reached version, such as ${run.id} of ${run.program.name}.`;
      gaps.push({ reason: 'untraced', detail });
      break;
    }
    yield;
  }
  for (const block of store.withTerm(TRUNCATED_TERM, first, last)) {
    const cut = eventsWith(store, block, ` ${TRUNCATED_TERM} `).find(
      ({ invocation = '', timeUs }) => timeUs >= fromUs && runs.get(invocation) !== undefined,
    );
    if (cut !== undefined) {
      gaps.push(truncatedGap(cut.invocation));
      break;
    }
    yield;
  }
  if (store.withTerm(FORGOTTEN_TERM, first, last).next().done !== true)
    gaps.push({
      reason: 'forgotten',
      detail: 'Runs of this period have been forgotten on request.',
    });
  return gaps;
}

const truncatedGap = (run: string | undefined): Gap => ({
  reason: 'truncated',
  detail: `Some traces leave out reads, writes or requests, such as that of ${run}.`,
});

function droppedGap(store: BlockStore): Gap | undefined {
  const untilMs = store.database.number('SELECT until_ms FROM dropped');
  const detail = `The history has dropped the runs up to ${isoOf(untilMs * 1_000)}.`;
  return untilMs === 0 ? undefined : { reason: 'forgotten', detail };
}

function backwardGaps(
  store: BlockStore,
  { unwritten, reached }: BackwardSearch,
  lacksRun: boolean,
): readonly Gap[] {
  const gaps: Gap[] = [];
  const [key] = unwritten;
  const wasErased = lacksRun || store.withTerm(FORGOTTEN_TERM).next().done !== true;
  const untraced = reached.find(({ run }) => !run.isTraced);
  const dropped = droppedGap(store);
  if (key !== undefined || lacksRun) {
    if (dropped !== undefined) gaps.push(dropped);
    else if (wasErased)
      gaps.push({
        reason: 'forgotten',
        detail: 'A run that leads to it may have been forgotten on request.',
      });
  }
  if (key !== undefined)
    gaps.push({
      reason: 'untraced',
      detail: `The history does not have the write of a version of ${key}. A run without a trace may have made it.`,
    });
  else if (untraced !== undefined)
    gaps.push({
      reason: 'untraced',
      detail: `The run ${untraced.run.id} has no trace, so its reads are unknown.`,
    });
  const cut = reached.find(({ isTruncated }) => isTruncated);
  return cut === undefined ? gaps : [...gaps, truncatedGap(cut.run.id)];
}

function* find(
  store: BlockStore,
  search: ReachSearch,
  isLate: () => boolean,
): Generator<undefined, FoundReach | undefined> {
  const { key, etag } = search;
  const made = yield* mergeOf(store, search);
  if (made === undefined && !search.isCurrent && !(yield* isMentioned(store, search)))
    return undefined;
  const runs = new ReachedRuns(store, search);
  const origin = { key, etag, ...(made && writeOf(made)) };
  const isOver = ({ size }: { readonly size: number }): boolean =>
    size >= REACHED_RUNS_MAX || isLate();
  let isCut = false;
  if (search.direction === 'back') {
    const backward = new BackwardSearch(store, runs);
    const steps = backward.steps(key, etag, made);
    while (steps.next().done !== true && !(isCut = isOver(backward))) yield;
    const gaps = [...backwardGaps(store, backward, runs.hasUnknown), ...(isCut ? [LIMIT] : [])];
    return { origin, rows: [...backward.rows()], gaps, lacksRecords: runs.hasUnknown };
  }
  const forward = new ForwardSearch(store, search, runs, made);
  while (forward.advance() && !(isCut = isOver(forward))) yield;
  const { replacedUs, lastUs } = forward;
  const dropped = made === undefined ? droppedGap(store) : undefined;
  const gaps = yield* gapsWithin(store, search, runs, made?.event.timeUs ?? 0, lastUs);
  return {
    origin: { ...origin, replacedAt: replacedUs === undefined ? undefined : isoOf(replacedUs) },
    rows: [...forward.rows()],
    gaps: [...(dropped ? [dropped] : []), ...gaps, ...(isCut ? [LIMIT] : [])],
    lacksRecords: runs.hasUnknown,
  };
}

/** Yields every few milliseconds. Returns `undefined` for an unknown version. */
export function* reachOf(
  store: BlockStore,
  search: ReachSearch,
): Generator<undefined, FoundReach | undefined> {
  const untilMs = performance.now() + search.leftMs;
  const steps = find(store, search, () => performance.now() > untilMs);
  for (let turnMs = performance.now(); ;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (performance.now() - turnMs < TURN_MS) continue;
    yield;
    turnMs = performance.now();
  }
}
