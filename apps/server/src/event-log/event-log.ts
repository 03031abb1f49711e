/**
 * A ring of the newest events, addressed by sequence number. Each reader has its own cursor, so a slow
 * reader costs the log nothing, and events are parsed only on demand.
 */
import {
  type CountedRead,
  type EventKind,
  eventKinds,
  type EventRecord,
  encodedEntry,
  type ReadOutcome,
  type LogEntry,
} from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { EventBytes } from './event-bytes.ts';

/** Roughly the events of 1,000 traced invocations of a five-node DAG. */
const EVENT_LOG_CAPACITY = 32_768;
/**
 * Characters of all events. Reached only with huge events, such as those of a key with thousands of
 * siblings.
 */
const EVENT_LOG_LENGTH_MAX = 16 * 1024 * 1024;

/** Is notified, in order, when an event enters the log and when it leaves. */
export interface LogFollower {
  readonly appended: (entry: LogEntry) => void;
  /** Called just before the event is evicted. */
  readonly evicting: (seq: number, head: EventHead, entry: () => LogEntry) => void;
}

/** Stays readable after the log has evicted the event. */
export interface TracedEvent {
  readonly kind: EventKind;
  /** JSON text of the record. */
  readonly text: () => string;
}

/** The metadata of an event, available without parsing it. */
export type EventHead = Pick<LogEntry, 'kind' | 'invocation' | 'read' | 'mergedAt'>;

const numberOfKind = new Map(eventKinds.map((kind, number) => [kind, number]));
const outcomes: readonly ReadOutcome[] = ['hit', 'miss', 'upstream'];
const NO_READ = 0;
const SERVER = 'server';

export class EventLog {
  readonly #capacity: number;
  readonly #lengthMax: number;
  readonly #bytes: EventBytes;
  readonly #at: Float64Array;
  readonly #kinds: Uint8Array;
  /** 1 + the index of a read's outcome; 0 for other events. */
  readonly #reads: Uint8Array;
  /** Index into `#placeNames`: the emitting worker, or the storage node of a merge. */
  readonly #places: Uint16Array;
  readonly #lengths: Uint32Array;
  readonly #invocations: (InvocationId | undefined)[] = [];
  /** The `seq` of the same invocation's previous event; 0 for its first. */
  readonly #before: Float64Array;
  readonly #newestOf = new Map<InvocationId, number>();
  readonly #placeNames: string[] = [SERVER];
  /** JSON text of records, made when one is first read and shared by all readers. */
  readonly #texts = new Map<number, string>();
  readonly #listeners = new Set<(entry: LogEntry) => void>();
  readonly #follower: LogFollower | undefined;
  #newest = 0;
  #oldest = 1;
  /** Characters of all events in the ring. */
  #length = 0;

  constructor(
    capacity: number = EVENT_LOG_CAPACITY,
    follower?: LogFollower,
    lengthMax = EVENT_LOG_LENGTH_MAX,
  ) {
    this.#capacity = capacity;
    this.#lengthMax = lengthMax;
    this.#follower = follower;
    this.#bytes = new EventBytes(capacity);
    this.#at = new Float64Array(capacity);
    this.#kinds = new Uint8Array(capacity);
    this.#reads = new Uint8Array(capacity);
    this.#places = new Uint16Array(capacity);
    this.#lengths = new Uint32Array(capacity);
    this.#before = new Float64Array(capacity);
  }

  /** The sequence number of the newest event, 0 before the first. */
  get newest(): number {
    return this.#newest;
  }

  /**
   * The smallest sequence number that can still be read; one beyond the newest when the log is
   * empty.
   */
  get oldest(): number {
    return this.#oldest;
  }

  readonly append = (entry: LogEntry): void => {
    while (this.#isFullFor(entry)) this.#dropOldest();
    const { kind, invocation, read, length } = entry;
    this.#newest += 1;
    this.#length += length;
    const at = this.#newest % this.#capacity;
    this.#at[at] = entry.at;
    this.#kinds[at] = numberOfKind.get(kind) ?? 0;
    this.#reads[at] = read === undefined ? NO_READ : 1 + outcomes.indexOf(read.outcome);
    const place = read?.worker ?? entry.mergedAt ?? entry.worker ?? SERVER;
    this.#places[at] = this.#numberOfPlace(place);
    this.#lengths[at] = length;
    this.#bytes.push(entry.rawText());
    this.#invocations[at] = invocation;
    if (invocation !== undefined) {
      const before = this.#newestOf.get(invocation) ?? 0;
      this.#before[at] = before;
      // Share one id string per invocation: each slice would retain the frame that it came from.
      if (before > 0) this.#invocations[at] = this.#invocations[before % this.#capacity];
      this.#newestOf.set(this.#invocations[at] ?? invocation, this.#newest);
    }
    this.#follower?.appended(entry);
    for (const listener of this.#listeners) listener(entry);
  };

  readonly head = (seq: number): EventHead | undefined =>
    this.#has(seq) ? this.#head(seq) : undefined;

  readonly entry = (seq: number): LogEntry | undefined =>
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

  /** Calls `listener` after every append. Returns a function that removes the listener. */
  readonly onAppend = (listener: (entry: LogEntry) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  #has(seq: number): boolean {
    return seq >= this.#oldest && seq <= this.#newest;
  }

  #seqsOf(invocation: InvocationId): readonly number[] {
    const seqs: number[] = [];
    let seq = this.#newestOf.get(invocation) ?? 0;
    for (; this.#has(seq); seq = this.#before[seq % this.#capacity] ?? 0) seqs.push(seq);
    return seqs.toReversed();
  }

  #head(seq: number): EventHead {
    const at = seq % this.#capacity;
    const kind = this.#kindAt(at);
    const mergedAt = kind === 'storage.merged' ? this.#placeAt(at) : undefined;
    return { kind, invocation: this.#invocations[at], read: this.#readAt(at), mergedAt };
  }

  #kindAt(at: number): EventKind {
    return eventKinds[this.#kinds[at] ?? 0] ?? 'log';
  }

  #readAt(at: number): CountedRead | undefined {
    const outcome = outcomes[(this.#reads[at] ?? NO_READ) - 1];
    return outcome === undefined ? undefined : { worker: this.#placeAt(at), outcome };
  }

  #placeAt(at: number): string {
    return this.#placeNames[this.#places[at] ?? 0] ?? SERVER;
  }

  #numberOfPlace(place: string): number {
    const known = this.#placeNames.indexOf(place);
    return known >= 0 ? known : this.#placeNames.push(place) - 1;
  }

  #entry(seq: number): LogEntry {
    const at = seq % this.#capacity;
    const encoded = {
      at: this.#at[at] ?? 0,
      kind: this.#kindAt(at),
      invocation: this.#invocations[at],
      outcome: this.#readAt(at)?.outcome,
      text: this.#bytes.at(seq),
    };
    return encodedEntry(encoded, this.#placeAt(at));
  }

  #isFullFor(entry: LogEntry): boolean {
    const records = this.#newest - this.#oldest + 1;
    if (records >= this.#capacity) return true;
    return records > 0 && this.#length + entry.length > this.#lengthMax;
  }

  #dropOldest(): void {
    const seq = this.#oldest;
    const at = seq % this.#capacity;
    this.#follower?.evicting(seq, this.#head(seq), () => this.#entry(seq));
    const invocation = this.#invocations[at];
    this.#oldest += 1;
    this.#length -= this.#lengths[at] ?? 0;
    this.#invocations[at] = undefined;
    this.#texts.delete(seq);
    this.#bytes.dropOldest();
    if (invocation !== undefined && this.#newestOf.get(invocation) === seq) {
      this.#newestOf.delete(invocation);
    }
  }
}

const textOf = (seq: number, entry: LogEntry): string =>
  `{"seq":${seq},"at":${entry.at},${entry.text().slice(1)}`;

export const recordOf = (seq: number, entry: LogEntry): EventRecord => ({
  seq,
  at: entry.at,
  ...entry.event(),
});
