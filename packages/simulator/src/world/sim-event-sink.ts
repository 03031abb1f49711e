/**
 * The EventSink port of one simulation: into an array, in the order of emission, and to whoever
 * watches.
 */
import { publicEventOf, type RuntimeEvent, type TimedEvent } from '@stormglass/contract';
import type { EventSink } from '@stormglass/runtime';
import type { EventQueue } from './event-queue.ts';
import type { SimLifetime } from './sim-lifetime.ts';

export class SimEventLog {
  readonly #queue: EventQueue;
  readonly #events: TimedEvent[] = [];
  readonly #kinds: ReadonlySet<RuntimeEvent['kind']> | undefined;
  readonly #watchers = new Set<(event: RuntimeEvent) => void>();

  /** @param heard only these kinds are told and nothing is kept; all are where this is left out */
  constructor(queue: EventQueue, kinds?: ReadonlySet<RuntimeEvent['kind']>) {
    this.#queue = queue;
    this.#kinds = kinds;
  }

  get events(): readonly TimedEvent[] {
    return this.#events;
  }

  sinkOf(lifetime: SimLifetime): EventSink {
    return {
      emit: (emitted, at = this.#queue.nowUs) => {
        if (!lifetime.isAlive) return;
        const event = publicEventOf(emitted);
        if (this.#kinds === undefined) this.#events.push({ at, event });
        for (const watcher of this.#watchers) watcher(event);
      },
      isListening: (kind) => this.#kinds?.has(kind) ?? true,
    };
  }

  /** Runs `watcher` inside `emit`, so it must not call into a role. Returns how to stop. */
  watch(watcher: (event: RuntimeEvent) => void): () => void {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }
}
