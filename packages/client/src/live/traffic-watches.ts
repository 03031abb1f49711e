/** The DAGs whose traffic the listeners of one stream watch. */
import {
  type DagTraffic,
  type Down,
  type Problem,
  TRAFFIC_SECONDS_DEFAULT,
  type TrafficSelection,
  trafficWatchName,
  type Up,
} from '@stormglass/contract';

type TrafficListener = (
  update: { readonly traffic: DagTraffic } | { readonly problem: Problem },
) => void;

interface Watch extends TrafficSelection {
  readonly kind?: 'function' | undefined;
  readonly dag: string;
  readonly seconds: number;
  readonly listener: TrafficListener;
}

export class TrafficWatches {
  readonly #send: (message: Up) => void;
  readonly #watches = new Set<Watch>();

  constructor(send: (message: Up) => void) {
    this.#send = send;
  }

  /** Returns a function that ends the watch. */
  readonly add = (
    wanted: TrafficSelection & {
      /** Says that `dag` names a function. */
      readonly kind?: 'function';
      readonly dag: string;
      readonly seconds?: number;
    },
    listener: TrafficListener,
  ): (() => void) => {
    const { kind, dag, seconds = TRAFFIC_SECONDS_DEFAULT, draft, newest, lastTraffic } = wanted;
    const watch = { kind, dag, seconds, draft, newest, lastTraffic, listener };
    this.#watches.add(watch);
    this.#sendList();
    return () => {
      if (this.#watches.delete(watch)) this.#sendList();
    };
  };

  /** Call after each `hello`: a new connection has no watches. */
  renew(): void {
    if (this.#watches.size > 0) this.#sendList();
  }

  receive({ traffic, problem, ...of }: Extract<Down, { type: 'traffic' }>): void {
    const update = traffic === undefined ? problem && { problem } : { traffic };
    if (update === undefined) return;
    for (const watch of this.#watches)
      if (trafficWatchName(watch) === trafficWatchName(of)) watch.listener(update);
  }

  #sendList(): void {
    const distinct = new Map(
      Array.from(this.#watches, ({ listener: _listener, ...watch }) => [
        trafficWatchName(watch),
        watch,
      ]),
    );
    this.#send({ type: 'watch-traffic', dags: [...distinct.values()] });
  }
}
