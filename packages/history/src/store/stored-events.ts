/**
 * Finds events in blocks. Lines are selected by text search and parsed on demand.
 */
import {
  droppedWritesOf,
  type EventKind,
  eventKinds,
  type EventRecord,
  encodedEntry,
  entriesOf,
  isHiddenInRunLines,
  lettersOf,
  lineEvents,
  RUN_LINE,
} from '@stormglass/contract';
import { recordOf, type RunRecord } from '@stormglass/control';
import type { InvocationId, Key } from '@stormglass/core';
// The history's thread loads only the limits, and none of the roles.
import { migrateEventText, unpackReads } from '@stormglass/migrations';
import {
  ATTEMPT_TIMEOUT_MS_DEFAULT,
  REGISTRATION_PACE,
  SILENT_ATTEMPT_TIMEOUTS,
} from '@stormglass/runtime/limits';
import { type BlockStore, termsOfRun } from './block-store.ts';
import { eventLineOf, keyTerm, type Block } from './block.ts';

export type RecordOf<Kind extends EventKind> = Extract<EventRecord, { kind: Kind }>;

export interface StoredEvent {
  readonly block: number;
  /** Identifies a start of the server. `seq`, `at` and version vectors compare only within one start. */
  readonly epochMs: number;
  readonly seq: number;
  /** Microseconds since 1970. */
  readonly timeUs: number;
  readonly kind: EventKind;
  readonly invocation: InvocationId | undefined;
  readonly text: string;
  readonly record: () => EventRecord;
}

const kinds = new Map<string, EventKind>(eventKinds.map((kind) => [kind, kind]));

/** The events of a line that contain `part`. That is all of them, unless it has several. */
export function parseLine(
  line: string,
  block: number,
  clocks: Pick<Block, 'epochMs' | 'driftMs'>,
  part = '',
): readonly StoredEvent[] {
  const { epochMs, driftMs } = clocks;
  const [first, at, kindText = '', id] = line.split(' ', 4);
  if (kindText === RUN_LINE) {
    const text = line.slice(line.indexOf('{'));
    const entry = encodedEntry(
      { at: Number(at), kind: RUN_LINE, invocation: id, text },
      'A worker',
    );
    return entriesOf(entry).flatMap((event, index) => {
      const single = eventLineOf(Number(first) + index, event);
      return single.includes(part) ? parseLine(single, block, clocks) : [];
    });
  }
  const kind = kinds.get(kindText) ?? 'log';
  const invocation = id === '-' ? undefined : id;
  const eventOf = (seq: number, text: string): StoredEvent => {
    let record: EventRecord | undefined;
    return {
      block,
      epochMs,
      seq,
      timeUs: Math.round((epochMs + driftMs) * 1_000 + Number(at)),
      kind,
      invocation,
      text,
      record: () =>
        (record ??= recordOf(
          seq,
          encodedEntry(
            { at: Number(at), kind, invocation, text: migrateEventText(kind, text) },
            'A worker',
          ),
        )),
    };
  };
  const textAt = line.indexOf('{');
  const texts = kind === 'cache.read' ? unpackReads(line.slice(textAt)) : [line.slice(textAt)];
  return texts.flatMap((text, index) =>
    texts.length === 1 || (line.slice(0, textAt) + text).includes(part)
      ? eventOf(Number(first) + index, text)
      : [],
  );
}

function* linesWith(text: string, part: string): Generator<string> {
  // A line has no line break, and such a part would match between two lines.
  if (part.includes('\n')) return;
  for (let at = text.indexOf(part); at >= 0 && at < text.length;) {
    const lineBreak = text.indexOf('\n', at);
    const end = lineBreak < 0 ? text.length : lineBreak;
    yield text.slice(text.lastIndexOf('\n', at) + 1, end);
    at = text.indexOf(part, end + 1);
  }
}

const isRunLine = (line: string): boolean => line.split(' ', 3)[2] === RUN_LINE;

/** Whether a run line has an event of such a kind, which its letters tell. */
const hasKind = (line: string, isWanted: (kind: string) => boolean): boolean =>
  new Set(lettersOf(line.slice(line.indexOf('{'))))
    .values()
    .some((letter) => isWanted(lineEvents[letter]?.kind ?? ''));

/**
 * In the order of the log.
 * @param part a kind or an id after a space, or the start of a field, with its name
 */
export function eventsWith(store: BlockStore, block: number, part: string): readonly StoredEvent[] {
  const text = store.eventsOf(block);
  const clocks = store.clocksOf(block);
  const eventsIn = (lines: IteratorObject<string>): StoredEvent[] =>
    lines.flatMap((line) => parseLine(line, block, clocks, part)).toArray();
  if (!isHiddenInRunLines(part)) return eventsIn(linesWith(text, part));
  const mayHavePart = (line: string): boolean =>
    part.startsWith('"') || hasKind(line, (kind) => part.includes(kind));
  return [
    ...eventsIn(linesWith(text, part).filter((line) => !isRunLine(line))),
    ...eventsIn(
      linesWith(text, ` ${RUN_LINE} `).filter((line) => isRunLine(line) && mayHavePart(line)),
    ),
  ].toSorted((a, b) => a.seq - b.seq);
}

/** Like {@link eventsWith}, without those in run lines, which are the dearest to parse. */
export function singleEventsWith(
  store: BlockStore,
  block: number,
  part: string,
): readonly StoredEvent[] {
  const clocks = store.clocksOf(block);
  return linesWith(store.eventsOf(block), part)
    .flatMap((line) => (isRunLine(line) ? [] : parseLine(line, block, clocks, part)))
    .toArray();
}

/** The events of these runs that have one of these kinds, in the order of the log. */
export function eventsOfRunsIn(
  store: BlockStore,
  block: number,
  runs: Pick<ReadonlySet<InvocationId>, 'has'>,
  wanted: ReadonlySet<string>,
): readonly StoredEvent[] {
  const text = store.eventsOf(block);
  const clocks = store.clocksOf(block);
  const events: StoredEvent[] = [];
  for (let start = 0; start < text.length;) {
    const lineBreak = text.indexOf('\n', start);
    const end = lineBreak < 0 ? text.length : lineBreak;
    const kindAt = text.indexOf(' ', text.indexOf(' ', start) + 1) + 1;
    const idAt = text.indexOf(' ', kindAt) + 1;
    if (runs.has(text.slice(idAt, text.indexOf(' ', idAt)))) {
      const [kind, line] = [text.slice(kindAt, idAt - 1), text.slice(start, end)];
      if (kind === RUN_LINE ? hasKind(line, (one) => wanted.has(one)) : wanted.has(kind))
        for (const event of parseLine(line, block, clocks))
          if (wanted.has(event.kind)) events.push(event);
    }
    start = end + 1;
  }
  return events;
}

/** The kinds in which `key` is a storage key. In other events it may be an argument of that name. */
const keyedKinds = {
  read: new Set<EventKind>(['cache.read']),
  change: new Set<EventKind>([
    'cache.write',
    'cache.update',
    'cache.evicted',
    'storage.merged',
    'storage.gossip',
    'storage.replicated',
  ]),
};
export type Access = keyof typeof keyedKinds;

const keyField = (key: Key): string => `"key":${JSON.stringify(key)}`;

const keyValue = /"key":(?<key>"(?:[^"\\]|\\.)*")/su;

/** The key of an event about one, as JSON text, without parsing the event. */
export const keyTextOf = ({ text }: StoredEvent): string => keyValue.exec(text)?.[1] ?? '';

/**
 * How long a cache may keep serving a version that storage has replaced: its lease, and the grace that
 * storage adds to it at the default timeout of attempts.
 */
export const STALE_MS_MAX =
  REGISTRATION_PACE.leaseMs + SILENT_ATTEMPT_TIMEOUTS * ATTEMPT_TIMEOUT_MS_DEFAULT;

export const eventsOfKeyIn = (
  store: BlockStore,
  block: number,
  access: Access,
  key: Key,
): readonly StoredEvent[] =>
  eventsWith(store, block, keyField(key)).filter(({ kind }) => keyedKinds[access].has(kind));

/** Newest first, from the block `last` back to `first`. */
export function* eventsOfKey(
  store: BlockStore,
  access: Access,
  key: Key,
  { first, last }: { readonly first?: number | undefined; readonly last: number },
): Generator<StoredEvent> {
  for (const block of store.withTerm(keyTerm(access, JSON.stringify(key)), first, last)) {
    yield* eventsOfKeyIn(store, block, access, key).toReversed();
  }
}

/** The longest timeout of a run. Stands in for the age of a run that has not ended. */
export const RUN_MS_MAX = 600_000;
/** A run whose events have not come by then stays unjudged. */
export const EVENTS_AWAITED_MS = 15_000;

/** Events of a run may reach the log this long after its answer. */
const LATE_EVENTS_MS = 60_000;
/** The last block that can have events of a run that ended in the block `end`. */
function lastBlockAfter(store: BlockStore, end: number): number {
  const closedMs = store.database.number('SELECT closed_ms FROM blocks WHERE id = ?', end);
  return Math.max(end, store.openAt(closedMs + LATE_EVENTS_MS));
}

/** An ended run, as far as the search for its events needs it. */
export interface LocatedRun {
  readonly run: Pick<RunRecord, 'id' | 'firstBlock' | 'startedAtMs'>;
  readonly block: number;
}

/** The blocks that have events of these runs. */
export function blocksOfRuns(store: BlockStore, runs: readonly LocatedRun[]): readonly number[] {
  const queries = [...Map.groupBy(runs, ({ block }) => block)].flatMap(([end, ended]) => {
    const last = lastBlockAfter(store, end);
    return ended.flatMap(({ run }) =>
      termsOfRun(run.id).map((term) => ({ term, first: run.firstBlock + 1, last })),
    );
  });
  return [...new Set(runs.map(({ run }) => run.firstBlock)).union(store.withAnyTerm(queries))];
}

/** In the order of the log. */
export function eventsOfRun(
  store: BlockStore,
  { id, firstBlock }: Pick<RunRecord, 'id' | 'firstBlock'>,
): readonly StoredEvent[] {
  // The warning about a `cloud.resume` may come at any time after its sender's end.
  const later = store.withRun(id, firstBlock + 1, store.newest);
  return [firstBlock, ...later]
    .flatMap((block) => eventsWith(store, block, ` ${id} {`))
    .filter(({ invocation }) => invocation === id);
}

/** The ends of the calls whose writes were dropped. */
export const dropsIn = (store: BlockStore, block: number): readonly StoredEvent[] =>
  eventsWith(store, block, '"dropped":true').filter(({ kind }) => kind === 'function.finished');

/** The write events of the key that the merge's run emitted before that merge, and did not drop. */
export function writesBehind(
  store: BlockStore,
  merged: StoredEvent,
  key: Key,
): readonly StoredEvent[] {
  const { invocation, block } = merged;
  if (invocation === undefined) return [];
  const first = store.find(invocation)?.run.firstBlock ?? block;
  const field = keyField(key);
  const blocks = [first, ...store.withRun(invocation, first + 1, block)];
  const isEarlier = (event: StoredEvent): boolean =>
    event.invocation === invocation && event.seq < merged.seq;
  const writes = blocks
    .flatMap((blockId) => eventsWith(store, blockId, field))
    .filter((event) => event.kind === 'cache.write' && isEarlier(event));
  const drops = blocks.flatMap((blockId) => dropsIn(store, blockId)).filter(isEarlier);
  if (drops.length === 0) return writes;
  const inOrder = [...writes, ...drops].toSorted((a, b) => a.seq - b.seq);
  const dropped = droppedWritesOf(inOrder.map(({ record }) => record()));
  return writes.filter(({ record }) => !dropped.has(record()));
}

/** A search blocks appends, so after this time it returns a result marked as partial. */
const SEARCH_MS_MAX = 1_000;

/** Starts the clock of a search. The function returns true once the time is up. */
export function searchDeadline(): () => boolean {
  const untilMs = performance.now() + SEARCH_MS_MAX;
  return () => performance.now() > untilMs;
}

/** Only events about several siblings have this field, and only registers have siblings. */
export const SIBLINGS_FIELD = '"values":[';
