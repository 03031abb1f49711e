/**
 * A space of this server: its event log, its history's file, and its services with their limits.
 */
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import {
  type ManagedServices,
  SPACE_BOUNDS,
  SpaceLife,
  type SpaceRecord,
  SPACES_SEGMENT,
} from '@stormglass/control';
import { fail, oneAtATime, SPACE_LIMITS, succeed } from '@stormglass/core';
import { type HistorySettings, TrafficFeed } from '@stormglass/history';
import { nodeTimers } from '@stormglass/node';
import { failureOfRefusal } from '@stormglass/runtime';
import type { Logger } from 'pino';
import type { FunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import { clusterOfSpace } from '../adapters/cluster/space-cluster.ts';
import { historyFileOfSpace } from '../data/folder-layout.ts';
import { manageServices, type ServicesDependencies, type SpaceServices } from './space-services.ts';

/** The dependencies of `main`, from which each space derives its own. */
export interface SpaceDependencies extends ServicesDependencies {
  readonly logger: Logger;
}

/** A space takes one of the analyzer's threads at most, and its functions get its time and memory. */
function limitedAnalyzer(analyze: FunctionAnalyzer): FunctionAnalyzer {
  const inTurn = oneAtATime();
  return async (source) => {
    const analyzed = await inTurn(() => analyze(source));
    if (!analyzed.ok) return analyzed;
    const { definition, plan } = analyzed.value;
    const timeoutMs = Math.min(definition.timeoutMs, SPACE_LIMITS.timeoutMs);
    const memoryMb = Math.min(definition.memoryMb, SPACE_LIMITS.memoryMb);
    return succeed({ definition: { ...definition, timeoutMs, memoryMb }, plan });
  };
}

export class Space extends SpaceLife<SpaceServices> {
  readonly trafficFeed: TrafficFeed;
  readonly #deps: SpaceDependencies;
  #cluster: Cluster | undefined;

  constructor(deps: SpaceDependencies, record: SpaceRecord, isStored: boolean) {
    super(deps.cluster, record, isStored);
    this.#deps = deps;
    this.trafficFeed = new TrafficFeed({
      read: (watch) =>
        this.use(({ traffic }) => traffic.read(watch, 'watch')).catch((error: unknown) =>
          fail(failureOfRefusal(error)),
        ),
      nowMs: () => this.openedServices?.history.nowMs() ?? deps.nowMs(),
      timers: deps.timers ?? nodeTimers,
      onBug: deps.onBug,
    });
  }

  /** The cluster as this space sees it. */
  get cluster(): Cluster {
    const { cluster, logger } = this.#deps;
    const { kind, id, name } = this.record;
    this.#cluster ??=
      kind === 'main' ? cluster : clusterOfSpace(cluster, id, logger.child({ space: name }));
    return this.#cluster;
  }

  /** `undefined` if no history is recorded. */
  get historyPath(): string | undefined {
    return (this.record.kind === 'main' ? this.#deps.history : this.#historySettings())?.path;
  }

  readonly whenSettled = (invocation: string): Promise<unknown> | undefined =>
    this.openedServices?.runs.whenSettled(invocation);

  override async close(): Promise<void> {
    this.trafficFeed.close();
    await super.close();
    this.#deps.cluster.router.remove(this.record.id);
  }

  protected override async eraseHistory(): Promise<void> {
    const history = this.#historySettings();
    if (history !== undefined) await rm(dirname(history.path), { recursive: true, force: true });
  }

  protected override makeServices(): ManagedServices<SpaceServices> {
    const deps = this.#deps;
    if (this.record.kind === 'main') return manageServices(deps);
    return manageServices({
      ...deps,
      cluster: this.cluster,
      analyzeFunction: limitedAnalyzer(deps.analyzeFunction),
      history: this.#historySettings(),
      studioUrl: () => `${deps.studioUrl?.() ?? ''}/s/${this.record.name}`,
      endpoints: {
        open: deps.endpoints.open,
        reopen: deps.endpoints.reopen,
        urlOf: (headers) =>
          `${deps.endpoints.urlOf(headers)}/${SPACES_SEGMENT}/${this.record.name}`,
      },
    });
  }

  #historySettings(): HistorySettings | undefined {
    if (this.#deps.history === undefined) return undefined;
    const { path, bytesMax, ageMsMax } = this.#deps.history;
    return {
      path: historyFileOfSpace(path, this.record.id),
      bytesMax: Math.min(bytesMax, SPACE_BOUNDS.historyBytes),
      ageMsMax,
      cachedLengthMax: SPACE_BOUNDS.historyCachedLength,
    };
  }
}
