/**
 * A ring buffer of the newest events, addressed by sequence number. Each reader has its own cursor, so a slow
 * reader costs the log nothing, and events are parsed only on demand. Each event of a run line has its own
 * number, but they share the line's text. Closed groups get their numbers immediately, and enter the ring
 * when the log is next read.
 */
import {
  type CountedRead,
  type EventEntry,
  type EventKind,
  eventKinds,
  type EventRecord,
  encodedEntry,
  type EncodedEntry,
  entriesOf,
  type ReadOutcome,
  lineEvents,
  type LogEntry,
  RUN_LINE,
} from '@stormglass/contract';
import { type InvocationId, must } from '@stormglass/core';
import { ClosedBacklog, type Skipped } from './closed-backlog.ts';
import type { ClosedGroup } from './closed-group.ts';
import { RunSummaries, type RunSummary } from './run-summaries.ts';

/** Roughly the events of 1,000 traced invocations of a five-node DAG. */
const EVENT_LOG_CAPACITY = 32_768;
/**
 * The limit on the total characters of all events. Only huge events reach it, such as those of a key with
 * thousands of siblings.
 */
const EVENT_LOG_LENGTH_MAX = 16 * 1024 * 1024;

/** Stores the entries' texts, numbered from 1, where the garbage collector does not have to scan them. */
export interface TextRing {
  readonly push: (text: string) => void;
  readonly at: (number: number) => string;
  readonly dropOldest: () => void;
}

export interface LogFollower {
  /** Called just before an event is evicted, while the log still has it. */
  readonly evicting: (seq: number, head: EventHead) => void;
  /** Called for events that never entered the ring, after `evicting` for their outline. */
  readonly skipped?: (skipped: Skipped) => void;
}

/** Stays readable after the log has evicted the event. */
export interface TracedEvent {
  readonly kind: EventKind;
  /** JSON text of the record. */
  readonly text: () => string;
}

/** The metadata of an event, available without parsing it. */
export interface EventHead extends Pick<EventEntry, 'kind' | 'invocation' | 'read' | 'mergedAt'> {
  readonly run: RunSummary | undefined;
}

const numberOfKind = new Map<string, number>(eventKinds.map((kind, number) => [kind, number]));
const outcomes: readonly ReadOutcome[] = ['hit', 'miss', 'upstream'];
const NO_READ = 0;
const SERVER = 'server';

/** For each letter of a run line, the numeric codes of its event kind and read outcome. */
const numbersOfLetter = new Map(
  Object.entries(lineEvents).map(([letter, { kind, outcome }]) => [
    letter,
    {
      kind: numberOfKind.get(kind) ?? 0,
      read: outcome === undefined ? NO_READ : 1 + outcomes.indexOf(outcome),
    },
  ]),
);

export class EventLog {
  readonly runs = new RunSummaries();
  readonly #capacity: number;
  readonly #lengthMax: number;
  readonly #bytes: TextRing;
  /** The number of the entry's text in `#bytes`. */
  readonly #textNumbers: Float64Array;
  /** The time of the entry. A run line stores the times of its events in its text. */
  readonly #at: Float64Array;
  /** 1 for the events of a run line. */
  readonly #inRunLine: Uint8Array;
  readonly #kinds: Uint8Array;
  /** 1 + the index of a read's outcome; 0 for other events. */
  readonly #reads: Uint8Array;
  /** Index into `#placeNames`: the emitting worker, or the storage node of a merge. */
  readonly #places: Uint16Array;
  /**
   * An entry's length is stored with its last event, because the text is freed when that event is evicted.
   */
  readonly #lengths: Uint32Array;
  /** How many events of the same entry follow. */
  readonly #following: Uint32Array;
  /** Each event's run, or only its id if the run has no summary. */
  readonly #owners: (RunSummary | InvocationId | undefined)[] = [];
  readonly #placeNames: string[] = [SERVER];
  /** JSON text of records, made when one is first read and shared by all readers. */
  readonly #texts = new Map<number, string>();
  readonly #listeners = new Set<(entry: LogEntry) => void>();
  readonly #follower: LogFollower | undefined;
  /** The events of the entry that was last expanded, and the number of the last one. */
  #expanded: { readonly last: number; readonly entries: readonly EventEntry[] } | undefined;
  readonly #closedListeners = new Set<(group: ClosedGroup) => void>();
  #backlog: ClosedBacklog | undefined;
  #newestText = 0;
  #newest = 0;
  #oldest = 1;
  /** Characters of all events in the ring. */
  #length = 0;

  constructor(
    ringOf: (capacity: number) => TextRing,
    capacity: number = EVENT_LOG_CAPACITY,
    follower?: LogFollower,
    lengthMax = EVENT_LOG_LENGTH_MAX,
  ) {
    this.#capacity = capacity;
    this.#lengthMax = lengthMax;
    this.#follower = follower;
    this.#bytes = ringOf(capacity);
    this.#textNumbers = new Float64Array(capacity);
    this.#at = new Float64Array(capacity);
    this.#inRunLine = new Uint8Array(capacity);
    this.#kinds = new Uint8Array(capacity);
    this.#reads = new Uint8Array(capacity);
    this.#places = new Uint16Array(capacity);
    this.#lengths = new Uint32Array(capacity);
    this.#following = new Uint32Array(capacity);
  }

  /** The sequence number of the newest event, 0 before the first. */
  get newest(): number {
    return this.#backlog?.newest ?? this.#newest;
  }

  /**
   * The smallest sequence number that can still be read; one beyond the newest when the log is
   * empty.
   */
  get oldest(): number {
    this.open();
    return this.#oldest;
  }

  readonly append = (entry: LogEntry): void => {
    // Open the backlog first, because the follower needs every cluster change and the totals up to that
    // point.
    if (entry.kind === 'cluster.changed') this.open();
    if (this.#backlog === undefined) this.#push(entry);
    else this.#backlog.addEntry(entry);
    for (const listener of this.#listeners) listener(entry);
  };

  /** Appends a group without opening it, so the cost does not depend on its number of events. */
  appendClosed(group: ClosedGroup): void {
    this.#backlog ??= new ClosedBacklog(
      this.#newest,
      { count: this.#capacity, length: this.#lengthMax },
      (invocation) => this.runs.isRunning(invocation),
    );
    this.#backlog.add(group);
    for (const listener of this.#closedListeners) listener(group);
  }

  /** Moves the closed groups into the ring. Every read calls this first, except reads of `runs`. */
  open(): void {
    const backlog = this.#backlog;
    if (backlog === undefined) return;
    this.#backlog = undefined;
    const skipped = backlog.skipped();
    if (skipped !== undefined) {
      for (const [seq, entry] of skipped.outline) {
        this.#skipTo(seq - 1);
        this.#push(entry);
      }
      this.#skipTo(skipped.last);
      this.runs.noteGaps();
      this.#follower?.skipped?.(skipped);
    }
    for (const group of backlog.groups) for (const entry of group.open()) this.#push(entry);
  }

  /** Drops all events. A reader that is behind gets a gap. */
  clear(): void {
    this.open();
    this.#skipTo(this.#newest);
  }

  /** Empties the ring, and continues after `seq`. */
  #skipTo(seq: number): void {
    while (this.#size > 0) this.#dropOldest();
    this.#newest = seq;
    this.#oldest = seq + 1;
  }

  #push(entry: LogEntry): void {
    while (this.#isFullFor(entry)) this.#dropOldest();
    const { kind, invocation, read, length, count, line } = entry;
    const kindNumber = numberOfKind.get(kind) ?? 0;
    const outcome = read === undefined ? NO_READ : 1 + outcomes.indexOf(read.outcome);
    const place = this.#numberOfPlace(read?.worker ?? entry.mergedAt ?? entry.worker ?? SERVER);
    const owner = this.runs.count(entry) ?? invocation;
    this.#bytes.push(entry.rawText());
    this.#newestText += 1;
    for (let following = count - 1; following >= 0; following -= 1) {
      if (this.#newest - this.#oldest + 1 >= this.#capacity) this.#dropOldest();
      const own = line && numbersOfLetter.get(line.letters.charAt(count - 1 - following));
      this.#newest += 1;
      const at = this.#newest % this.#capacity;
      this.#at[at] = entry.at;
      this.#textNumbers[at] = this.#newestText;
      this.#inRunLine[at] = line === undefined ? 0 : 1;
      this.#kinds[at] = own?.kind ?? kindNumber;
      this.#reads[at] = own?.read ?? outcome;
      this.#places[at] = place;
      this.#lengths[at] = following === 0 ? length : 0;
      this.#following[at] = following;
      this.#owners[at] = owner;
    }
    this.#length += length;
  }

  readonly head = (seq: number): EventHead | undefined =>
    this.#has(seq) ? this.#head(seq) : undefined;

  readonly entry = (seq: number): EventEntry | undefined =>
    this.#has(seq) ? this.#entry(seq) : undefined;

  /** JSON text of the record. */
  readonly text = (seq: number): string | undefined => {
    if (!this.#has(seq)) return undefined;
    const known = this.#texts.get(seq);
    if (known !== undefined) return known;
    const text = textOf(seq, this.#entry(seq));
    this.#texts.set(seq, text);
    return text;
  };

  /** Every event of an invocation that the log has now, in order; its text is made on demand. */
  readonly trace = (invocation: InvocationId): readonly TracedEvent[] =>
    this.#seqsOf(invocation).map((seq) => {
      const entry = this.#entry(seq);
      return { kind: entry.kind, text: () => this.text(seq) ?? textOf(seq, entry) };
    });

  /**
   * Calls `listener` after every append, when `newest` is the entry's last event. Returns a function that
   * removes the listener.
   */
  readonly onAppend = (listener: (entry: LogEntry) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Like {@link onAppend}, for closed groups. Their events reach no other listener. */
  readonly onClosed = (listener: (group: ClosedGroup) => void): (() => void) => {
    this.#closedListeners.add(listener);
    return () => this.#closedListeners.delete(listener);
  };

  #has(seq: number): boolean {
    this.open();
    return seq >= this.#oldest && seq <= this.#newest;
  }

  /** Scans the ring. Traces are rarely read from here, and an index would add a cost to every event. */
  #seqsOf(invocation: InvocationId): readonly number[] {
    this.open();
    const seqs: number[] = [];
    for (let seq = this.#oldest; seq <= this.#newest; seq += 1) {
      if (this.#invocationAt(seq % this.#capacity) === invocation) seqs.push(seq);
    }
    return seqs;
  }

  #head(seq: number): EventHead {
    const at = seq % this.#capacity;
    const kind = this.#kindAt(at);
    const mergedAt = kind === 'storage.merged' ? this.#placeAt(at) : undefined;
    const owner = this.#owners[at];
    const run = typeof owner === 'object' && !owner.isForgotten ? owner : undefined;
    return { kind, invocation: this.#invocationAt(at), read: this.#readAt(at), mergedAt, run };
  }

  #invocationAt(at: number): InvocationId | undefined {
    const owner = this.#owners[at];
    return typeof owner === 'object' ? owner.invocation : owner;
  }

  #kindAt(at: number): EventKind {
    return eventKinds[this.#kinds[at] ?? 0] ?? 'log';
  }

  #readAt(at: number): CountedRead | undefined {
    const read = this.#reads[at] ?? NO_READ;
    // Avoid a negative index, which V8 looks up as a property name. That is slow.
    const outcome = read === NO_READ ? undefined : outcomes[read - 1];
    return outcome === undefined ? undefined : { worker: this.#placeAt(at), outcome };
  }

  #placeAt(at: number): string {
    return this.#placeNames[this.#places[at] ?? 0] ?? SERVER;
  }

  #numberOfPlace(place: string): number {
    const known = this.#placeNames.indexOf(place);
    return known >= 0 ? known : this.#placeNames.push(place) - 1;
  }

  #entry(seq: number): EventEntry {
    const following = this.#following[seq % this.#capacity] ?? 0;
    const last = seq + following;
    if (this.#expanded?.last !== last)
      this.#expanded = { last, entries: entriesOf(this.#wholeEntry(seq)) };
    return must(
      this.#expanded.entries.at(-1 - following),
      'an entry has the events that it counts',
    );
  }

  #wholeEntry(seq: number): LogEntry {
    const at = seq % this.#capacity;
    const encoded: EncodedEntry = {
      at: this.#at[at] ?? 0,
      kind: this.#inRunLine[at] === 1 ? RUN_LINE : this.#kindAt(at),
      invocation: this.#invocationAt(at),
      outcome: this.#readAt(at)?.outcome,
      text: this.#bytes.at(this.#textNumbers[at] ?? 0),
    };
    return encodedEntry(encoded, this.#placeAt(at));
  }

  get #size(): number {
    return this.#newest - this.#oldest + 1;
  }

  #isFullFor(entry: LogEntry): boolean {
    if (this.#size >= this.#capacity) return true;
    return this.#size > 0 && this.#length + entry.length > this.#lengthMax;
  }

  #dropOldest(): void {
    const seq = this.#oldest;
    const at = seq % this.#capacity;
    const head = this.#head(seq);
    this.#follower?.evicting(seq, head);
    if (head.kind === 'invocation.finished' && head.run !== undefined) this.runs.forget(head.run);
    this.#oldest += 1;
    this.#length -= this.#lengths[at] ?? 0;
    this.#owners[at] = undefined;
    this.#texts.delete(seq);
    if (this.#following[at] === 0) this.#bytes.dropOldest();
  }
}

const textOf = (seq: number, entry: LogEntry): string =>
  `{"seq":${seq},"at":${entry.at},${entry.text().slice(1)}`;

export const recordOf = (seq: number, entry: LogEntry): EventRecord => ({
  seq,
  at: entry.at,
  ...entry.event(),
});
