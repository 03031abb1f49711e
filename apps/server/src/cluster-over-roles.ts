/**
 * The server's `Cluster` over the roles of this process and the supervisor of the workers.
 */
import type { ClusterStatus, LogEntry } from '@stormglass/contract';
import {
  type Capsule,
  type Dag,
  fail,
  type Failure,
  type FunctionDefinition,
  type InvocationId,
  type Key,
  type Result,
  succeed,
  type WorkerId,
} from '@stormglass/core';
import type { Supervisor } from '@stormglass/node';
import {
  type Claim,
  failureOfRefusal,
  type InvocationAnswer,
  type RegistryChange,
  type RequestIdentity,
  type ServerRoles,
  type Store,
  StoreRefusal,
  USER_PREFIX,
} from '@stormglass/runtime';
import type {
  Cluster,
  Disk,
  InvocationOutcome,
  InvokeRequest,
  KeyPage,
  KeyPlaces,
  Registration,
} from './cluster-port.ts';
import type { Conditions } from './conditions.ts';
import type { DataFolder } from './data/data-folder.ts';
import { outcomeOfAnswer } from './invocations/outcome-of-answer.ts';
import type { SessionSeal } from './session-seal.ts';

type EventListener = (told: LogEntry) => void;

export interface ClusterOverRolesOptions {
  readonly startedAtMs: number;
  readonly roles: ServerRoles;
  readonly supervisor: Supervisor;
  readonly seal: SessionSeal;
  readonly ownStore: Store;
  /** Whoever is in here is told every event. */
  readonly listeners: Set<EventListener>;
  readonly whenWhole: () => Promise<void>;
  readonly whenLogged: () => Promise<void>;
  readonly folder: DataFolder;
  readonly conditions: Conditions;
}

export class ClusterOverRoles implements Cluster {
  readonly startedAtMs: number;
  readonly ownStore: Store;
  readonly conditions: Conditions;
  readonly #options: ClusterOverRolesOptions;
  readonly #roles: ServerRoles;
  readonly #supervisor: Supervisor;

  constructor(options: ClusterOverRolesOptions) {
    this.startedAtMs = options.startedAtMs;
    this.ownStore = options.ownStore;
    this.conditions = options.conditions;
    this.#options = options;
    this.#roles = options.roles;
    this.#supervisor = options.supervisor;
  }

  readonly disk: Disk = {
    reserve: (bytes) => this.#options.folder.reserve(bytes),
    damaged: () => this.#options.folder.damaged(),
    drop: async (storeKeys) => {
      // Storage nodes count the keys of users, and caches have to hear of them.
      for (const storeKey of storeKeys.filter((one) => one.startsWith(USER_PREFIX))) {
        if (!this.disk.damaged().includes(storeKey)) continue;
        const deleted = await this.#roles.client.delete(storeKey.slice(USER_PREFIX.length));
        if (!deleted.ok) throw new StoreRefusal(deleted.failure);
      }
      await this.#options.folder.drop(new Set(storeKeys));
    },
  };

  readonly whenWhole = (): Promise<void> => this.#options.whenWhole();

  readonly whenLogged = (): Promise<void> => this.#options.whenLogged();

  readonly functions = (): readonly FunctionDefinition[] =>
    this.#roles.scheduler.registry.functions();

  readonly findFunction = (name: string): FunctionDefinition | undefined =>
    this.#roles.scheduler.registry.function(name);

  readonly putFunction = (definition: FunctionDefinition): Promise<Result<Registration>> =>
    this.#register({ type: 'put-function', definition });

  readonly deleteFunction = (name: string): Promise<Result<undefined>> =>
    this.#delete({ type: 'delete-function', name });

  readonly dags = (): readonly Dag[] => this.#roles.scheduler.registry.dags();

  readonly findDag = (name: string): Dag | undefined => this.#roles.scheduler.registry.dag(name);

  readonly putDag = (dag: Dag): Promise<Result<Registration>> =>
    this.#register({ type: 'put-dag', dag });

  readonly deleteDag = (name: string): Promise<Result<undefined>> =>
    this.#delete({ type: 'delete-dag', name });

  readonly invoke = (request: InvokeRequest): Promise<InvocationOutcome> =>
    this.#roles.client
      .invoke(this.#unsealed(request))
      .then((answer) => outcomeOfAnswer(answer, this.#options.seal.seal(answer.sessionToken)));

  readonly claim = async (identity: RequestIdentity, invocation: InvocationId): Promise<Claim> => {
    const claim = await this.#roles.client.claim(identity, invocation);
    switch (claim.status) {
      case 'new':
      case 'reused':
        return claim;
      case 'answered':
        return { ...claim, answer: this.#sealed(claim.answer) };
      case 'running': {
        const answer = claim.answer.then((one) => one && this.#sealed(one));
        return { ...claim, answer };
      }
    }
  };

  readonly release = (identity: RequestIdentity): void => {
    this.#roles.client.release(identity);
  };

  readonly cancel = (invocation: InvocationId): void => {
    this.#roles.client.cancel(invocation);
  };

  readonly getKey = (key: Key): Promise<Result<Capsule | undefined>> =>
    this.#roles.client.get(key).then(succeed, (error: unknown) => fail(failureOfRefusal(error)));

  readonly locateKey = async (key: Key): Promise<KeyPlaces> => {
    const { client, ring } = this.#roles;
    const answers = await Promise.all(
      this.#supervisor
        .workers()
        .map(async ({ id }) => ({ id, answer: await client.peek(id, key) })),
    );
    return {
      owner: ring.ownerOf('user', key),
      caches: answers.flatMap(({ id, answer }) =>
        answer?.held === undefined ? [] : [{ place: id, ...answer.held }],
      ),
      silent: answers.filter(({ answer }) => answer === undefined).map(({ id }) => id),
    };
  };

  readonly writeKey: Cluster['writeKey'] = (write, identity) =>
    this.#roles.client.write(write, identity);

  readonly scanKeys = async (range: {
    readonly prefix: string;
    readonly after?: Key | undefined;
    readonly limit: number;
  }): Promise<Result<KeyPage>> => succeed(await this.#roles.client.scan(range));

  readonly status = async (): Promise<ClusterStatus> => {
    await this.#supervisor.refresh();
    const { storages, ring, scheduler } = this.#roles;
    this.#options.folder.look();
    const conditions = this.conditions.all();
    const damagedRecords = this.disk.damaged().length;
    const failedStarts = this.#supervisor.failedStarts();
    return {
      startedAt: new Date(this.startedAtMs).toISOString(),
      workers: [...this.#supervisor.workers()],
      spares: [...this.#supervisor.spares()],
      ...(failedStarts === undefined ? {} : { failedStarts }),
      ...(conditions.length > 0 && { conditions }),
      ...(damagedRecords > 0 && { damagedRecords }),
      storage: storages.map(({ id, keys, bytes }) => ({
        id,
        ringShare: ring.shareOf(id),
        keys,
        bytes,
        tier: 'disk',
      })),
      schedulers: [{ id: 'scheduler', ...scheduler.statistics() }],
    };
  };

  readonly addWorker = (): Promise<Result<WorkerId>> =>
    this.#supervisor.addWorker().then(
      (worker) => succeed(worker),
      (error: unknown) =>
        fail({
          type: 'unavailable',
          detail: `The worker could not be started: ${String(error)}`,
        }),
    );

  readonly drainWorker = (worker: WorkerId): Promise<Result<undefined>> =>
    Promise.resolve(
      this.#supervisor.drainWorker(worker) ? succeed(undefined) : fail(noWorker(worker)),
    );

  readonly killWorker = (worker: WorkerId): Result<undefined> =>
    this.#supervisor.killWorker(worker) ? succeed(undefined) : fail(noWorker(worker));

  readonly onEvent = (listener: EventListener): (() => void) => {
    this.#options.listeners.add(listener);
    return () => this.#options.listeners.delete(listener);
  };

  readonly close = async (): Promise<void> => {
    await this.#supervisor.close();
    for (const role of this.#roles.all) role.close();
    await this.#options.folder.close();
  };

  #sealed(answer: InvocationAnswer): InvocationAnswer {
    return { ...answer, sessionToken: this.#options.seal.seal(answer.sessionToken) };
  }

  #unsealed(request: InvokeRequest): InvokeRequest {
    const { sessionToken } = request;
    if (sessionToken === undefined) return request;
    return { ...request, sessionToken: this.#options.seal.unseal(sessionToken) };
  }

  async #register(change: RegistryChange): Promise<Result<Registration>> {
    const { failure, version, created } = await this.#roles.client.register(change);
    return failure === undefined ? succeed({ version, created }) : fail(failure);
  }

  async #delete(change: RegistryChange): Promise<Result<undefined>> {
    const { failure } = await this.#roles.client.register(change);
    return failure === undefined ? succeed(undefined) : fail(failure);
  }
}

const noWorker = (worker: WorkerId): Failure => ({
  type: 'worker-not-found',
  detail: `There is no running worker ${worker}. GET /api/v1/cluster lists them.`,
});
