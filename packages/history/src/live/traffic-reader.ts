/**
 * Puts the traffic of a DAG or a function together: the history's figures, the places of its hottest keys,
 * and the machines that are silent. Also asks the history for the overview of a space.
 */
import {
  type DagTraffic,
  TRAFFIC_SECONDS_MAX,
  type TrafficNode,
  type TrafficOverview,
} from '@stormglass/contract';
import { type Catalog, idOf, notFound, reachOf, referenceTo } from '@stormglass/control';
import {
  type Dag,
  fail,
  type Failure,
  type FunctionDefinition,
  type Result,
  succeed,
} from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import type { RunHistory } from '../service/history.ts';
import type { TrafficGraph, WithFailedRuns } from '../traffic/traffic-figures.ts';
import type { FunctionRow } from '../traffic/traffic-overview.ts';
import { edgeName } from '../traffic/traffic-tally.ts';
import { placesOfKeys } from './key-places.ts';
import type { TrafficWatch } from './traffic-feed.ts';
import type { TrafficSources } from './traffic-sources.ts';
import { unlessSlow } from './unless-slow.ts';

type Requester = 'request' | 'watch';

const NO_HISTORY: Failure = {
  type: 'unavailable',
  detail:
    'Traffic is counted from the history, and this server records none: HISTORY_MB is 0, or its log says why.',
};

interface TrafficDependencies {
  readonly cluster: TrafficSources;
  readonly catalog: Catalog;
  readonly history: RunHistory;
  /** Resolves when the history has the record of every run answered so far. */
  readonly whenReported: () => Promise<void>;
  readonly countSuspended: (dagId: string, node: string) => Promise<number>;
  /** How many of these failed runs have been retried or dismissed. */
  readonly countSettled: (runs: readonly string[]) => Promise<number>;
  readonly countHeld: (dagId: string) => number;
}

/** A direct call of a function runs as a DAG whose only node has the function's name. */
const dagOfFunction = ({ id, name, version }: FunctionDefinition): Dag => ({
  ...(id !== undefined && { id }),
  name,
  version,
  nodes: [{ id: name, function: name }],
  edges: [],
});

function graphOf({ nodes, edges }: Dag): TrafficGraph {
  // Two nodes have an edge for each parameter, and one trigger for all of them.
  const pairs = Map.groupBy(edges.entries(), ([, edge]) => edgeName(edge));
  return {
    nodes: nodes.map(({ id }) => id),
    edges: [...pairs.values()].flatMap((alike) => {
      const isBranch = alike.length > 1 && alike.some(([, { when }]) => when !== undefined);
      const branches = isBranch ? alike.map(([index]) => index) : undefined;
      return alike.slice(0, 1).map(([, { from, to }]) => ({ from, to, branches }));
    }),
  };
}

export class TrafficReader {
  readonly #deps: TrafficDependencies;
  /** The seconds since 1970 in which a machine was asked and did not answer. */
  readonly #silentSeconds = new Set<number>();

  constructor(deps: TrafficDependencies) {
    this.#deps = deps;
  }

  /**
   * @param requester a `request` gets every run that was answered before it, so its window ends with the
   * running
   *   second; that of a `watch` ends with the last whole one
   */
  async read(watch: TrafficWatch, requester: Requester): Promise<Result<DagTraffic>> {
    const { kind = 'dag', dag: name } = watch;
    const definitions = this.#deps.catalog.of(kind);
    const found = definitions.find(name);
    if (found === undefined) return fail(definitions.damageOf(name) ?? notFound(kind, name));
    const dag = 'nodes' in found ? found : dagOfFunction(found);
    try {
      return await this.#read(dag, watch, requester);
    } catch (error) {
      return fail(failureOfRefusal(error));
    }
  }

  /** @param triggers the names of the space's triggers */
  async overview(seconds: number, triggers: readonly string[]): Promise<Result<TrafficOverview>> {
    const { catalog, history } = this.#deps;
    try {
      const { silentMachines } = await this.#catchUp('request');
      const figures = await history.reader()?.trafficOverview({
        seconds,
        nowMs: history.nowMs(),
        dags: catalog.dags.all().map(referenceTo),
        functions: catalog.functions.all().map(referenceTo),
        triggers,
      });
      if (figures === undefined) return fail(NO_HISTORY);
      const settled = (rows: TrafficOverview['dags']) =>
        Promise.all(rows.map((row) => this.#withSettled(row)));
      return succeed({
        ...figures,
        dags: await settled(figures.dags),
        functions: await settled(
          await Promise.all(figures.functions.map((row) => this.#withSettledErrors(row))),
        ),
        triggers: await settled(await this.#withRefusals(figures)),
        ...(silentMachines.length > 0 && { silentMachines }),
      });
    } catch (error) {
      return fail(failureOfRefusal(error));
    }
  }

  async #withSettled<Figures extends object>({ failedRuns, ...figures }: Figures & WithFailedRuns) {
    const settled = failedRuns === undefined ? 0 : await this.#deps.countSettled(failedRuns);
    return { ...figures, ...(settled > 0 && { settled }) };
  }

  /** The named runs may be a sample, so their share counts. */
  async #withSettledErrors({ erringRuns, ...row }: FunctionRow): Promise<FunctionRow> {
    if (erringRuns === undefined) return row;
    const inDags = (row.errors ?? 0) - row.failed;
    const settled = await this.#deps.countSettled(erringRuns);
    const settledErrors = Math.floor((inDags * settled) / erringRuns.length);
    return settledErrors === 0 ? row : { ...row, settledErrors };
  }

  async #withRefusals({ triggers, from }: TrafficOverview): Promise<TrafficOverview['triggers']> {
    if (triggers.length === 0) return triggers;
    const refusalsOf = await this.#deps.cluster.listRefusals(Date.parse(from));
    return triggers.map((row) => {
      const refused = refusalsOf(row.name);
      return refused.length === 0 ? row : { ...row, refused };
    });
  }

  /** Waits until the history has what the requester may expect, and resolves to the machines' answers. */
  async #catchUp(requester: Requester) {
    const { cluster, whenReported } = this.#deps;
    const [machines] = await Promise.all([
      this.#askMachines(),
      unlessSlow(cluster.whenLogged()),
      requester === 'request' && unlessSlow(whenReported()),
    ]);
    return machines;
  }

  async #read(dag: Dag, watch: TrafficWatch, requester: Requester): Promise<Result<DagTraffic>> {
    const { kind, seconds, draft, newest, lastTraffic } = watch;
    const backSeconds = lastTraffic === true ? TRAFFIC_SECONDS_MAX : seconds;
    const { catalog, cluster, history } = this.#deps;
    const [{ workers, silentMachines }, refusedIn] = await Promise.all([
      this.#catchUp(requester),
      cluster.countRefusedCalls(
        { kind: kind ?? 'dag', dag: idOf(dag), draft },
        history.nowMs() - (backSeconds + 1) * 1_000,
      ),
    ]);
    const reader = history.reader();
    if (reader === undefined) return fail(NO_HISTORY);
    const nowMs = history.nowMs();
    const last = Math.floor(nowMs / 1_000) - (requester === 'watch' ? 1 : 0);
    const program = catalog.programOf(
      kind === undefined ? { kind: 'dag', dag } : { kind, name: dag.name },
    ).text;
    const root = kind === undefined ? dag : catalog.functions.named(dag.name);
    const { dags = [], functions = [] } = root ? reachOf(root, catalog.lookup()) : {};
    const invoked = [...dags, ...functions].map((one) => ({
      id: idOf(one),
      name: one.name,
      version: one.version,
    }));
    const selected = { kind, dag: idOf(dag), program, invoked, draft, newest, lastTraffic };
    const lastRefused = Math.max(0, ...refusedIn.keys());
    const query = {
      ...selected,
      last,
      lastRefused,
      seconds,
      nowMs,
      isRepeated: requester === 'watch',
    };
    const figures = await this.#withSettled(await reader.traffic(query, graphOf(dag)));
    const { places, silent } = await placesOfKeys(
      this.#deps,
      workers.map(({ worker }) => worker),
      figures.keys,
    );
    const held = this.#deps.countHeld(idOf(dag));
    const series = figures.series.map((point) => {
      const second = Date.parse(point.at) / 1_000;
      const isSilent = this.#silentSeconds.has(second);
      return { ...point, refused: refusedIn.get(second), ...(isSilent && { incomplete: true }) };
    });
    const refused = series.reduce((sum, one) => sum + (one.refused ?? 0), 0);
    return succeed({
      dag: dag.name,
      ...(kind !== undefined && { kind }),
      ...figures,
      ...(held > 0 && { held }),
      nodes: await Promise.all(figures.nodes.map((node) => this.#withSuspended(dag, node))),
      ...(refused > 0 && { refused }),
      series,
      caches: workers.map((entry) => ({
        ...figures.caches?.find(({ worker }) => worker === entry.worker),
        ...entry,
      })),
      keys: figures.keys.map((key, at) => ({ ...key, caches: [], ...places[at] })),
      ...(silentMachines.length > 0 && { silentMachines }),
      ...(silent.length > 0 && { silentWorkers: [...silent] }),
    });
  }

  async #withSuspended(dag: Dag, figures: TrafficNode): Promise<TrafficNode> {
    const node = dag.nodes.find(({ id }) => id === figures.id);
    if ((node?.wait ?? node?.dag ?? node?.repeat) === undefined) return figures;
    const suspended = await this.#deps.countSuspended(idOf(dag), figures.id);
    return suspended === 0 ? figures : { ...figures, suspended };
  }

  async #askMachines() {
    const { cluster, history } = this.#deps;
    const askedAt = Math.floor(history.nowMs() / 1_000);
    const { workers, silentMachines } = await cluster.listWorkers();
    if (silentMachines.length > 0) this.#silentSeconds.add(askedAt - 1).add(askedAt);
    for (const second of this.#silentSeconds)
      if (second < askedAt - TRAFFIC_SECONDS_MAX) this.#silentSeconds.delete(second);
    return { workers, silentMachines };
  }
}
