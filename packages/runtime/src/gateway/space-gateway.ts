/**
 * An application's calls within one space. Callers pass and get local names; keys are qualified here.
 */
import {
  assert,
  type Capsule,
  type EncodedValue,
  fail,
  type Failure,
  type InvocationId,
  type Key,
  localFailure,
  localName,
  MAIN_SPACE,
  qualify,
  type Query,
  type QueryAnswer,
  type QueryMethod,
  QueryPlan,
  type Result,
  type Row,
  type SpaceId,
  type StorageId,
  succeed,
  valueExpiryMs,
  valueOf,
  withDependencies,
  type WorkerId,
} from '@stormglass/core';
import type { IdempotencyLocks } from '../idempotency/idempotency-locks.ts';
import {
  type KeyRange,
  pageOfAnswers,
  qualifyRange,
  type ScannedKeys,
} from '../messaging/scan-answers.ts';
import { namesOf } from '../messaging/scan-requests.ts';
import { failureOfRefusal, StoreRefusal } from '../ports/store.ts';
import { SCHEDULER } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { Argument, ArgumentMap } from '../protocol/to-executor.ts';
import type { Keyspace } from '../protocol/to-storage.ts';
import type { RegistryChange } from '../protocol/values/registry-change.ts';
import type {
  IdempotentResult,
  InvocationAnswer,
  RequestIdentity,
} from '../protocol/values/request-identity.ts';
import type { CacheQuery, ClusterCalls, KeyHolders } from './cluster-calls.ts';
import type { KeyWrite, WrittenKey } from './key-writer.ts';
import type { RegistryView } from './registry-copy.ts';
import type { WatchListener } from './watched-keys.ts';
import type { InvocationRequest } from './invocation-request.ts';
import { joinPositions, nodesOfSpace, scanOfStep } from '../messaging/position-scans.ts';
import { SpaceIndexes } from './space-indexes.ts';

/** Keys that `clear` deletes together. Definitions go one by one, since all spaces share the registrar. */
const CLEARED_AT_ONCE_MAX = 250;

export class SpaceGateway {
  readonly idempotency: Pick<IdempotencyLocks, 'runOnce' | 'release'>;
  /** Empty until the gateway has subscribed to the registry. */
  readonly registry: RegistryView;
  readonly indexes: SpaceIndexes;
  readonly #calls: ClusterCalls;
  /** `undefined` for `main`, as in messages. */
  readonly #space: SpaceId | undefined;

  constructor(calls: ClusterCalls, space: SpaceId) {
    this.#calls = calls;
    this.#space = space === MAIN_SPACE ? undefined : space;
    this.registry = calls.registry.viewOf(space);
    this.indexes = new SpaceIndexes(calls, space);
    this.idempotency = {
      runOnce: (identity, invocation, handlers) =>
        calls.idempotency.runOnce(this.#qualifyIdentity(identity), invocation, handlers),
      release: (key, answer) => calls.idempotency.release(this.#qualify(key), answer),
    };
  }

  register(change: RegistryChange, more?: RegistryChange[]): Promise<MessageOf<'registered'>> {
    return this.#calls.request('registered', SCHEDULER, {
      type: 'scheduler.register',
      ...this.#calls.envelope(),
      space: this.#space,
      change,
      more,
    });
  }

  /**
   * Resolves when the invocation ends. With an identity the caller must hold its lock, which this releases.
   */
  invoke(invocation: InvocationRequest): Promise<Omit<MessageOf<'invoked'>, 'type' | 'request'>> {
    const { identity } = invocation;
    const invoked = this.invokeUnlocked(invocation);
    if (identity === undefined) return invoked;
    return invoked.then(({ type: _type, request: _request, ...answer }) => {
      this.idempotency.release(identity.key, answer);
      return answer;
    });
  }

  /**
   * Like {@link invoke}, but does not release the idempotency lock, whose holder may be on another machine.
   */
  invokeUnlocked(invocation: InvocationRequest): Promise<MessageOf<'invoked'>> {
    const { identity, store } = invocation;
    const { request, from } = this.#calls.envelope();
    return this.#calls.invoke({
      ...invocation,
      type: 'scheduler.invoke',
      request,
      from,
      space: this.#space,
      arguments: qualifyReferences(this.#space, invocation.arguments),
      identity: identity && this.#qualifyIdentity(identity),
      store: store && this.#qualify(store),
    });
  }

  /**
   * Looks up the record of an idempotency key. Rejects with a {@link StoreRefusal} if the record is damaged.
   * @param invocation this invocation's own record is found even if it has expired
   */
  recall(key: string, invocation?: InvocationId): Promise<IdempotentResult | undefined> {
    return this.#calls.recall(this.#qualify(key), invocation);
  }

  /**
   * Runs the invocation at most once; duplicates get the same answer. Fails if the idempotency key belongs
   * to a different request.
   */
  invokeOnce(
    invocation: InvocationRequest & { readonly identity: RequestIdentity },
  ): Promise<Result<InvocationAnswer>> {
    return this.idempotency.runOnce(invocation.identity, invocation.invocation, {
      run: async () => succeed(await this.invoke(invocation)),
      replay: (answer) => answer,
    });
  }

  cancel(invocation: InvocationId): void {
    this.#calls.cancel(invocation);
  }

  /** Records the answer of a run that has written nothing. Resolves when it is durable, or refused. */
  recordAnswer(identity: RequestIdentity, answer: InvocationAnswer): Promise<unknown> {
    return this.#calls.recordAnswer({ identity: this.#qualifyIdentity(identity), answer });
  }

  /** Call when the caller has disconnected. The invocation is dropped unless it has begun. */
  abandon(invocation: InvocationId): void {
    this.#calls.abandon(invocation);
  }

  /** Lets storage drop the answer under an idempotency key that will never be used again. */
  discardAnswer(key: string): void {
    this.#calls.discardAnswer(this.#qualify(key));
  }

  /**
   * Lets storage drop an accepted run's answer when it needs room. The run's outcome must already be saved.
   */
  releaseAnswer(key: string, invocation: InvocationId): void {
    this.#calls.releaseAnswer(this.#qualify(key), invocation);
  }

  /** See {@link ClusterCalls.forgetAnswers}. */
  forgetAnswers(runs: readonly InvocationId[]): Promise<Failure | undefined> {
    return this.#calls.forgetAnswers(runs);
  }

  /** See {@link ClusterCalls.replicas}. */
  replicas(key: Key, count?: number | null): Promise<KeyHolders | undefined> {
    return this.#calls.replicas(this.#qualify(key), count);
  }

  /**
   * Reads from storage, tombstones included. Rejects with a {@link StoreRefusal} for a damaged record.
   * @param replica with `any`, the writes that replicas have not gossiped yet may be missing
   */
  async get(key: Key, replica?: 'any'): Promise<Capsule | undefined> {
    const qualified = this.#qualify(key);
    try {
      const capsule = await this.#calls.read(qualified, replica && this.ownerOf(key));
      return qualified === key ? capsule : capsule && withLocalDependencies(capsule);
    } catch (error) {
      throw new StoreRefusal(localFailure(this.#space, failureOfRefusal(error)));
    }
  }

  /**
   * Gives the listener each key's committed state, then newer ones, until the returned function is called.
   * @param keys distinct
   */
  watchKeys(keys: readonly Key[], listener: WatchListener): () => void {
    const qualified = keys.map((key) => this.#qualify(key));
    return this.#calls.watchKeys(qualified, listener);
  }

  /** The key's version in a worker's cache; `undefined` if the worker does not reply in time. */
  peek(worker: WorkerId, key: Key): Promise<MessageOf<'peeked'> | undefined> {
    return this.#calls.peek(worker, this.#qualify(key));
  }

  /** A page of this space's keys in a worker's cache; `undefined` if the worker does not reply in time. */
  listCache(worker: WorkerId, query: CacheQuery): Promise<MessageOf<'listed'> | undefined> {
    return this.#calls.listCache(worker, this.#space ?? MAIN_SPACE, query);
  }

  ownerOf(key: Key): StorageId {
    return this.#calls.ring.ownerOf('user', this.#qualify(key));
  }

  /** Replaces all siblings of a register. Fails if the key holds another lattice. */
  put(key: Key, value: EncodedValue): Promise<Result<WrittenKey>> {
    return this.write({ key, value });
  }

  /** Writes a tombstone. For a key that never existed, nothing happens and the version is empty. */
  delete(key: Key): Promise<Result<WrittenKey>> {
    return this.write({ key, value: null });
  }

  /** A put or a delete. With an identity it takes effect at most once. */
  write(write: KeyWrite, identity?: RequestIdentity): Promise<Result<WrittenKey>> {
    const { keys } = this.#calls;
    const qualified = { ...write, key: this.#qualify(write.key) };
    const written =
      identity === undefined
        ? keys.write(qualified)
        : keys.writeOnce(this.#qualifyIdentity(identity), qualified);
    if (qualified.key === write.key) return written;
    return written.then((result) =>
      result.ok ? result : fail(localFailure(this.#space, result.failure)),
    );
  }

  /**
   * Keys in order, deleted ones left out, from all storage nodes. With large values an incomplete result
   * has fewer than `limit` keys, but at least one.
   */
  async scan(range: KeyRange): Promise<ScannedKeys<Capsule>> {
    const answers = await this.#calls.scan('user', qualifyRange(this.#space, range));
    return pageOfAnswers(answers, range.limit);
  }

  /** Like {@link scan}, without reading a value. */
  async names(range: KeyRange): Promise<{ keys: readonly Key[]; complete: boolean }> {
    const query = { ...qualifyRange(this.#space, range), isNamesOnly: true, omitsEpochs: true };
    const { entries, complete } = namesOf(await this.#calls.scan('user', query), range.limit);
    return { keys: entries.map(([key]) => localName(key)), complete };
  }

  /**
   * Answers a query or a count. Each row is read from storage, as by {@link get}.
   * @param textOf encodes a value, which may take a long time for a large set or map
   */
  async query(
    method: QueryMethod,
    query: Query,
    textOf: (
      capsule: Capsule,
    ) => EncodedValue | undefined | Promise<EncodedValue | undefined> = valueOf,
  ): Promise<Result<QueryAnswer>> {
    const plan = new QueryPlan(method, query);
    const nodes = nodesOfSpace(this.#calls.ring, this.#space);
    const rowOf = async (key: Key): Promise<Row> => {
      const capsule = await this.get(key);
      return {
        key,
        value: capsule && (await textOf(capsule)),
        expiresAtMs: capsule && valueExpiryMs(capsule),
      };
    };
    for (let step = plan.next(); ; step = plan.next()) {
      if (step.type === 'done') return succeed(step.answer);
      if (step.type === 'failed') return fail(step.failure);
      if (step.type === 'scan') {
        const scan = scanOfStep(plan, step, { space: this.#space, nodes: nodes.length });
        const answers = await this.#calls.scan('user', scan, nodes);
        plan.onScanned(joinPositions(answers, step.limit, query.order === 'desc'));
        continue;
      }
      const rows = await Promise.all(step.keys.map(rowOf)).catch(failureOfRefusal);
      if (!Array.isArray(rows)) return fail(rows);
      plan.onRead(rows);
    }
  }

  /**
   * Deletes the space's DAGs, functions, keys, indexes, answers and notes, and cancels its invocations. The
   * caller must send nothing more to the space. After a failure or a crash, a second call finishes the work.
   */
  async clear(): Promise<Result<void>> {
    const space = this.#space;
    assert(space !== undefined, 'main is never cleared');
    await this.#cancel(space);
    for (const keyspace of ['dags', 'functions', 'user'] as const) {
      const cleared = await this.#deleteAll(keyspace);
      if (!cleared.ok) return cleared;
    }
    // The registry is empty now, so this time the scheduler drops it.
    await this.#cancel(space);
    const { failure } = await this.#calls.clearAnswers(space);
    return failure === undefined ? succeed(undefined) : fail(failure);
  }

  async #cancel(space: SpaceId): Promise<void> {
    await this.#calls.request('space-idle', SCHEDULER, {
      type: 'scheduler.cancel-space',
      ...this.#calls.envelope(),
      space,
    });
  }

  async #deleteAll(keyspace: Keyspace): Promise<Result<void>> {
    const range = { prefix: this.#qualify(''), limit: CLEARED_AT_ONCE_MAX };
    const atOnce = keyspace === 'user' ? CLEARED_AT_ONCE_MAX : 1;
    for (;;) {
      const found = (await this.#calls.scan(keyspace, range)).flatMap(({ entries }) => entries);
      if (found.length === 0) return succeed(undefined);
      while (found.length > 0) {
        const results = await Promise.all(
          found.splice(0, atOnce).map(([key]) => this.#deleteOne(keyspace, localName(key))),
        );
        const failed = results.find((result) => !result.ok);
        if (failed !== undefined) return failed;
      }
    }
  }

  async #deleteOne(keyspace: Keyspace, name: string): Promise<Result<unknown>> {
    if (keyspace === 'user') return this.delete(name);
    const { failure } = await this.register({
      type: keyspace === 'dags' ? 'delete-dag' : 'delete-function',
      name,
    });
    return failure === undefined ? succeed(undefined) : fail(failure);
  }

  #qualify(name: string): string {
    return qualify(this.#space, name);
  }

  #qualifyIdentity({ key, digests }: RequestIdentity): RequestIdentity {
    return { key: this.#qualify(key), digests };
  }
}

/** Returns the same map if no reference changes. */
function qualifyReferences(space: SpaceId | undefined, args: ArgumentMap): ArgumentMap {
  let qualified: ArgumentMap | undefined;
  for (const [node, parameters] of args) {
    let changed: Map<string, Argument> | undefined;
    for (const [parameter, argument] of parameters) {
      if (!('ref' in argument)) continue;
      const ref = qualify(space, argument.ref);
      if (ref !== argument.ref)
        (changed ??= new Map(parameters)).set(parameter, { ...argument, ref });
    }
    if (changed !== undefined) (qualified ??= new Map(args)).set(node, changed);
  }
  return qualified ?? args;
}

const withLocalDependencies = (capsule: Capsule): Capsule =>
  withDependencies(
    capsule,
    (dependencies) => new Map(Array.from(dependencies, ([key, clock]) => [localName(key), clock])),
  );
