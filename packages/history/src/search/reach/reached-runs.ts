/**
 * Loads the runs that a search for a version's reach meets, and turns them into rows.
 */
import { type EventRecord, lastAttemptsIn, type ReachRow } from '@stormglass/contract';
import { LISTED_LENGTH_MAX, type RunRecord } from '@stormglass/control';
import type { InvocationId, Key } from '@stormglass/core';
import { isSafeRequest } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import { type BlockStore } from '../../store/block-store.ts';
import {
  blocksOfRuns,
  parseLine,
  type RecordOf,
  type StoredEvent,
} from '../../store/stored-events.ts';

export interface ReachSearch {
  readonly key: Key;
  readonly etag: string;
  /** Whether the store has this version now, so that it exists even if the history does not know it. */
  readonly isCurrent: boolean;
  readonly direction: 'forward' | 'back';
  readonly skippedPrefixes: readonly string[];
  /** The ids of the functions and DAGs whose runs are left out. */
  readonly skippedTargets: readonly string[];
  /** The runs that have events, but no record in the history yet. */
  readonly unrecorded?: readonly RunRecord[] | undefined;
  /** The time left for the search. */
  readonly leftMs: number;
}

export const REACHED_RUNS_MAX = 10_000;
const INDEXED_BLOCKS_MAX = 32;

export interface Timed<Record> {
  readonly event: StoredEvent;
  readonly record: Record;
}

export interface ReachedRun {
  readonly run: RunRecord;
  /** The reads that count: those of the last attempts, and of abandoned ones that sent something. */
  readonly reads: readonly Timed<RecordOf<'cache.read'>>[];
  readonly merges: readonly Timed<RecordOf<'storage.merged'>>[];
  /** For each key that it wrote, the block of the first write. No other run read the write before that. */
  readonly writeBlocks: ReadonlyMap<Key, number>;
  readonly requests: readonly Timed<RecordOf<'fetch.finished'>>[];
  /** The runs that have resumed it. */
  readonly resumers: readonly InvocationId[];
  readonly hasStarted: boolean;
  readonly isTruncated: boolean;
}

const KINDS = new Set([
  'invocation.started',
  'invocation.resumed',
  'cache.read',
  'cache.write',
  'storage.merged',
  'fetch.finished',
  'function.deferred',
  'events.omitted',
]);

function reachedRunOf(run: RunRecord, events: readonly StoredEvent[]): ReachedRun {
  const all = events.map((event) => ({ event, record: event.record() }));
  const ofKind = <Kind extends EventRecord['kind']>(kind: Kind) =>
    all.filter((one): one is Timed<RecordOf<Kind>> => one.record.kind === kind);
  const requests = ofKind('fetch.finished').filter(({ record }) => record.notSent === undefined);
  const attemptOf = ({ segment, attempt }: RecordOf<'cache.read' | 'fetch.finished'>): string =>
    `${segment} ${attempt}`;
  const sending = new Set(
    requests.flatMap(({ record }) => (isSafeRequest(record) ? [] : attemptOf(record))),
  );
  const last = new Set(lastAttemptsIn(all.map(({ record }) => record)));
  return {
    run,
    reads: ofKind('cache.read').filter(
      ({ record }) => last.has(record) || sending.has(attemptOf(record)),
    ),
    merges: ofKind('storage.merged').filter(
      ({ record }) => record.etag !== record.replaces || record.incomingEtag !== undefined,
    ),
    writeBlocks: new Map(
      ofKind('cache.write')
        .toReversed()
        .map(({ event, record }) => [record.key, event.block]),
    ),
    requests,
    resumers: ofKind('invocation.resumed').flatMap(({ record }) => record.caller ?? []),
    hasStarted: ofKind('function.deferred').length > 0,
    isTruncated: ofKind('events.omitted').length > 0,
  };
}

export class ReachedRuns {
  /** Whether the search has met a run that is neither in the history nor among `unrecorded`. */
  hasUnknown = false;
  readonly #store: BlockStore;
  readonly #search: ReachSearch;
  readonly #unrecorded: ReadonlyMap<InvocationId, RunRecord>;
  readonly #loaded = new Map<InvocationId, ReachedRun | undefined>();
  /** A block's lines by their run. The runs that a search meets one after another mostly share blocks. */
  readonly #lines = new LRUCache<number, ReadonlyMap<string, readonly string[]>>({
    max: INDEXED_BLOCKS_MAX,
  });

  constructor(store: BlockStore, search: ReachSearch) {
    this.#store = store;
    this.#search = search;
    this.#unrecorded = new Map(search.unrecorded?.map((run) => [run.id, run]));
  }

  readonly skipsKey = (key: Key): boolean =>
    this.#search.skippedPrefixes.some((prefix) => key.startsWith(prefix));

  /** `undefined` for a run that is unknown, skipped, or a dry run. */
  get(id: InvocationId): ReachedRun | undefined {
    if (!this.#loaded.has(id)) this.#loaded.set(id, this.#load(id));
    return this.#loaded.get(id);
  }

  #load(id: InvocationId): ReachedRun | undefined {
    const store = this.#store;
    const ended = store.find(id);
    const run = ended?.run ?? this.#unrecorded.get(id);
    this.hasUnknown ||= run === undefined;
    if (
      run === undefined ||
      run.isDryRun === true ||
      this.#search.skippedTargets.includes(run.program.id)
    )
      return undefined;
    const events = blocksOfRuns(store, [{ run, block: ended?.block ?? store.newest }])
      .toSorted((a, b) => a - b)
      .flatMap((block) => {
        const lines = this.#linesOf(block).get(id) ?? [];
        const clocks = lines.length === 0 ? undefined : store.clocksOf(block);
        return clocks === undefined ? [] : lines.flatMap((line) => parseLine(line, block, clocks));
      });
    return reachedRunOf(
      run,
      events.filter(({ kind }) => KINDS.has(kind)),
    );
  }

  #linesOf(block: number): ReadonlyMap<string, readonly string[]> {
    const lines =
      this.#lines.get(block) ??
      Map.groupBy(this.#store.eventsOf(block).split('\n'), (line) => line.split(' ', 4)[3] ?? '');
    this.#lines.set(block, lines);
    return lines;
  }
}

export const isoOf = (timeUs: number): string => new Date(timeUs / 1_000).toISOString();

type Row<Kind extends ReachRow['kind']> = Extract<ReachRow, { kind: Kind }>;

/**
 * `group` is the id of the run's function or DAG, and its name at the time. The server knows its name now.
 */
export function runRow(run: RunRecord, step: number, via: Row<'run'>['via']): Row<'run'> {
  const { id: invocation, program, status } = run;
  const isShown = run.arguments !== '' && run.arguments.length <= LISTED_LENGTH_MAX;
  return {
    ...{
      step,
      kind: 'run',
      group: `${program.id} ${program.name}`,
      target: program.kind,
      invocation,
      status,
    },
    arguments: isShown ? JSON.parse(run.arguments) : undefined,
    via,
    at: isoOf(run.startedAtMs * 1_000),
  };
}

export const groupOfKey = (key: Key): string => key.slice(0, key.indexOf(':') + 1) || key;

function groupOfRequest({ method, url }: RecordOf<'fetch.finished'>): string {
  const [, origin = '', path = ''] = /^([^/]*\/\/[^/?#]*)?([^?#]*)/u.exec(url) ?? [];
  return `${method} ${origin}${path.replaceAll(/[^/]*\d[^/]*/gu, '*')}`;
}

/**
 * One row for each request, at the step of the first run that sent it.
 * @param runs in the order of their steps
 */
export function requestRows(
  runs: readonly (readonly [ReachedRun, step: number])[],
  takes: (request: RecordOf<'fetch.finished'>) => boolean,
): readonly Row<'request'>[] {
  const rows = new Map<string, Row<'request'>>();
  for (const [{ run, requests }, step] of runs) {
    // Each attempt that gets a response reports it.
    const numbered = new Map(
      requests.map((one) => {
        const { segment, request = `unanswered ${one.event.seq}` } = one.record;
        return [`${run.id} ${segment} ${request}`, one];
      }),
    );
    for (const [number, { event, record }] of numbered) {
      if (!takes(record)) continue;
      const { method, url, idempotencyKey, delivery, status = null } = record;
      const id = idempotencyKey ? JSON.stringify([method, url, idempotencyKey]) : number;
      const first = {
        step,
        kind: 'request',
        group: groupOfRequest(record),
        invocation: run.id,
        url,
      } as const;
      const row = rows.get(id) ?? { ...first, responses: [], at: isoOf(event.timeUs) };
      rows.set(id, { ...row, delivery, responses: [...row.responses, status] });
    }
  }
  return [...rows.values()];
}
