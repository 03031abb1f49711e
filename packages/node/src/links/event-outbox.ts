/**
 * The EventSink port of a worker, and the format of the batches that it sends to the server.
 *
 * Events are numbered and sent at the end of the event-loop turn, behind that turn's messages; each
 * message carries the count of events before it. The batch is sent early when the worker learns of
 * other processes' events, so that its earlier events do not appear to depend on those.
 */
import type { EmittedEvent, EventKind, TimedEvent } from '@stormglass/contract';
import type { CausalKnowledge, Causes, Clock, EventSink } from '@stormglass/runtime';

export interface EventOutboxOptions {
  readonly knowledge: CausalKnowledge;
  readonly clock: Clock;
  readonly omitsPreviews?: boolean | undefined;
  /** Sends a batch of `count` events, one per line. `first` is the number of events sent before. */
  readonly send: (first: number, events: readonly TimedEvent<EmittedEvent>[]) => number;
  /** Runs the callback just before the messages of the current turn are written. */
  readonly atTurnEnd: (callback: () => void) => void;
}

/**
 * Back-pressure: above this many characters of events that the server has not acknowledged, the
 * high-volume kinds are dropped.
 */
export const UNTAKEN_LENGTH_MAX = 16 * 1024 * 1024;
/** Above this backlog all events are dropped, which bounds memory. */
const UNTAKEN_LENGTH_LIMIT = 2 * UNTAKEN_LENGTH_MAX;
/** Estimated length of an event that is not encoded yet, in characters. */
const USUAL_LENGTH = 300;

/** High-volume kinds, dropped first when the server lags. The others are bounded per call. */
const endless: ReadonlySet<EventKind> = new Set([
  'cache.read',
  'cache.write',
  'cache.update',
  'cache.evicted',
  'cache.pinned',
  'cache.released',
  'message.sent',
  'message.received',
]);

export class EventOutbox implements EventSink {
  readonly omitsPreviews: boolean | undefined;
  readonly #options: EventOutboxOptions;
  #pending: TimedEvent<EmittedEvent>[] = [];
  #sent = 0;
  #sentLength = 0;
  #takenLength = 0;
  #isScheduled = false;

  constructor(options: EventOutboxOptions) {
    this.#options = options;
    this.omitsPreviews = options.omitsPreviews;
  }

  readonly emit = (event: EmittedEvent, at?: number): void => {
    if (this.#untaken() >= UNTAKEN_LENGTH_LIMIT) return;
    this.#pending.push({ at: at ?? this.#options.clock.nowUs(), event });
    this.#options.knowledge.countEmitted(1);
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#options.atTurnEnd(() => {
      this.#isScheduled = false;
      this.flush();
    });
  };

  /** True unless the server lags: the server logs every event, with or without viewers. */
  readonly isListening = (kind: EventKind): boolean => {
    const untaken = this.#untaken();
    return untaken < (endless.has(kind) ? UNTAKEN_LENGTH_MAX : UNTAKEN_LENGTH_LIMIT);
  };

  #untaken(): number {
    return this.#sentLength - this.#takenLength + this.#pending.length * USUAL_LENGTH;
  }

  /** @param length characters that the server has processed since this worker started */
  onTaken(length: number): void {
    this.#takenLength = length;
  }

  flush(): void {
    if (this.#pending.length === 0) return;
    const events = this.#pending;
    this.#pending = [];
    const first = this.#sent;
    this.#sent += events.length;
    this.#sentLength += this.#options.send(first, events);
  }

  /** Records the causes that a message carried. Call this before delivering the message. */
  learn(causes: Causes): void {
    const { knowledge } = this.#options;
    if (!knowledge.isNew(causes)) return;
    this.flush();
    knowledge.learn(causes);
  }
}
