/**
 * A log entry: parsed metadata plus a body kept as text or as an object. The other form is made on first
 * use, because most events are never looked at.
 */
import type * as z from 'zod';
import {
  type InvocationId,
  segmentOfId,
  type SpaceId,
  type StorageId,
  type WorkerId,
} from '@stormglass/core';
import { cacheRead } from './cache-events.ts';
import { becauseOf } from './read-sentences.ts';
import {
  expandRunLine,
  HIT_SEPARATOR,
  lettersOf,
  type ReadOutcome,
  RUN_LINE,
  type RunLine,
  textOfRunLine,
} from './run-line.ts';
import { type EventKind, runtimeEvent, type RuntimeEvent } from './runtime-event.ts';

export interface CountedRead {
  readonly worker: WorkerId;
  readonly outcome: ReadOutcome;
}

export interface LogEntry {
  /** Microseconds since the cluster started. */
  readonly at: number;
  readonly kind: EventKind | typeof RUN_LINE;
  readonly invocation: InvocationId | undefined;
  /**
   * The number of events. Only a run line may have more than 1, and its `event` and `text` need
   * {@link entriesOf} first.
   */
  readonly count: number;
  /** Set if `kind` is `run-line`. It has the text of every version that it names. */
  readonly line?: RunLine | undefined;
  /** For a `cache.read`, the fields that totals count, available without parsing the text. */
  readonly read: CountedRead | undefined;
  /** For a `storage.merged`, the storage node. */
  readonly mergedAt: StorageId | undefined;
  /** The length of the text as emitted or received, in characters. */
  readonly length: number;
  readonly event: () => RuntimeEvent;
  /** JSON text of the event, an object. */
  readonly text: () => string;
  /** The text as received, not validated. A read may lack `because` and `held`. */
  readonly rawText: () => string;
  /** The worker that emitted the event; absent for an event of this process. */
  readonly worker?: WorkerId | undefined;
  /** Absent for events of `main` and of the whole cluster. Neither the event nor its text has this field. */
  readonly space?: SpaceId | undefined;
}

/** A class, because the log retains tens of thousands of entries and closures would double their size. */
class LocalEvent implements LogEntry {
  readonly at: number;
  readonly kind: EventKind;
  readonly invocation: InvocationId | undefined;
  readonly space: SpaceId | undefined;
  readonly count = 1;
  readonly #event: RuntimeEvent;
  #text: string | undefined;

  constructor(at: number, event: RuntimeEvent, space?: SpaceId) {
    this.at = at;
    this.kind = event.kind;
    this.invocation = 'invocation' in event ? event.invocation : undefined;
    this.space = space;
    this.#event = event;
  }

  get length(): number {
    return this.text().length;
  }

  get read(): CountedRead | undefined {
    return this.#event.kind === 'cache.read' ? this.#event : undefined;
  }

  get mergedAt(): StorageId | undefined {
    return this.#event.kind === 'storage.merged' ? this.#event.storage : undefined;
  }

  event(): RuntimeEvent {
    return this.#event;
  }

  text(): string {
    this.#text ??= JSON.stringify(this.#event);
    return this.#text;
  }

  rawText(): string {
    return this.text();
  }
}

/** An event that happened in this process. */
export function logEntry(at: number, emitted: EmittedEvent): EventEntry {
  if (emitted.space === undefined) return new LocalEvent(at, publicEventOf(emitted));
  const { space, ...event } = emitted;
  return new LocalEvent(at, publicEventOf(event), space);
}

/** The entry of exactly one event. */
export type EventEntry = LogEntry & { readonly kind: EventKind };

export interface EncodedEntry {
  readonly at: number;
  readonly kind: LogEntry['kind'];
  readonly invocation?: InvocationId | undefined;
  /** Set for a `cache.read`. */
  readonly outcome?: ReadOutcome | undefined;
  /** Set for a `storage.merged` of another machine. */
  readonly mergedAt?: StorageId | undefined;
  /** Set if the text has lost its field `space` already. */
  readonly space?: SpaceId | undefined;
  readonly text: string;
  /** The hits of a run line, if `text` is only its head. */
  readonly hits?: readonly string[] | undefined;
}

type EncodedEvent = EncodedEntry & { readonly kind: EventKind };

const isOfOneKind = (encoded: EncodedEntry): encoded is EncodedEvent => encoded.kind !== RUN_LINE;

/** Workers put `space` first, so that the server finds it without parsing the event. */
const SPACE_FIELD = /^\{"space":"([^"]+)",/u;

class RemoteEvent implements LogEntry {
  readonly at: number;
  readonly kind: EventKind;
  readonly invocation: InvocationId | undefined;
  readonly count = 1;
  readonly length: number;
  readonly mergedAt: StorageId | undefined;
  readonly worker: WorkerId;
  readonly space: SpaceId | undefined;
  readonly #outcome: ReadOutcome | undefined;
  /** The text as received, until `text()` replaces it with the public form. */
  #text: string;
  #isNormalized = false;
  #event: RuntimeEvent | undefined;

  constructor(
    { at, kind, invocation, outcome, mergedAt, space, text }: EncodedEvent,
    worker: WorkerId,
  ) {
    this.at = at;
    this.kind = kind;
    this.invocation = invocation;
    this.length = text.length;
    const field = SPACE_FIELD.exec(text);
    this.space = space ?? field?.[1];
    this.mergedAt = mergedAt;
    this.#text = field === null ? text : `{${text.slice(field[0].length)}`;
    this.worker = worker;
    this.#outcome = outcome;
  }

  get read(): CountedRead | undefined {
    if (this.#outcome === undefined) return undefined;
    return { worker: this.worker, outcome: this.#outcome };
  }

  event(): RuntimeEvent {
    this.#event ??= this.#read();
    return this.#event;
  }

  text(): string {
    const event = this.event();
    if (!this.#isNormalized) this.#text = JSON.stringify(event);
    this.#isNormalized = true;
    return this.#text;
  }

  rawText(): string {
    return this.#text;
  }

  #read(): RuntimeEvent {
    const { kind, invocation } = this;
    const encoded = { kind, invocation, text: this.#text };
    return parseEvent(encoded) ?? unreadable(encoded, this.worker);
  }
}

class RunLineEntry implements LogEntry {
  readonly at: number;
  readonly kind = RUN_LINE;
  readonly invocation: InvocationId | undefined;
  readonly count: number;
  readonly length: number;
  readonly line: RunLine;
  readonly worker: WorkerId;
  readonly space: SpaceId | undefined;
  readonly read = undefined;
  readonly mergedAt = undefined;

  constructor({ at, invocation, space, text, hits }: EncodedEntry, worker: WorkerId) {
    const field = SPACE_FIELD.exec(text);
    const own = field === null ? text : `{${text.slice(field[0].length)}`;
    const parts = hits === undefined ? own.split(HIT_SEPARATOR) : undefined;
    const head = parts?.shift() ?? own;
    // A line without its letters reads as one damaged event.
    this.line = { letters: lettersOf(head) ?? 's', head, hits: hits ?? parts ?? [] };
    this.at = at;
    this.invocation = invocation;
    this.count = this.line.letters.length;
    this.length = head.length;
    for (const hit of this.line.hits) this.length += hit.length + 1;
    this.worker = worker;
    this.space = space ?? field?.[1];
  }

  event(): RuntimeEvent {
    throw new Error('A run line has to be expanded first');
  }

  text(): string {
    return JSON.stringify(this.event());
  }

  rawText(): string {
    return textOfRunLine(this.line);
  }
}

/**
 * An event or a run line received from a worker or another machine, parsed on first use. If the text is
 * invalid or contradicts its metadata, the event reads as an error log line.
 */
export const encodedEntry = (encoded: EncodedEntry, worker: WorkerId): LogEntry =>
  isOfOneKind(encoded)
    ? new RemoteEvent(entryOfRun(encoded), worker)
    : new RunLineEntry(encoded, worker);

/** Roles know a later segment by an id of its own. Its events name the run, and the segment's number. */
function entryOfRun(encoded: EncodedEvent): EncodedEvent {
  const { invocation } = encoded;
  if (invocation?.includes('~') !== true) return encoded;
  const { run, segment } = segmentOfId(invocation);
  const fields = `"invocation":"${run}","segment":${segment}`;
  const text = encoded.text.replace(`"invocation":"${invocation}"`, () => fields);
  return { ...encoded, invocation: run, text };
}

function eventOfRun(event: EmittedEvent): EmittedEvent {
  if (!('invocation' in event) || event.invocation?.includes('~') !== true) return event;
  const { run, segment } = segmentOfId(event.invocation);
  const fields = { invocation: run, segment };
  return { ...event, ...fields };
}

/** One entry for each event that this one stands for. */
export function entriesOf(entry: LogEntry): readonly EventEntry[] {
  if (isOneEvent(entry)) return [entry];
  const { at, invocation = '', space, line, worker = '' } = entry;
  const events = line === undefined ? [] : expandRunLine(at, invocation, line);
  return events.map((event) => new RemoteEvent(entryOfRun({ ...event, space }), worker));
}

const isOneEvent = (entry: LogEntry): entry is EventEntry => entry.kind !== RUN_LINE;

type EntryText = Pick<EncodedEvent, 'kind' | 'invocation' | 'text'>;

function parseEvent({ kind, invocation, text }: EntryText): RuntimeEvent | undefined {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isEmittedEvent(json, kind)) return undefined;
  return ('invocation' in json ? json.invocation : undefined) === invocation
    ? publicEventOf(json)
    : undefined;
}

const unreadable = ({ kind, invocation = '' }: EntryText, worker: WorkerId): RuntimeEvent => ({
  kind: 'log',
  invocation,
  attempt: 0,
  worker,
  level: 'error',
  text: `${worker} reported an event of the kind ${kind} that cannot be read.`,
});

const emittedRead = cacheRead.partial({ because: true, held: true });

/**
 * An event as a role emits it. A read may omit `because`, and a plain hit also `held`: most events are
 * never looked at, so {@link publicEventOf} adds both on demand.
 */
export type EmittedEvent = (
  | Exclude<RuntimeEvent, { kind: 'cache.read' }>
  | z.infer<typeof emittedRead>
) & { readonly space?: SpaceId | undefined };

/** A guard, so that callers keep the original JSON: zod's output drops entries named `__proto__`. */
const isEmittedEvent = (json: unknown, kind: EventKind): json is EmittedEvent =>
  (kind === 'cache.read' ? emittedRead : runtimeEvent).safeParse(json).data?.kind === kind;

/** The event as the stream and traces show it. */
export function publicEventOf(emitted: EmittedEvent): RuntimeEvent {
  const event = eventOfRun(emitted);
  if (event.kind !== 'cache.read') return event;
  const { held = [{ source: 'local', verdict: 'served' }] } = event;
  const read = { ...event, held };
  return { ...read, because: event.because ?? becauseOf(read) };
}
