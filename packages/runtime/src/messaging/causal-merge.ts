/**
 * Merges the events of all processes into one causal order.
 *
 * Each source's events keep their order and are buffered until their causes have been admitted. The
 * unsent events of a lost source will never arrive, so nothing waits for them.
 */
import type { LogEntry } from '@stormglass/contract';
import { assert, must } from '@stormglass/core';
import type { Causes, Source } from './causal-knowledge.ts';

/** Limit on buffered events. Above it, all are admitted regardless of order, to bound memory. */
const BUFFERED_EVENTS_MAX = 50_000;

export interface CausalMergeOptions {
  readonly admit: (entry: LogEntry) => void;
  /** Called when events were admitted out of order because the buffer was full. */
  readonly overflowed?: ((events: number) => void) | undefined;
  /** Default {@link BUFFERED_EVENTS_MAX}. */
  readonly bufferedMax?: number | undefined;
}

/** Events with the same causes. An empty segment only adds causes for the source's later events. */
interface Segment {
  readonly events: readonly LogEntry[];
  /** The causes that the source has learnt since its previous segment. */
  readonly causes: Causes | undefined;
}

interface SourceState {
  readonly source: Source;
  readonly queue: Segment[];
  offered: number;
  admitted: number;
  isLost: boolean;
  drained: (() => void) | undefined;
}

export class CausalMerge {
  readonly #options: CausalMergeOptions;
  readonly #sources = new Map<Source, SourceState>();
  #buffered = 0;
  #isAdmitting = false;

  constructor(options: CausalMergeOptions) {
    this.#options = options;
  }

  /** How many events wait for a cause. */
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
  offer(source: Source, first: number, events: readonly LogEntry[], causes?: Causes): void {
    const state = must(this.#sources.get(source), `${source} is not open`);
    assert(first === state.offered, `${source} goes on at ${first} instead of ${state.offered}`);
    state.offered += events.length;
    this.#enqueue(state, { events, causes });
  }

  /** Makes all later events of the source wait for these causes. */
  require(source: Source, causes: Causes): void {
    this.#enqueue(must(this.#sources.get(source), `${source} is not open`), { events: [], causes });
  }

  /** Ends a source. `drained` is called, possibly synchronously, once its last event is admitted. */
  lose(source: Source, drained?: () => void): void {
    const state = must(this.#sources.get(source), `${source} is not open`);
    state.isLost = true;
    state.drained = drained;
    this.#advance();
  }

  #enqueue(state: SourceState, segment: Segment): void {
    state.queue.push(segment);
    this.#buffered += segment.events.length;
    this.#advance();
    if (this.#buffered > (this.#options.bufferedMax ?? BUFFERED_EVENTS_MAX)) this.#admitAll();
  }

  /** Admits segments until none is ready. Events offered from within `admit` are queued. */
  #advance(): void {
    if (this.#isAdmitting) return;
    this.#isAdmitting = true;
    try {
      let hasMoved = true;
      while (hasMoved) {
        hasMoved = false;
        for (const state of this.#sources.values()) {
          while (state.queue[0] !== undefined && this.#isReady(state, state.queue[0])) {
            this.#admitHead(state);
            hasMoved = true;
          }
          if (state.isLost && state.queue.length === 0) {
            this.#sources.delete(state.source);
            state.drained?.();
            hasMoved = true;
          }
        }
      }
    } finally {
      this.#isAdmitting = false;
    }
  }

  /** A source's own events are in order anyway, so it never waits for itself. */
  #isReady({ source: self }: SourceState, { causes }: Segment): boolean {
    if (causes === undefined) return true;
    for (const [source, count] of causes) {
      if (source === self) continue;
      const state = this.#sources.get(source);
      if (state !== undefined && state.admitted < count) return false;
    }
    return true;
  }

  #admitHead(state: SourceState): void {
    const segment = must(state.queue.shift(), 'a head to admit');
    this.#buffered -= segment.events.length;
    for (const entry of segment.events) {
      state.admitted += 1;
      this.#options.admit(entry);
    }
  }

  #admitAll(): void {
    if (this.#isAdmitting) return;
    const waiting = this.#buffered;
    this.#isAdmitting = true;
    try {
      for (const state of this.#sources.values()) {
        while (state.queue.length > 0) this.#admitHead(state);
      }
    } finally {
      this.#isAdmitting = false;
    }
    this.#options.overflowed?.(waiting);
    this.#advance();
  }
}
