/**
 * The life cycle of one space. Its services are created on first use, so a space that nobody opens costs only
 * its record. A subclass creates the services, and manages the data outside the store.
 */
import { oneAtATime } from '@stormglass/core';
import { type Store, StoreRefusal } from '@stormglass/runtime';
import { BatchIntent } from '../batches/batch-intent.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { hasRuns } from '../runs/run-store.ts';
import { TABLES } from '../tables/all-tables.ts';
import { containsRecords } from '../tables/table.ts';
import type { SpaceControl } from './space-control.ts';
import {
  RECORD_PREFIX,
  recordCodecOf,
  spaceNotFound,
  type SpaceRecord,
  storeOfSpace,
} from './space-record.ts';

export interface ManagedServices<Services> extends Pick<
  SpaceControl,
  'ofMachine' | 'ofController' | 'stopSchedules'
> {
  readonly services: Services & Pick<SpaceControl, 'invocations'>;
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

export abstract class SpaceLife<Services> {
  readonly #main: ControlCluster;
  readonly #inTurn = oneAtATime();
  #record: SpaceRecord;
  #isStored: boolean;
  #managed: ManagedServices<Services> | undefined;
  #started: Promise<Services> | undefined;
  readonly #uses = new Set<Promise<unknown>>();

  /** @param main the cluster as `main` sees it */
  constructor(main: ControlCluster, record: SpaceRecord, isStored: boolean) {
    this.#main = main;
    this.#record = record;
    this.#isStored = isStored;
  }

  protected abstract makeServices(): ManagedServices<Services>;

  get record(): SpaceRecord {
    return this.#record;
  }

  /** The services, which may not have started yet. Requests go through {@link use}. */
  get services(): Services {
    return this.#manage().services;
  }

  /** The services that need no controller. Every machine starts those of `main`. */
  get ofMachine(): SpaceControl['ofMachine'] {
    return this.#manage().ofMachine;
  }

  /** `undefined` until the services are first needed. */
  get openedServices(): Services | undefined {
    return this.#managed?.services;
  }

  /** Changes the record, and resolves when that is durable. */
  update(change: Partial<SpaceRecord>): Promise<void> {
    return this.#inTurn(() => this.#update(change));
  }

  async #update(change: Partial<SpaceRecord>): Promise<void> {
    this.#refuseIfDeleted();
    const record = { ...this.#record, ...change };
    await this.#main.ownStore.save([
      { key: RECORD_PREFIX + record.id, bytes: recordCodecOf(this.#main.ports).encode(record) },
    ]);
    this.#record = record;
    this.#isStored = true;
  }

  /** Runs `work` once the services have started. The space's data is not removed while it runs. */
  async use<T>(work: (services: Services) => T | Promise<T>): Promise<T> {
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

  /**
   * After a restart, starts `main`, and any space with triggers, API keys, interrupted runs or an interrupted
   * batch.
   */
  async resume(): Promise<void> {
    if (
      this.#record.kind === 'main' ||
      (await containsRecords(this.#store(), TABLES.triggers)) ||
      (await containsRecords(this.#store(), TABLES.apiKeys)) ||
      (await hasRuns(this.#store())) ||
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
    // A request that was in flight may have started another run.
    await cancelRuns();
    await this.close();
  }

  /** Removes all data of a stopped space, and its record last. Can be repeated. */
  async erase(): Promise<void> {
    const { client, disk, ownStore } = this.#main;
    const { id } = this.#record;
    await disk.requestPurge(id);
    const cleared = await client.in(id).clear();
    if (!cleared.ok) throw new StoreRefusal(cleared.failure);
    await removeAll(this.#store());
    await this.eraseHistory();
    await ownStore.remove([RECORD_PREFIX + id]);
  }

  /** Stops the services at the end of a term. The other services of `main` stop with the machine. */
  async close(): Promise<void> {
    await this.#managed?.ofController.stop();
    if (this.#record.kind !== 'main') await this.#managed?.ofMachine.stop();
  }

  /** Removes the space's history. Can be repeated. */
  protected abstract eraseHistory(): Promise<void>;

  async #start(): Promise<Services> {
    if (!this.#isStored) await this.update({});
    await this.ofMachine.start();
    await this.#manage().ofController.start();
    return this.services;
  }

  #manage(): ManagedServices<Services> {
    this.#managed ??= this.makeServices();
    return this.#managed;
  }

  #store(): Store {
    return storeOfSpace(this.#main, this.#record.id);
  }

  #refuseIfDeleted(): void {
    if (this.#record.isDeleted === true) throw new StoreRefusal(spaceNotFound(this.#record.name));
  }
}
