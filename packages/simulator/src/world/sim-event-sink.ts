/**
 * The EventSink port: stores events in order of emission and passes them to watchers. It also has the traces
 * that a retry reads, and loses none of their events in a crash.
 */
import {
  logEntry,
  publicEventOf,
  type RuntimeEvent,
  type TimedEvent,
  type EmittedEvent,
} from '@stormglass/contract';
import type { EventLog } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import type { EventSink } from '@stormglass/runtime';
import type { EventQueue } from './event-queue.ts';
import type { SimLifetime } from './sim-lifetime.ts';

/** The events from which the controller learns what a failed run has done. */
export const TRACED_KINDS: ReadonlySet<RuntimeEvent['kind']> = new Set([
  'invocation.started',
  'invocation.suspended',
  'invocation.finished',
  'function.finished',
  'function.skipped',
  'fetch.finished',
  'events.omitted',
]);

type Trace = ReturnType<EventLog['trace']>;

export class SimEventLog {
  readonly #queue: EventQueue;
  readonly #events: TimedEvent[] = [];
  readonly #kinds: ReadonlySet<RuntimeEvent['kind']> | undefined;
  readonly #traces = new Map<InvocationId | undefined, Trace[number][]>();
  readonly #watchers = new Set<(event: EmittedEvent) => void>();

  /** @param kinds if set, roles are asked for only these kinds, without previews, and none is stored */
  constructor(queue: EventQueue, kinds?: ReadonlySet<RuntimeEvent['kind']>) {
    this.#queue = queue;
    this.#kinds = kinds;
  }

  get events(): readonly TimedEvent[] {
    return this.#events;
  }

  trace(id: InvocationId): Trace {
    return this.#traces.get(id) ?? [];
  }

  sinkOf(lifetime: SimLifetime): EventSink {
    return {
      emit: (event, at = this.#queue.nowUs) => {
        if (!lifetime.isAlive) return;

        if (this.#kinds === undefined) this.#events.push({ at, event: publicEventOf(event) });
        if (TRACED_KINDS.has(event.kind)) this.#addToTrace(at, event);
        for (const watcher of this.#watchers) watcher(event);
      },
      isListening: (kind) => this.#kinds?.has(kind) ?? true,
      omitsPreviews: this.#kinds !== undefined,
    };
  }

  /** Runs `watcher` inside `emit`, so it must not call into a role. Returns an unsubscribe function. */
  watch(watcher: (event: EmittedEvent) => void): () => void {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  #addToTrace(at: number, event: EmittedEvent): void {
    const entry = logEntry(at, event);
    const trace = this.#traces.get(entry.invocation) ?? [];
    this.#traces.set(entry.invocation, trace);
    trace.push({ kind: entry.kind, text: () => entry.text() });
  }
}
