/**
 * The ways to the runs that may match a filter: through the records, through the events of a key, or through
 * the events of a mark. A search takes the way that reads the fewest blocks.
 */
import {
  type FilterMark,
  marksOf,
  partsAmong,
  type RunFilter,
  type TargetFilter,
} from '@stormglass/control';
import { LRUCache } from 'lru-cache';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { nameTerm, triggerTerm } from '../store/block.ts';
import { accessorsIn, blocksWithKey, type KeyFilter, keyFiltersOf } from './key-filter.ts';
import { hasRecordCondition, textSearchesOf } from './run-filter.ts';
import { markedRunsFinder, type SkewMark } from '../marks/run-marks.ts';

/** One step of a search, which goes from the newest block to the oldest. A run may come in several steps. */
export interface Step {
  readonly runs: readonly EndedRun[];
  /** With this step, all candidates that began in this block or a later one have come. */
  readonly block: number;
}

/** The number of blocks after a run's end that are searched for its late events. */
const LATE_BLOCKS = 100;
/** The events of a block cost as much to search as the records of this many blocks. */
const RECORDS_PER_EVENTS = 4;
/** The events of a block cost as much to search as the value ranges of this many blocks. */
const RANGES_PER_EVENTS = 100;
const FIRST_STRETCH_BLOCKS = 16;
/** How many searched texts are remembered. */
const TEXTS_MAX = 8;

/** The blocks from `last` back to `first` whose value ranges allow a match, some hundred at a time. */
function* blocksWithin(
  store: BlockStore,
  { before, from, to, minMs = 0, minWorkMs = 0 }: RunFilter,
  first = 0,
  last = store.newest,
): Generator<readonly number[], undefined> {
  const select = store.database.statement(
    `SELECT id FROM blocks
     WHERE id BETWEEN ? AND ?
       AND min_ordinal < ? AND max_started_ms >= ? AND min_started_ms <= ? AND max_duration_us >= ?
     ORDER BY id DESC LIMIT 256`,
  );
  const leastUs = Math.floor(Math.max(minMs, minWorkMs) * 1_000);
  const bounds = [before ?? Infinity, from ?? 0, to ?? Infinity, leastUs];
  for (let top = last; top >= first;) {
    const ids = select.all(first, top, ...bounds).map(({ id }) => Number(id));
    if (ids.length > 0) yield ids;
    top = (ids.at(-1) ?? first) - 1;
  }
}

/** The ids of the targets whose recorded runs may have called one of these definitions. */
const callersOf = (store: BlockStore, calls: readonly TargetFilter[]): readonly string[] => [
  ...new Set(
    store
      .programs()
      .flatMap((program) => (partsAmong(program, calls).length > 0 ? program.id : [])),
  ),
];

/** The blocks whose value ranges and terms allow a match, newest first. */
function* recordBlocks(
  store: BlockStore,
  filter: RunFilter,
  first?: number,
  last?: number,
): Generator<number> {
  const choices = [
    filter.trigger?.map(triggerTerm),
    filter.status &&
      (filter.cancelledRuns === undefined ? filter.status : [...filter.status, 'failed']),
    filter.consistency,
    filter.worker,
    ...filter.targets.map(({ ids }) => ids),
    filter.calls && callersOf(store, filter.calls),
  ].filter((terms) => terms !== undefined);
  for (const ids of blocksWithin(store, filter, first, last)) {
    const allowed = choices.map(
      (terms) => new Set(terms.flatMap((term) => [...store.withTerm(term, ids.at(-1), ids[0])])),
    );
    yield* ids.filter((id) => allowed.every((blocks) => blocks.has(id)));
  }
}

const ruledOutByStore = new WeakMap<object, LRUCache<string, Set<number>>>();

/** The blocks in which earlier searches have not found the filter's text. An open page repeats its search. */
function blocksWithoutText(store: BlockStore, filter: RunFilter): Set<number> {
  const byText = ruledOutByStore.get(store.edition) ?? new LRUCache({ max: TEXTS_MAX });
  ruledOutByStore.set(store.edition, byText);
  const key = JSON.stringify([filter.argument, filter.result, filter.masksLinks]);
  const blocks = byText.get(key) ?? new Set<number>();
  byText.set(key, blocks);
  return blocks;
}

function* byRecord(store: BlockStore, filter: RunFilter, first?: number): Generator<Step> {
  const searches = Object.values(textSearchesOf(filter)).filter((search) => search !== undefined);
  const ruledOut = searches.length === 0 ? undefined : blocksWithoutText(store, filter);
  for (const block of recordBlocks(store, filter, first)) {
    if (ruledOut?.has(block) === true) continue;
    const text = searches.length === 0 ? undefined : store.runTextOf(block);
    const mayMatch = text === undefined || searches.every((search) => search.mayBeIn(text));
    if (!mayMatch) ruledOut?.add(block);
    yield { block, runs: mayMatch ? store.runsOf(block, text).map((run) => ({ run, block })) : [] };
  }
}

/** A name is rare, so its term alone chooses the blocks. */
function* byName(store: BlockStore, name: string): Generator<Step> {
  for (const block of store.withTerm(nameTerm(name)))
    yield { block, runs: store.runsOf(block).map((run) => ({ run, block })) };
}

/** The blocks that can have events of a matching run; `undefined` if no run can match. */
function eventBlocks(store: BlockStore, filter: RunFilter) {
  const lastEnd = blocksWithin(store, filter).next().value?.[0];
  if (lastEnd === undefined) return undefined;
  return {
    first: filter.from === undefined ? store.oldest : store.openAt(filter.from - 1),
    lastEnd,
    last: Math.min(lastEnd + LATE_BLOCKS, store.newest),
  };
}

function* byMark(
  store: BlockStore,
  filter: RunFilter,
  mark: Exclude<FilterMark, SkewMark>,
  first = 0,
): Generator<Step> {
  const range = eventBlocks(store, filter);
  if (range === undefined) return;
  const markedIn = markedRunsFinder(store, mark);
  for (let block = range.last; block >= Math.max(first, range.first); block -= 1)
    yield { block, runs: store.findAll(markedIn(block)) };
}

function* byKey(store: BlockStore, key: KeyFilter, blocks: readonly number[]): Generator<Step> {
  for (const block of blocks) yield { block, runs: store.findAll(accessorsIn(store, block, key)) };
}

/** The steps for the runs that began from the block `first` on. */
function byRarest(store: BlockStore, filter: RunFilter, first: number, last: number) {
  const [rarest] = keyFiltersOf(filter)
    .map((key) => ({ key, blocks: blocksWithKey(store, key, first, last) }))
    .toSorted((a, b) => a.blocks.length - b.blocks.length);
  if (rarest === undefined) return byRecord(store, filter, first);
  const { key, blocks } = rarest;
  const asMany = blocks.length * RECORDS_PER_EVENTS;
  const isRare =
    blocks.length * RANGES_PER_EVENTS <= last - first ||
    [...recordBlocks(store, filter, first, last).take(asMany)].length === asMany;
  if (isRare) return byKey(store, key, blocks);
  return filter.siblings === true && !hasRecordCondition(filter)
    ? byMark(store, filter, 'siblings', first)
    : byRecord(store, filter, first);
}

/**
 * A key can be rare at one time and common at another, so the way is chosen again for each stretch of blocks.
 * The stretches grow, so that choosing never costs much more than the search so far.
 */
function* byStretches(store: BlockStore, filter: RunFilter): Generator<Step> {
  let rest = filter;
  let top = Infinity;
  for (let length = FIRST_STRETCH_BLOCKS; ; length *= 4) {
    const range = eventBlocks(store, rest);
    if (range === undefined) return;
    const first = Math.min(top, range.lastEnd) - length;
    const isLast = first <= range.first;
    for (const { block, runs } of byRarest(store, rest, Math.max(first, range.first), range.last))
      yield { block: Math.min(block, top), runs };
    if (isLast) return;
    top = first;
    const before = Math.min(rest.before ?? Infinity, store.lastOrdinalAt(first - 1) + 1);
    rest = { ...filter, before };
  }
}

/** The steps of a search, and the marks that their runs have not been tested for. */
export function candidatesOf(
  store: BlockStore,
  filter: RunFilter,
): { readonly steps: Generator<Step>; readonly marks: readonly FilterMark[] } {
  const marks = marksOf(filter);
  if (filter.name !== undefined) return { steps: byName(store, filter.name), marks };
  if (keyFiltersOf(filter).length > 0) return { steps: byStretches(store, filter), marks };
  // No term tells of a mark, so its way reads the events of every block. Skews are found from records.
  const [mark, ...others] = marks;
  return mark === undefined ||
    mark === 'write-skew' ||
    mark === 'read-skew' ||
    hasRecordCondition(filter)
    ? { steps: byRecord(store, filter), marks }
    : { steps: byMark(store, filter, mark), marks: others };
}
