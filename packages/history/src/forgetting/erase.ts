/**
 * Takes runs and the past of keys out of a history: on request, or by age. Each step is one transaction, and
 * all of it can be repeated.
 */
import { hasRunFailed, retryIdOf, type RunRecord, runText } from '@stormglass/control';
import { copyOfText, type InvocationId, type Key, segmentOfId } from '@stormglass/core';
import { type BlockStore, termsOfRun } from '../store/block-store.ts';
import { compress } from '../store/database.ts';
import {
  NO_KEY,
  type PastValue,
  pastValueNames,
  type PastValueOwners,
  removePastValues,
} from '../store/past-values.ts';
import { eventsWith, parseLine, type StoredEvent } from '../store/stored-events.ts';
import { pinnedIds, pinnedTrace } from '../traces/pins.ts';
import { type KeyChoice, keyOfEvent, matcherOf } from './key-choice.ts';
import { outlineOf } from './run-outline.ts';
import { blocksWithKeys, keyFinderOf, oldestFirst } from './survey.ts';

/** The fields of an event about a key that have its value, or a part of it. */
const VALUE_FIELDS: ReadonlySet<string> = new Set([
  'preview',
  'values',
  'added',
  'amountBefore',
  'amountAfter',
]);
/** A family is followed over so many retries. */
const RETRIES_MAX = 50;

const withoutValues = <T>(event: T): T =>
  JSON.parse(
    JSON.stringify(event, (name, value: unknown) => (VALUE_FIELDS.has(name) ? undefined : value)),
  );

const runOfLine = (line: string): string => line.split(' ', 4)[3] ?? '-';

/** @returns `undefined` if no line changes */
function changedLines(
  store: BlockStore,
  block: number,
  change: (line: string) => readonly string[],
): string | undefined {
  const text = store.eventsOf(block);
  const changed = text === '' ? text : text.split('\n').flatMap(change).join('\n');
  return changed === text ? undefined : changed;
}

function* erasePastValues(
  store: BlockStore,
  isErased: (name: Omit<PastValue, 'text'>) => boolean,
  among?: PastValueOwners,
): Generator<undefined> {
  const { database } = store;
  for (const names of pastValueNames(database, among)) {
    database.erasing(() => removePastValues(database, names.filter(isErased)));
    yield;
  }
}

const runOfResponse = (etag: string): InvocationId => segmentOfId(etag.split(' ', 1).join('')).run;

/** A pin has a copy of its trace, with what other runs did to its keys. */
function eraseInPin(
  store: BlockStore,
  id: InvocationId,
  runs: ReadonlySet<unknown>,
  isChosen: (key: Key) => boolean,
): void {
  const trace = pinnedTrace(store, id);
  if (trace === undefined || runs.has(id)) {
    store.database.statement('DELETE FROM pins WHERE id = ?').run(id);
    return;
  }
  const events = trace.events
    .filter((event) => !('invocation' in event && runs.has(event.invocation)))
    .map((event) => (isChosen(keyOfEvent(event) ?? NO_KEY) ? withoutValues(event) : event));
  const before = trace.before?.filter(
    ({ key, invocation }) => !isChosen(key) && !runs.has(invocation),
  );
  const text = JSON.stringify({ ...trace, events, before });
  if (text !== JSON.stringify(trace))
    store.database.statement('UPDATE pins SET trace = ? WHERE id = ?').run(compress(text), id);
}

export interface Erasure extends KeyChoice {
  readonly runs: readonly InvocationId[];
}

/** A run that stays keeps its events about the keys, without their values: its effects are read from them. */
export function* erase(store: BlockStore, erasure: Erasure): Generator<undefined, void> {
  const { database, newest: last } = store;
  const runs = new Set(erasure.runs);
  const [isChosen, hasKey] = [matcherOf(erasure), keyFinderOf(erasure)];
  const withKeys = blocksWithKeys(store, erasure);
  const withEvents = store.withAnyOf(erasure.runs.flatMap(termsOfRun));
  const linesOf = ({ seq, kind, invocation, text, record }: StoredEvent): readonly string[] => {
    const event = record();
    const head = `${seq} ${event.at} ${kind} ${invocation ?? '-'}`;
    if (!isChosen(keyOfEvent(event) ?? NO_KEY)) return [`${head} ${text}`];
    return invocation === undefined
      ? []
      : [`${head} ${JSON.stringify(withoutValues<unknown>(JSON.parse(text)))}`];
  };
  // Only its record names a run's first block. So if a record is lost, every block is read.
  const unfound = new Set(runs);
  const firstBlocks = new Set<number>();
  const withRecords = new Set<number>();
  const mayHaveRecords =
    runs.size === 0 ? [] : oldestFirst(store.withRecordsOf(erasure.runs), store.withoutNames());
  for (const block of mayHaveRecords) {
    for (const { id, firstBlock } of store.allRunsOf(block).filter((run) => runs.has(run.id))) {
      unfound.delete(id);
      firstBlocks.add(firstBlock);
      withRecords.add(block);
    }
    yield;
  }
  const affected =
    unfound.size === 0
      ? oldestFirst(firstBlocks, withRecords, withEvents, withKeys)
      : store.filled(last);
  for (const block of affected) {
    const clocks = store.clocksOf(block);
    const events = changedLines(store, block, (line) => {
      if (runs.has(runOfLine(line))) return [];
      return hasKey(line) ? parseLine(line, block, clocks).flatMap(linesOf) : [line];
    });
    database.erasing(() =>
      store.rewrite(block, (run) => (runs.has(run.id) ? undefined : run), events),
    );
    yield;
  }
  for (const id of pinnedIds(store, Infinity, Infinity)) {
    database.erasing(() => eraseInPin(store, id, runs, isChosen));
    yield;
  }
  yield* erasePastValues(
    store,
    ({ key, etag }) => (key === NO_KEY ? runs.has(runOfResponse(etag)) : isChosen(key)),
    erasure.prefixes.length > 0 ? undefined : erasure,
  );
  database.emptyLog();
}

/** The values that the block's merges have replaced. */
const replacedIn = (store: BlockStore, block: number): Omit<PastValue, 'text'>[] =>
  eventsWith(store, block, ' storage.merged ').flatMap(({ record }) => {
    const event = record();
    return event.kind === 'storage.merged' && event.replaces !== undefined
      ? { key: event.key, etag: event.replaces }
      : [];
  });

/**
 * Erases what has ended before a time, in milliseconds since 1970. A run that stays keeps its whole trace.
 * @param spared the runs that stay beside the pinned ones, each with the earlier runs of its family
 * @param outlined of these runs the outline stays, unless they stay whole
 * @returns the failed runs among the erased ones, and the runs that were reduced to their outline
 */
export function* expire(
  store: BlockStore,
  beforeMs: number,
  spared: readonly InvocationId[],
  outlined: readonly InvocationId[] = [],
): Generator<undefined, readonly InvocationId[]> {
  const { database } = store;
  const last = database.number(
    'SELECT id FROM blocks WHERE closed_ms < ? ORDER BY closed_ms DESC LIMIT 1',
    beforeMs,
  );
  const kept = new Set([...spared, ...pinnedIds(store, Infinity, Infinity)]);
  const later = database
    .statement('SELECT id FROM blocks WHERE id > ? AND min_started_ms < ?')
    .all(last, beforeMs);
  for (const { id: block } of last === 0 ? [] : later) {
    for (const { id, startedAtMs } of store.allRunsOf(Number(block)))
      if (startedAtMs < beforeMs) kept.add(id);
    yield;
  }
  const stays = (run: RunRecord): boolean => {
    for (let [id, retries] = [run.id, 0]; !kept.has(id); id = retryIdOf(id), retries += 1)
      if (!hasRunFailed(run) || retries === RETRIES_MAX) return false;
    return true;
  };
  const withOutline = new Set(outlined);
  const remainderOf = (run: RunRecord): RunRecord | undefined => {
    if (kept.has(run.id)) return run;
    if (!withOutline.has(run.id)) return undefined;
    const outline = outlineOf(run);
    return runText(outline) === runText(run) ? run : outline;
  };
  const changedRuns: InvocationId[] = [];
  // A run's events lie before its record, so those of the runs that stay have to be known first.
  for (const block of store.filled(last)) {
    for (const run of store.allRunsOf(block)) if (stays(run)) kept.add(copyOfText(run.id));
    yield;
  }
  const erased = new Set<InvocationId>();
  let hasChanged = false;
  for (const block of store.filled(last)) {
    const changed = store.allRunsOf(block).filter((run) => remainderOf(run) !== run);
    const gone = changed.filter(({ id }) => !withOutline.has(id));
    const events = changedLines(store, block, (line) => (kept.has(runOfLine(line)) ? [line] : []));
    if (changed.length > 0 || events !== undefined) {
      for (const { invocation = '' } of eventsWith(store, block, ' fetch.finished '))
        if (!kept.has(invocation)) erased.add(copyOfText(invocation));
      for (const run of changed)
        if (hasRunFailed(run) || withOutline.has(run.id)) changedRuns.push(copyOfText(run.id));
      database.erasing(() => {
        removePastValues(database, replacedIn(store, block));
        store.rewrite(block, remainderOf, events);
        database
          .statement(
            'UPDATE dropped SET runs = runs + ?, until_ms = max(until_ms, (SELECT closed_ms FROM blocks WHERE id = ?))',
          )
          .run(gone.length, block);
      });
      hasChanged = true;
    }
    yield;
  }
  if (erased.size > 0)
    yield* erasePastValues(
      store,
      ({ key, etag }) => key === NO_KEY && erased.has(runOfResponse(etag)),
    );
  if (hasChanged) database.emptyLog();
  return changedRuns;
}
