/**
 * Limits the reads, writes, messages and requests that one call adds to its trace, and reports the number of
 * the others as `events.omitted`. Log lines are left out only while the server lags. Affects only the trace.
 */
import type { EmittedEvent, RuntimeEvent } from '@stormglass/contract';
import { ACCESSES_TRACED_MAX } from '../../limits.ts';
import type { EventSink } from '../../ports/event-sink.ts';
import { previewOf } from '../../protocol/values/outbound.ts';
import type { DeferredRequest } from '../../protocol/values/replay.ts';

type OmittedEvent = Extract<RuntimeEvent, { kind: 'events.omitted' }>;
type LogEvent = Extract<RuntimeEvent, { kind: 'log' }>;
type ListedEvent = Extract<RuntimeEvent, { kind: 'keys.listed' }>;
type QueriedEvent = Extract<RuntimeEvent, { kind: 'keys.queried' }>;
type AccessKind =
  | 'cache.read'
  | 'keys.listed'
  | 'keys.queried'
  | 'cache.write'
  | 'function.deferred'
  | 'message.sent'
  | 'message.received'
  | 'fetch.finished';

const countOf = {
  'cache.read': 'reads',
  'keys.listed': 'reads',
  'keys.queried': 'reads',
  'cache.write': 'writes',
  'function.deferred': 'writes',
  'message.sent': 'messages',
  'message.received': 'messages',
  'fetch.finished': 'requests',
} as const satisfies Readonly<Record<AccessKind, keyof OmittedEvent>>;

type Counts = Pick<OmittedEvent, (typeof countOf)[AccessKind] | 'calls'>;

const LINES_OMITTED =
  'Log lines are left out here, because they were written faster than the server could record them.';

export type CallOrigin = Pick<
  OmittedEvent,
  'invocation' | 'attempt' | 'node' | 'worker' | 'executor'
> &
  Pick<EmittedEvent, 'space'>;

export class TraceBudget {
  readonly #events: EventSink;
  readonly #origin: CallOrigin;
  readonly #omitted: Counts = { reads: 0, writes: 0, messages: 0 };
  #left = ACCESSES_TRACED_MAX;
  /** Accesses were omitted since the last `events.omitted`. */
  #hasUnreported = false;
  #hasBegun = false;
  #isOmittingLines = false;

  constructor(events: EventSink, origin: CallOrigin) {
    this.#events = events;
    this.#origin = origin;
  }

  /** Charges a request to the budget; true if it is traced. A very large request is traced only in part. */
  take(kind: AccessKind, accesses = 1): boolean {
    const isTraced = this.#left > 0 && this.#events.isListening(kind);
    const traced = isTraced ? Math.min(accesses, ACCESSES_TRACED_MAX) : 0;
    this.#left -= traced;
    if (traced < accesses) this.#omit(kind, accesses - traced);
    return isTraced;
  }

  /** Adds a list to the trace. It counts as one read. */
  listed(facts: Omit<ListedEvent, 'kind' | keyof CallOrigin>): void {
    if (this.take('keys.listed'))
      this.#events.emit({ kind: 'keys.listed', ...this.#origin, ...facts });
  }

  /** Adds a query or a count to the trace. It counts as one read, in addition to its rows. */
  queried(facts: Omit<QueriedEvent, 'kind' | keyof CallOrigin>): void {
    if (this.take('keys.queried'))
      this.#events.emit({ kind: 'keys.queried', ...this.#origin, ...facts });
  }

  /** Adds a start, a resume or a cancellation to the trace. It counts as one write. */
  deferred(request: DeferredRequest): void {
    if (!this.take('function.deferred')) return;
    const cut = Object.entries(request.arguments).map(([name, text]) => [name, previewOf(text)]);
    const event = { kind: 'function.deferred', ...this.#origin, ...request } as const;
    this.#events.emit({ ...event, arguments: Object.fromEntries(cut) });
  }

  /** @param calls the total number of this call's nested calls that have been omitted so far */
  omitCalls(calls: number): void {
    if (calls === (this.#omitted.calls ?? 0)) return;
    this.#omitted.calls = calls;
    this.#noteOmitted();
  }

  /** Emits the final counts when the call ends. */
  close(): void {
    if (this.#hasUnreported) this.#emit();
  }

  /** Adds a log line to the trace. The first of several that are left out is replaced by a warning. */
  log(level: LogEvent['level'], text: string): void {
    const wasOmitting = this.#isOmittingLines;
    this.#isOmittingLines = !this.#events.isListening('log');
    const line = { kind: 'log', ...this.#origin } as const;
    if (!this.#isOmittingLines) this.#events.emit({ ...line, level, text });
    else if (!wasOmitting) this.#events.emit({ ...line, level: 'warn', text: LINES_OMITTED });
  }

  #omit(kind: AccessKind, accesses: number): void {
    this.#omitted[countOf[kind]] = (this.#omitted[countOf[kind]] ?? 0) + accesses;
    this.#noteOmitted();
  }

  #noteOmitted(): void {
    this.#hasUnreported = true;
    if (this.#hasBegun) return;
    // Report the first omission immediately, for live viewers.
    this.#hasBegun = true;
    this.#emit();
  }

  #emit(): void {
    this.#hasUnreported = false;
    if (!this.#events.isListening('events.omitted')) return;
    this.#events.emit({ kind: 'events.omitted', ...this.#origin, ...this.#omitted });
  }
}
