/**
 * Sends the traffic of DAGs to their viewers once a second. All viewers of one window share one computation
 * and one text, and without a viewer nothing runs.
 */
import {
  type DagTraffic,
  type Down,
  problemOf,
  type TrafficSelection,
  trafficWatchName,
} from '@stormglass/contract';
import type { Result } from '@stormglass/core';
import type { Timers } from '@stormglass/runtime';

/** Timers and clocks differ a little, and the second must be over. */
const AFTER_SECOND_MS = 20;

export interface TrafficWatch extends TrafficSelection {
  /** Says that `dag` names a function. */
  readonly kind?: 'function' | undefined;
  readonly dag: string;
  readonly seconds: number;
}

/** Takes the JSON text of a `traffic` frame. */
type Viewer = (frame: string) => void;

interface TrafficFeedDependencies {
  readonly read: (watch: TrafficWatch) => Promise<Result<DagTraffic>>;
  readonly nowMs: () => number;
  readonly timers: Pick<Timers, 'after'>;
  readonly onBug: (error: unknown) => void;
}

interface Topic {
  readonly watch: TrafficWatch;
  readonly viewers: Set<Viewer>;
  frame?: string;
}

export class TrafficFeed {
  readonly #deps: TrafficFeedDependencies;
  /** A topic stays until its next second, so that watching again cannot ask for more computations. */
  readonly #topics = new Map<string, Topic>();

  constructor(deps: TrafficFeedDependencies) {
    this.#deps = deps;
  }

  /** The first frame comes as soon as there is one. Returns a function that ends the watch. */
  watch(watch: TrafficWatch, viewer: Viewer): () => void {
    const known = this.#topics.get(trafficWatchName(watch));
    const topic = known ?? { watch, viewers: new Set() };
    this.#topics.set(trafficWatchName(watch), topic);
    topic.viewers.add(viewer);
    if (known === undefined) void this.#publish(topic);
    else if (known.frame !== undefined) viewer(known.frame);
    return () => void topic.viewers.delete(viewer);
  }

  close(): void {
    for (const { viewers } of this.#topics.values()) viewers.clear();
  }

  /** Plans the next second only afterwards, so a slow computation skips seconds and queues nothing. */
  async #publish(topic: Topic): Promise<void> {
    const { read, nowMs, timers, onBug } = this.#deps;
    const { watch, viewers } = topic;
    if (viewers.size === 0) {
      this.#topics.delete(trafficWatchName(watch));
      return;
    }
    const startedMs = nowMs();
    try {
      const result = await read(watch);
      const content = result.ok
        ? { traffic: result.value }
        : { problem: problemOf(result.failure) };
      const frame = JSON.stringify({ type: 'traffic', ...watch, ...content } satisfies Down);
      topic.frame = frame;
      for (const viewer of viewers) viewer(frame);
    } catch (error) {
      // Without viewers, the space may have closed meanwhile.
      if (viewers.size > 0) onBug(error);
    }
    const dueMs = startedMs - (startedMs % 1_000) + 1_000 + AFTER_SECOND_MS;
    const delayMs = Math.min(Math.max(0, dueMs - nowMs()), 1_000 + AFTER_SECOND_MS);
    timers.after(delayMs, () => void this.#publish(topic));
  }
}
