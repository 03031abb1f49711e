/**
 * The life of one space. Its event log and its services are made at their first use, so a space that nobody
 * opens costs only its record.
 */
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import {
  BatchIntent,
  DurableQueue,
  hasRecordsOf,
  SPACE_BOUNDS,
  SPACES_SEGMENT,
  TABLES,
} from '@stormglass/control';
import { fail, type Failure, oneAtATime, SPACE_LIMITS, succeed } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import { failureOfRefusal, type Store, StoreRefusal } from '@stormglass/runtime';
import type { Logger } from 'pino';
import type { FunctionAnalyzer } from '../catalog/function-analyzer.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { clusterOfSpace, storeOfSpace } from '../cluster/space-cluster.ts';
import { historyFileOfSpace } from '../data/folder-layout.ts';
import type { HistorySettings } from '../history/history-service.ts';
import { TrafficFeed } from '../traffic/traffic-feed.ts';
import { RECORD_PREFIX, recordCodec, type SpaceRecord } from './space-record.ts';
import {
  type ManagedServices,
  manageServices,
  type ServicesDependencies,
  type SpaceServices,
} from './space-services.ts';

/** The dependencies of `main`, from which each space derives its own. */
export interface SpaceDependencies extends ServicesDependencies {
  readonly logger: Logger;
}

export const spaceNotFound = (name: string): Failure => ({
  type: 'space-not-found',
  detail: `No space is called ${JSON.stringify(name.slice(0, 100))}. GET /api/v1/spaces lists them.`,
});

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

async function removeAll(store: Store): Promise<void> {
  const damaged: string[] = [];
  const entries = await store.scan({
    prefix: '',
    limit: Number.MAX_SAFE_INTEGER,
    isKnown: () => true,
    onDamaged: (key) => void damaged.push(key),
  });
  await store.remove([...entries.map(({ key }) => key), ...damaged]);
}

export class Space {
  readonly trafficFeed: TrafficFeed;
  readonly #deps: SpaceDependencies;
  readonly #inTurn = oneAtATime();
  #record: SpaceRecord;
  #isStored: boolean;
  #cluster: Cluster | undefined;
  #managed: ManagedServices | undefined;
  #started: Promise<SpaceServices> | undefined;
  readonly #uses = new Set<Promise<unknown>>();

  constructor(deps: SpaceDependencies, record: SpaceRecord, isStored: boolean) {
    this.#deps = deps;
    this.#record = record;
    this.#isStored = isStored;
    this.trafficFeed = new TrafficFeed({
      read: ({ dag, seconds }) =>
        this.use(({ traffic }) => traffic.read(dag, seconds, 'watch')).catch((error: unknown) =>
          fail(failureOfRefusal(error)),
        ),
      nowMs: () => this.#managed?.services.history.nowMs() ?? deps.nowMs(),
      timers: deps.timers ?? nodeTimers,
      onBug: deps.onBug,
    });
  }

  get record(): SpaceRecord {
    return this.#record;
  }

  /** The cluster as this space sees it. */
  get cluster(): Cluster {
    const { cluster, logger } = this.#deps;
    const { kind, id, name } = this.#record;
    this.#cluster ??=
      kind === 'main' ? cluster : clusterOfSpace(cluster, id, logger.child({ space: name }));
    return this.#cluster;
  }

  /** The services, which may not have started yet. Requests go through {@link use}. */
  get services(): SpaceServices {
    return this.#manage().services;
  }

  /** The services that need no controller. Every machine starts those of `main`. */
  get ofMachine(): ManagedServices['ofMachine'] {
    return this.#manage().ofMachine;
  }

  /** `undefined` until the services are first needed. */
  get openedServices(): SpaceServices | undefined {
    return this.#managed?.services;
  }

  /** `undefined` if no history is recorded. */
  get historyPath(): string | undefined {
    return (this.#record.kind === 'main' ? this.#deps.history : this.#historySettings())?.path;
  }

  readonly whenSettled = (invocation: string): Promise<unknown> | undefined =>
    this.#managed?.services.runs.whenSettled(invocation);

  /** Changes the record, and resolves when that is durable. */
  update(change: Partial<SpaceRecord>): Promise<void> {
    return this.#inTurn(() => this.#update(change));
  }

  async #update(change: Partial<SpaceRecord>): Promise<void> {
    this.#refuseIfDeleted();
    const record = { ...this.#record, ...change };
    await this.#deps.cluster.ownStore.save([
      { key: RECORD_PREFIX + record.id, bytes: recordCodec.encode(record) },
    ]);
    this.#record = record;
    this.#isStored = true;
  }

  /** Runs `work` once the services have started. The space's data is not removed while it runs. */
  async use<T>(work: (services: SpaceServices) => T | Promise<T>): Promise<T> {
    this.#refuseIfDeleted();
    this.#started ??= this.#start().catch((error: unknown) => {
      this.#started = undefined;
      throw error;
    });
    const done = this.#started.then(work);
    this.#uses.add(done);
    try {
      return await done;
    } finally {
      this.#uses.delete(done);
    }
  }

  /** After a restart, starts `main`, and a space with triggers, API keys, interrupted runs or a copy. */
  async resume(): Promise<void> {
    if (
      this.#record.kind === 'main' ||
      (await hasRecordsOf(this.#store(), TABLES.triggers)) ||
      (await hasRecordsOf(this.#store(), TABLES.apiKeys)) ||
      (await DurableQueue.hasRecords(this.#store())) ||
      (await BatchIntent.isIn(this.#store()))
    )
      await this.use(() => undefined);
  }

  /** Ends the runs and the services of a space that is marked as deleted. Can be repeated. */
  async stop(): Promise<void> {
    const cancelRuns = () => this.#managed?.services.invocations.cancelAll();
    await this.#managed?.stopSchedules();
    await cancelRuns();
    await Promise.allSettled(this.#uses);
    // A request that was under way may have started another run.
    await cancelRuns();
    await this.close();
  }

  /** Removes all data of a stopped space, and its record last. Can be repeated. */
  async erase(): Promise<void> {
    const { cluster } = this.#deps;
    const { id } = this.#record;
    await cluster.folder?.requestPurge(id);
    const cleared = await cluster.client.in(id).clear();
    if (!cleared.ok) throw new StoreRefusal(cleared.failure);
    await removeAll(this.#store());
    const history = this.#historySettings();
    if (history !== undefined) await rm(dirname(history.path), { recursive: true, force: true });
    await cluster.ownStore.remove([RECORD_PREFIX + id]);
  }

  async close(): Promise<void> {
    this.trafficFeed.close();
    await this.#managed?.ofController.stop();
    await this.#managed?.ofMachine.stop();
    this.#deps.cluster.router.remove(this.#record.id);
  }

  async #start(): Promise<SpaceServices> {
    if (!this.#isStored) await this.update({});
    await this.ofMachine.start();
    await this.#manage().ofController.start();
    return this.services;
  }

  #manage(): ManagedServices {
    const deps = this.#deps;
    this.#managed ??= manageServices(
      this.#record.kind === 'main'
        ? deps
        : {
            ...deps,
            cluster: this.cluster,
            analyzeFunction: limitedAnalyzer(deps.analyzeFunction),
            history: this.#historySettings(),
            endpoints: {
              open: deps.endpoints.open,
              reopen: deps.endpoints.reopen,
              urlOf: (headers) =>
                `${deps.endpoints.urlOf(headers)}/${SPACES_SEGMENT}/${this.#record.name}`,
            },
          },
    );
    return this.#managed;
  }

  #store(): Store {
    return storeOfSpace(this.#deps.cluster, this.#record.id);
  }

  #historySettings(): HistorySettings | undefined {
    if (this.#deps.history === undefined) return undefined;
    const { path, bytesMax } = this.#deps.history;
    return {
      path: historyFileOfSpace(path, this.#record.id),
      bytesMax: Math.min(bytesMax, SPACE_BOUNDS.historyBytes),
      cachedLengthMax: SPACE_BOUNDS.historyCachedLength,
    };
  }

  #refuseIfDeleted(): void {
    if (this.#record.isDeleted === true) throw new StoreRefusal(spaceNotFound(this.#record.name));
  }
}
