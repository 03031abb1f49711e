/**
 * Merges the events of all processes into one causal order.
 *
 * Each source's events keep their order and are buffered until their causes have been admitted. The
 * unsent events of a lost source will never arrive, so nothing waits for them.
 */
import type { LogEntry } from '@stormglass/contract';
import { assert, must } from '@stormglass/core';
import type { Causes, Source } from './causal-knowledge.ts';

/** Limit on buffered entries. Above it, all are admitted regardless of order, to bound memory. */
const BUFFERED_EVENTS_MAX = 50_000;
/**
 * The maximum number of events admitted in one pass, although an entry is never split. A single cause
 * can release the thousands of events of a large commit.
 */
const EVENTS_PER_TURN_MAX = 300;

export interface CausalMergeOptions<Entry = LogEntry> {
  readonly admit: (entry: Entry) => void;
  /**
   * How many events an entry represents; a run line represents several. Causes count each entry only once.
   * Default 1.
   */
  readonly eventsIn?: ((entry: Entry) => number) | undefined;
  /** Called when events were admitted out of order because the buffer was full. */
  readonly overflowed?: ((events: number) => void) | undefined;
  /** Runs the step in a later event-loop turn. */
  readonly later: (step: () => void) => void;
  /** Default {@link BUFFERED_EVENTS_MAX}. */
  readonly bufferedMax?: number | undefined;
}

/** Events with the same causes. */
interface Segment<Entry> {
  readonly events: readonly Entry[];
  /** The causes that the source has learnt since its previous segment. */
  readonly causes: Causes | undefined;
  /** How many of the events have been admitted. */
  admitted: number;
}

interface SourceState<Entry> {
  readonly source: Source;
  readonly queue: Segment<Entry>[];
  offered: number;
  admitted: number;
  isLost: boolean;
  drained: (() => void) | undefined;
}

export class CausalMerge<Entry = LogEntry> {
  readonly #options: CausalMergeOptions<Entry>;
  readonly #eventsIn: (entry: Entry) => number;
  readonly #sources = new Map<Source, SourceState<Entry>>();
  #buffered = 0;
  #isAdmitting = false;
  /** True while events are ready but are waiting for a later event-loop turn. */
  #isPaused = false;

  constructor(options: CausalMergeOptions<Entry>) {
    this.#options = options;
    this.#eventsIn = options.eventsIn ?? (() => 1);
  }

  /** How many events are waiting, either for a cause or for a later event-loop turn. */
  get buffered(): number {
    return this.#buffered;
  }

  /** Registers a source. Call this before its first offer, and before any cause can name it. */
  open(source: Source): void {
    assert(!this.#sources.has(source), `${source} is open already`);
    this.#sources.set(source, {
      source,
      queue: [],
      offered: 0,
      admitted: 0,
      isLost: false,
      drained: undefined,
    });
  }

  /** How many events of an open source were offered so far. */
  offeredBy(source: Source): number {
    return must(this.#sources.get(source), `${source} is not open`).offered;
  }

  /** Adds the next events of an open source. `first` is the number of events that it emitted before. */
  offer(source: Source, first: number, events: readonly Entry[], causes?: Causes): void {
    const state = must(this.#sources.get(source), `${source} is not open`);
    assert(first === state.offered, `${source} continues at ${first} instead of ${state.offered}`);
    state.offered += events.length;
    this.#enqueue(state, { events, causes, admitted: 0 });
  }

  /** Ends a source. `drained` is called, possibly synchronously, once its last event is admitted. */
  lose(source: Source, drained?: () => void): void {
    const state = must(this.#sources.get(source), `${source} is not open`);
    state.isLost = true;
    state.drained = drained;
    this.#advance(EVENTS_PER_TURN_MAX);
  }

  #enqueue(state: SourceState<Entry>, segment: Segment<Entry>): void {
    state.queue.push(segment);
    const { events } = segment;
    this.#buffered += events.length;
    // During a pause each offer admits as many events as it brings, so that the backlog does not grow.
    this.#advance(
      this.#isPaused
        ? events.reduce((sum, event) => sum + this.#eventsIn(event), 0)
        : EVENTS_PER_TURN_MAX,
    );
    const { bufferedMax = BUFFERED_EVENTS_MAX } = this.#options;
    if (this.#buffered > bufferedMax) this.#advance(Number.POSITIVE_INFINITY);
    if (this.#buffered > bufferedMax) this.#admitAll();
  }

  /**
   * Admits up to `eventsMax` ready events, and the rest in later event-loop turns. Events offered from inside
   * `admit` are queued.
   */
  #advance(eventsMax: number): void {
    if (this.#isAdmitting) return;
    this.#isAdmitting = true;
    try {
      const isDone = this.#admitReady(eventsMax);
      if (isDone || this.#isPaused) return;
    } finally {
      this.#isAdmitting = false;
    }
    this.#isPaused = true;
    this.#options.later(() => {
      this.#isPaused = false;
      this.#advance(EVENTS_PER_TURN_MAX);
    });
  }

  /** @returns false if more than `eventsMax` events were ready */
  #admitReady(eventsMax: number): boolean {
    let left = eventsMax;
    let hasMoved = true;
    while (hasMoved) {
      hasMoved = false;
      for (const state of this.#sources.values()) {
        while (state.queue[0] !== undefined && this.#isReady(state, state.queue[0])) {
          if (left <= 0) return false;
          left -= this.#admitHead(state, left);
          hasMoved = true;
        }
        if (state.isLost && state.queue.length === 0) {
          this.#sources.delete(state.source);
          state.drained?.();
          hasMoved = true;
        }
      }
    }
    return true;
  }

  /** A source's own events are in order anyway, so it never waits for itself. */
  #isReady({ source: self }: SourceState<Entry>, { causes }: Segment<Entry>): boolean {
    if (causes === undefined) return true;
    for (const [source, count] of causes) {
      if (source === self) continue;
      const state = this.#sources.get(source);
      if (state !== undefined && state.admitted < count) return false;
    }
    return true;
  }

  /** @returns how many events of the source's first segment were admitted */
  #admitHead(state: SourceState<Entry>, eventsMax: number): number {
    const segment = must(state.queue[0], 'a head to admit');
    const { events, admitted } = segment;
    let count = 0;
    let eventCount = 0;
    for (; eventCount < eventsMax; count += 1) {
      const entry = events[admitted + count];
      if (entry === undefined) break;
      eventCount += this.#eventsIn(entry);
    }
    segment.admitted += count;
    if (segment.admitted === events.length) state.queue.shift();
    this.#buffered -= count;
    for (const entry of count === events.length
      ? events
      : events.slice(admitted, admitted + count)) {
      state.admitted += 1;
      this.#options.admit(entry);
    }
    return eventCount;
  }

  #admitAll(): void {
    if (this.#isAdmitting) return;
    const waiting = this.#buffered;
    this.#isAdmitting = true;
    try {
      for (const state of this.#sources.values()) {
        while (state.queue.length > 0) this.#admitHead(state, Number.POSITIVE_INFINITY);
      }
    } finally {
      this.#isAdmitting = false;
    }
    this.#options.overflowed?.(waiting);
    this.#advance(EVENTS_PER_TURN_MAX);
  }
}
