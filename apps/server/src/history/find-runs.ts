/**
 * Searches runs, newest first. Blocks are in the order in which runs ended, so the search goes on until no
 * earlier block can have a run that started later than those it has found.
 */
import type { EventRecord } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import type { BlockStore } from './block-store.ts';
import { keyTerm } from './block.ts';
import { isPinned, pinnedIds, pinnedRun, pinnedTrace } from './pins.ts';
import { matchesRecord, newestFirst, type RunFilter } from './run-filter.ts';
import { listed, type RunRecord } from './run-record.ts';
import { eventsOfKeyIn, eventsOfRun, searchDeadline, type Access } from './stored-events.ts';

export interface RunPage {
  readonly runs: readonly RunRecord[];
  /** The search has covered all runs from this ordinal upwards; 0 if no older runs remain. */
  readonly reached: number;
}

interface KeyFilter {
  readonly access: Access;
  /** A key may have an @ itself, so the whole text is tried as a key too. */
  readonly readings: readonly { readonly key: Key; readonly etag?: string | undefined }[];
}

const keyWithEtag = /^(?<key>.+)@"?(?<etag>[0-9a-z]{10})"?$/su;

function keyFilter(access: Access, text: string | undefined): readonly KeyFilter[] {
  if (text === undefined) return [];
  const { key, etag } = keyWithEtag.exec(text)?.groups ?? {};
  return [
    { access, readings: key === undefined ? [{ key: text }] : [{ key, etag }, { key: text }] },
  ];
}

/** Only committed writes count. A write that lost its merge matches the key, but no etag. */
function isAccess(record: EventRecord, { access, readings }: KeyFilter): boolean {
  const isOf = (key: Key, etag: string | undefined): boolean =>
    readings.some((one) => one.key === key && (one.etag === undefined || one.etag === etag));
  if (access === 'read') return record.kind === 'cache.read' && isOf(record.key, record.etag);
  return (
    record.kind === 'storage.merged' &&
    isOf(record.key, record.etag === record.replaces ? undefined : record.etag)
  );
}

const hasAccessed = (records: readonly EventRecord[], filters: readonly KeyFilter[]): boolean =>
  filters.every((filter) => records.some((record) => isAccess(record, filter)));

/** Block ids, each with a function that loads its candidate runs. */
type Candidates = Iterable<readonly [number, () => readonly RunRecord[]]>;

/** The blocks whose value ranges allow a match, newest first. */
function* blocksWithin(
  store: BlockStore,
  { before, from, to, minMs }: RunFilter,
): Generator<number, undefined> {
  const select = store.database.statement(
    `SELECT id FROM blocks
     WHERE id < ? AND min_ordinal < ? AND max_started_ms >= ? AND min_started_ms <= ? AND max_duration_us >= ?
     ORDER BY id DESC LIMIT 256`,
  );
  const bounds = [before ?? Infinity, from ?? 0, to ?? Infinity, Math.floor((minMs ?? 0) * 1_000)];
  let below: number | undefined = store.newest + 1;
  while (below !== undefined) {
    const ids: readonly number[] = select.all(below, ...bounds).map(({ id }) => Number(id));
    yield* ids;
    below = ids.at(-1);
  }
}

function* byRecord(store: BlockStore, filter: RunFilter): Candidates {
  const choices = [
    filter.status,
    filter.consistency,
    filter.worker,
    ...filter.targets.map(({ id }) => (id === undefined ? undefined : [id])),
  ];
  const part = filter.argument ?? filter.result;
  const mayMatch = (block: number): boolean =>
    choices.every((terms) => terms?.some((term) => store.hasTerm(block, term)) ?? true) &&
    (part === undefined || store.runTextOf(block).toLowerCase().includes(part));
  for (const block of blocksWithin(store, filter))
    yield [block, () => (mayMatch(block) ? store.runsOf(block) : [])];
}

/** The number of blocks after a run's end that are searched for its late events. */
const LATE_BLOCKS = 100;

function* byKey(store: BlockStore, filter: RunFilter, wanted: KeyFilter): Candidates {
  const { access, readings } = wanted;
  const newest = blocksWithin(store, filter).next().value;
  if (newest === undefined) return;
  const first = filter.from === undefined ? store.oldest : store.openAt(filter.from - 1);
  const blocks = readings.flatMap(({ key }) => [
    ...store.withTerm(keyTerm(access, JSON.stringify(key)), first, newest + LATE_BLOCKS),
  ]);
  const runsIn = (block: number): readonly RunRecord[] => {
    const ids = readings
      .flatMap(({ key, etag = '' }) =>
        eventsOfKeyIn(store, block, access, key).filter(({ text }) => text.includes(etag)),
      )
      .flatMap(({ invocation, record }) =>
        invocation !== undefined && isAccess(record(), wanted) ? [invocation] : [],
      );
    return [...new Set(ids)].flatMap((id) => store.find(id)?.run ?? []);
  };
  for (const block of blocks.toSorted((a, b) => b - a)) yield [block, () => runsIn(block)];
}

function* pinnedRuns(
  store: BlockStore,
  filter: RunFilter,
  keys: readonly KeyFilter[],
): Generator<RunRecord> {
  if (filter.pinned === false) return;
  // Unless only pinned runs are wanted, those whose blocks still exist are found there.
  const below = filter.pinned === true ? Infinity : store.oldest;
  for (const id of pinnedIds(store, filter.before ?? Infinity, below)) {
    const run = pinnedRun(store, id);
    if (run === undefined || !matchesRecord(run, filter)) continue;
    const events = keys.length === 0 ? [] : (pinnedTrace(store, id)?.events ?? []);
    if (
      hasAccessed(
        events.filter(({ of }) => of === undefined),
        keys,
      )
    )
      yield run;
  }
}

/** Copies the strings, because a slice would keep its whole block in memory. */
const detached = (run: RunRecord): RunRecord => structuredClone(listed(run));

export function findRuns(store: BlockStore, filter: RunFilter, limit: number): RunPage {
  const keys = [...keyFilter('change', filter.wrote), ...keyFilter('read', filter.read)];
  const [leading, ...otherKeys] = keys;
  let found = [
    ...pinnedRuns(store, filter, keys)
      .take(limit + 1)
      .map(detached),
  ];
  const page = (reached: number): RunPage => {
    const sure = found.filter(({ ordinal }) => ordinal >= reached);
    const runs = sure.slice(0, limit).map((run) => ({ ...run, isPinned: isPinned(store, run.id) }));
    return { runs, reached: sure.length > limit ? (runs.at(-1)?.ordinal ?? 0) : reached };
  };
  if (filter.pinned === true) return page(0);
  const isWanted = (run: RunRecord): boolean =>
    matchesRecord(run, filter) &&
    found.every(({ id }) => id !== run.id) &&
    (filter.pinned === undefined || !isPinned(store, run.id)) &&
    (otherKeys.length === 0 ||
      hasAccessed(
        eventsOfRun(store, run).map(({ record }) => record()),
        otherKeys,
      ));
  const isLate = searchDeadline();
  for (const [block, runsOf] of leading === undefined
    ? byRecord(store, filter)
    : byKey(store, filter, leading)) {
    const reached = store.lastOrdinalAt(block) + 1;
    const isFull = (found[limit]?.ordinal ?? 0) >= reached;
    if (isFull || (isLate() && reached < (filter.before ?? Infinity))) return page(reached);
    const more = runsOf()
      .filter(isWanted)
      .toSorted(newestFirst)
      .slice(0, limit + 1)
      .map(detached);
    found = [...found, ...more].toSorted(newestFirst).slice(0, limit + 1);
  }
  return page(0);
}
