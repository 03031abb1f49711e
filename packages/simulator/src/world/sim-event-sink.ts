/**
 * The EventSink port: stores events in order of emission and passes them to watchers.
 */
import {
  publicEventOf,
  type RuntimeEvent,
  type TimedEvent,
  type EmittedEvent,
} from '@stormglass/contract';
import type { EventSink } from '@stormglass/runtime';
import type { EventQueue } from './event-queue.ts';
import type { SimLifetime } from './sim-lifetime.ts';

export class SimEventLog {
  readonly #queue: EventQueue;
  readonly #events: TimedEvent[] = [];
  readonly #kinds: ReadonlySet<RuntimeEvent['kind']> | undefined;
  readonly #watchers = new Set<(event: EmittedEvent) => void>();

  /** @param kinds if set, roles are asked for only these kinds, without previews, and none is stored */
  constructor(queue: EventQueue, kinds?: ReadonlySet<RuntimeEvent['kind']>) {
    this.#queue = queue;
    this.#kinds = kinds;
  }

  get events(): readonly TimedEvent[] {
    return this.#events;
  }

  sinkOf(lifetime: SimLifetime): EventSink {
    return {
      emit: (event, at = this.#queue.nowUs) => {
        if (!lifetime.isAlive) return;

        if (this.#kinds === undefined) this.#events.push({ at, event: publicEventOf(event) });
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
}
