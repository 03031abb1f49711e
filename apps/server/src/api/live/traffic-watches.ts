/**
 * The DAGs whose traffic one connection watches.
 */
import { TRAFFIC_SECONDS_DEFAULT, trafficWatchName, type Up } from '@stormglass/contract';
import type { TrafficFeed } from '@stormglass/history';

export class TrafficWatches {
  readonly #send: (frame: string) => void;
  #feed: Pick<TrafficFeed, 'watch'> | undefined;
  /** The functions that end the watches, by name. */
  readonly #stops = new Map<string, () => void>();

  constructor(send: (frame: string) => void) {
    this.#send = send;
  }

  /** Watches that are in the old list and in the new one continue undisturbed. */
  replace(
    feed: Pick<TrafficFeed, 'watch'>,
    { dags }: Extract<Up, { type: 'watch-traffic' }>,
  ): void {
    if (feed !== this.#feed) this.clear();
    this.#feed = feed;
    const wanted = new Map(
      dags
        .map((watch) => ({ ...watch, seconds: watch.seconds ?? TRAFFIC_SECONDS_DEFAULT }))
        .map((watch) => [trafficWatchName(watch), watch]),
    );
    for (const [name, stop] of this.#stops) {
      if (wanted.delete(name)) continue;
      stop();
      this.#stops.delete(name);
    }
    for (const [name, watch] of wanted) this.#stops.set(name, feed.watch(watch, this.#send));
  }

  clear(): void {
    for (const stop of this.#stops.values()) stop();
    this.#stops.clear();
  }
}
