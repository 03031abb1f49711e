/**
 * The EventSink port of a worker, and the format of the batches that it sends to the server.
 *
 * The events of a run share a run line. Lines are numbered and sent at the end of the event-loop turn, behind
 * that turn's messages; each message carries the count of lines before it.
 *
 * A batch waits in the log for all causes that the worker has learnt by then. No two batches wait for each
 * other, because a turn handles only messages that were read before it began.
 */
import {
  type EmittedEvent,
  encodedEntry,
  type EventKind,
  eventKinds,
  type EventOfRun,
  fitsRunLine,
  HitNumbers,
  type LogEntry,
  NumberedHits,
  type PlainHits,
  type ReadOutcome,
  RUN_LINE,
  RunLineWriter,
  type TimedEvent,
} from '@stormglass/contract';
import type { InvocationId, WorkerId } from '@stormglass/core';
import { type CausalKnowledge, type Clock, type EventSink } from '@stormglass/runtime';

export interface EventOutboxOptions {
  readonly knowledge: CausalKnowledge;
  readonly clock: Clock;
  readonly omitsPreviews?: boolean | undefined;
  /** Sends a batch of `count` lines. `first` is the number of lines sent before. */
  readonly send: (first: number, count: number, lines: string) => void;
  /** Runs the callback just before the messages of the current turn are written. */
  readonly atTurnEnd: (callback: () => void) => void;
}

/**
 * Back-pressure: above this many characters of events that the server has not acknowledged, the
 * high-volume kinds are dropped.
 */
export const BACKLOG_LENGTH_MAX = 16 * 1024 * 1024;
/** Above this backlog all events are dropped, which bounds memory. */
const BACKLOG_LENGTH_HARD_MAX = 2 * BACKLOG_LENGTH_MAX;
/** Estimated length of an event that is not encoded yet, in characters, besides the text of a log line. */
const ESTIMATED_LENGTH = 300;
/** A batch of this estimated length is sent immediately: a whole turn's events may not fit into a frame. */
const BATCH_LENGTH_MAX = 1024 * 1024;

/** High-volume kinds, dropped first when the server lags. The others are bounded per call. */
const highVolumeKinds: ReadonlySet<EventKind> = new Set([
  'cache.read',
  'cache.write',
  'cache.update',
  'cache.evicted',
  'cache.pinned',
  'cache.released',
  'keys.listed',
  'keys.queried',
  'message.sent',
  'message.received',
  'log',
]);

const GATHER_MS = 1;
/** A run line takes no more after this many events, because a reader of one expands all. */
const LINE_EVENTS_MAX = 512;
/**
 * The server refuses a batch with more events in run lines, because two characters can stand for a hit of a
 * thousand. An outbox stays below it even with all traced hits of a get at the end of a full batch.
 */
const BATCH_EVENTS_MAX = 16_384;

type Pending = TimedEvent<EmittedEvent> | (PlainHits & { readonly at: number });
type Line = TimedEvent<EmittedEvent> | RunLineWriter;

export class EventOutbox implements EventSink {
  readonly omitsPreviews: boolean | undefined;
  readonly #options: EventOutboxOptions;
  #pending: Line[] = [];
  /** The pending run lines that their run's next event may join. */
  readonly #open = new Map<InvocationId, RunLineWriter>();
  /** They last as long as the link: a worker that loses it ends. */
  readonly #numbers = new HitNumbers();
  #pendingLength = 0;
  #sent = 0;
  #sentLength = 0;
  #ackedLength = 0;
  #isLogBehind = false;
  #isScheduled = false;
  /** Reads and writes that are not counted yet, so nothing waits for them. Absent outside `gather`. */
  #gathered: [Pending, number][] | undefined;

  constructor(options: EventOutboxOptions) {
    this.#options = options;
    this.omitsPreviews = options.omitsPreviews;
  }

  readonly emit = (event: EmittedEvent, at?: number): void => {
    const length = ESTIMATED_LENGTH + (event.kind === 'log' ? event.text.length : 0);
    this.#add({ at: at ?? this.#options.clock.nowUs(), event }, length);
  };

  readonly emitHits = ({ shared, hits }: PlainHits): void => {
    this.#add({ at: this.#options.clock.nowUs(), shared, hits }, ESTIMATED_LENGTH * hits.length);
  };

  /**
   * Holds reads and writes back for a millisecond, or until another event or a message follows. For a call
   * whose requests each come in a turn of their own, and so would each wake the server.
   */
  gather(): void {
    if (this.#gathered !== undefined) return;
    this.#gathered = [];
    setTimeout(() => {
      this.release();
      this.#gathered = undefined;
    }, GATHER_MS).unref();
  }

  /** Counts the gathered events. A message that follows from them must come after this. */
  release(): void {
    const gathered = this.#gathered;
    if (gathered === undefined) return;
    this.#gathered = undefined;
    for (const [pending, length] of gathered) this.#add(pending, length);
    this.#gathered = [];
  }

  #add(pending: Pending, length: number): void {
    if (this.#gathered !== undefined) {
      if ('hits' in pending || /^cache\.(?:read|write)$/u.test(pending.event.kind)) {
        this.#gathered.push([pending, length]);
        return;
      }
      this.release();
    }
    if (this.#backlog() >= BACKLOG_LENGTH_HARD_MAX) return;
    const { at } = pending;
    if ('hits' in pending) {
      this.#lineFor(at, pending.shared).addHits(at, pending);
    } else if (fitsRunLine(pending.event)) {
      this.#lineFor(at, pending.event).add(at, pending.event);
    } else {
      this.#open.clear();
      this.#addLine(pending);
    }
    this.#pendingLength += length;
    if (this.#pendingLength >= BATCH_LENGTH_MAX) this.flush();
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#options.atTurnEnd(() => {
      this.#isScheduled = false;
      this.flush();
    });
  }

  /**
   * An event that joins its run's line passes the later lines. It may pass only the `function.*` events of
   * other runs, which cannot have caused it. So every other event closes the lines of all other runs.
   */
  #lineFor(at: number, event: EventOfRun): RunLineWriter {
    const open = this.#open;
    let line = open.get(event.invocation);
    if (
      line === undefined ||
      line.space !== event.space ||
      line.letters.length >= LINE_EVENTS_MAX
    ) {
      line = new RunLineWriter(at, event);
      // Two segments of a run keep their order.
      if (line.run !== event.invocation) open.clear();
      open.set(event.invocation, line);
      this.#addLine(line);
    }
    if (open.size > 1 && !event.kind.startsWith('function.')) {
      open.clear();
      open.set(event.invocation, line);
    }
    return line;
  }

  #addLine(line: Line): void {
    this.#pending.push(line);
    this.#options.knowledge.countEmitted(1);
  }

  /** True unless the server lags: the server logs every event, with or without viewers. */
  readonly isListening = (kind: EventKind): boolean => {
    const backlog = this.#backlog();
    if (!highVolumeKinds.has(kind)) return backlog < BACKLOG_LENGTH_HARD_MAX;
    return backlog < BACKLOG_LENGTH_MAX && !this.#isLogBehind;
  };

  #backlog(): number {
    return this.#sentLength - this.#ackedLength + this.#pendingLength;
  }

  /** @param length characters that the server has processed since this worker started */
  onAcknowledged(length: number, isLogBehind = false): void {
    this.#isLogBehind = isLogBehind;
    this.#ackedLength = length;
  }

  flush(): void {
    if (this.#pending.length === 0) return;
    const events = this.#pending;
    this.#pending = [];
    this.#open.clear();
    this.#pendingLength = 0;
    const first = this.#sent;
    this.#sent += events.length;
    const lines = writeEventLines(events, this.#numbers);
    this.#sentLength += lines.length;
    this.#options.send(first, events.length, lines);
  }
}

const NO_INVOCATION = '-';

/** The meaning of each text in a line's second field. */
const heads = new Map<string, { kind: LogEntry['kind']; outcome: ReadOutcome | undefined }>([
  ...([...eventKinds, RUN_LINE] as const).map(
    (kind) => [kind, { kind, outcome: undefined }] as const,
  ),
  ...(['hit', 'miss', 'upstream'] as const).map(
    (outcome) => [`cache.read=${outcome}`, { kind: 'cache.read', outcome }] as const,
  ),
]);

/**
 * Encodes an event as `at kind invocation json`, where the kind of a read is `cache.read=outcome`. The
 * prefix lets the server index the event without parsing its JSON. The prefix fields contain no spaces,
 * and JSON contains no line breaks. A run line has the same prefix.
 */
function lineOf(line: Line, numbers: HitNumbers): string {
  if (line instanceof RunLineWriter)
    return `${line.at} ${RUN_LINE} ${line.run} ${line.head}${numbers.write(line.hits)}`;
  const { at, event } = line;
  const invocation = 'invocation' in event ? event.invocation : undefined;
  const kind = event.kind === 'cache.read' ? `cache.read=${event.outcome}` : event.kind;
  return `${at} ${kind} ${invocation ?? NO_INVOCATION} ${JSON.stringify(event)}`;
}

export function writeEventLines(events: readonly Line[], numbers = new HitNumbers()): string {
  let lines = '';
  for (const line of events) lines += `${lines === '' ? '' : '\n'}${lineOf(line, numbers)}`;
  return lines;
}

function readLine(line: string, worker: WorkerId, numbered: NumberedHits): LogEntry | undefined {
  const atEnd = line.indexOf(' ');
  const kindEnd = line.indexOf(' ', atEnd + 1);
  const invocationEnd = line.indexOf(' ', kindEnd + 1);
  if (atEnd < 1 || kindEnd < 0 || invocationEnd < 0) return undefined;
  const at = Number(line.slice(0, atEnd));
  const head = heads.get(line.slice(atEnd + 1, kindEnd));
  if (!Number.isFinite(at) || head === undefined) return undefined;
  const { kind, outcome } = head;
  const invocation = line.slice(kindEnd + 1, invocationEnd);
  const text = line.slice(invocationEnd + 1);
  const parts = kind === RUN_LINE ? numbered.read(text) : undefined;
  if (kind === RUN_LINE && parts === undefined) return undefined;
  return encodedEntry(
    {
      at,
      kind,
      invocation: invocation === NO_INVOCATION ? undefined : invocation,
      outcome,
      text: parts?.head ?? text,
      hits: parts?.hits,
    },
    worker,
  );
}

/**
 * Decodes a batch at the server. Returns `undefined` unless it has exactly `count` valid lines.
 * @param numbered has read the worker's earlier batches. No entry keeps it, or the worker.
 */
export function readEventLines(
  lines: string,
  count: number,
  worker: WorkerId,
  numbered = new NumberedHits(),
): readonly LogEntry[] | undefined {
  const entries: LogEntry[] = [];
  let inRunLines = 0;
  for (const line of lines.split('\n')) {
    const event = readLine(line, worker, numbered);
    if (event === undefined) return undefined;
    if (event.line !== undefined) inRunLines += Math.max(event.count, event.line.hits.length);
    if (inRunLines > BATCH_EVENTS_MAX) return undefined;
    entries.push(event);
  }
  return entries.length === count ? entries : undefined;
}
