/**
 * The gateway's requests to the other roles, shared by all spaces. Every key here is qualified.
 */
import {
  artifactBytesOf,
  type Capsule,
  type Failure,
  InFlightMap,
  type InvocationId,
  isDeleted,
  type Key,
  type MachineId,
  MAIN_SPACE,
  must,
  nodeOfRange,
  qualify,
  type SpaceId,
  spaceOf,
  type StorageId,
  type WorkerId,
  type WriterId,
} from '@stormglass/core';
import { IdempotencyLocks } from '../idempotency/idempotency-locks.ts';
import { LOCK_RENEWAL_MS, REQUEST_RETRY_MS, WARM_TIMEOUT_MS } from '../limits.ts';
import { Requests } from '../messaging/requests.ts';
import type { KeyRange } from '../messaging/scan-answers.ts';
import { groupsByMachine } from '../messaging/scan-requests.ts';
import type { Ownership } from '../ports/ownership.ts';
import type { WarmOutcome } from '../ports/function-host.ts';
import type { Ports } from '../ports/ports.ts';
import { StoreRefusal } from '../ports/store.ts';
import type { Address } from '../ports/transport.ts';
import { cacheAddress, CLIENT, SCHEDULER, storageAddress } from '../protocol/address.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import type { Keyspace } from '../protocol/to-storage.ts';
import type { IdempotentResult } from '../protocol/values/request-identity.ts';
import { type InvocationRequest, pathOfTarget } from './invocation-request.ts';
import { KeyWriter } from './key-writer.ts';
import { RegistryCopy } from './registry-copy.ts';
import type { WriteReply } from './unanswered-writes.ts';
import { WatchedKeys, type WatchListener } from './watched-keys.ts';
import type { IndexList } from '../protocol/values/query.ts';
import { hideExpired } from '../time/hide-expired.ts';

export interface GatewayOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  /** Grows with every start of the gateway. */
  readonly incarnation: number;
  /** The writer id of the gateway's own writes. Only earlier incarnations of `machine` may have used it. */
  readonly writer: WriterId;
  /** Absent on a single server. */
  readonly machine?: MachineId | undefined;
  /** Returns the machine that holds a storage node. Absent on a single server. */
  readonly machineOf?: ((node: StorageId) => MachineId | undefined) | undefined;
}

/** A space's usage on one storage node. For `main`, `bytes` covers the node's whole store. */
export interface NodeUsage {
  readonly id: StorageId;
  readonly keys: number;
  readonly bytes: number;
  readonly totals: MessageOf<'storage.usage-result'>['totals'];
}

export interface KeyHolders extends Pick<
  MessageOf<'storage.replicas-result'>,
  'why' | 'count' | 'wasInMemory'
> {
  /** The nodes that hold the key, starting with the owner, each with its durable value. */
  readonly holders: readonly { readonly node: StorageId; readonly value: Capsule }[];
}

type GatewayReply = MessageOf<
  | 'storage.replicas-result'
  | 'storage.get-result'
  | 'storage.write-result'
  | 'storage.scan-result'
  | 'storage.indexes-result'
  | 'storage.answers-forgotten'
  | 'storage.recall-result'
  | 'storage.usage-result'
  | 'registered'
  | 'subscribed'
  | 'scheduler-status'
  | 'run-found'
  | 'warmed'
  | 'family-taken'
  | 'invoked'
  | 'peeked'
  | 'listed'
  | 'space-idle'
>;

/** A worker that is computing cannot reply, and inspecting a key should not wait for it. */
const PEEK_TIMEOUT_MS = 250;

const LIST_TIMEOUT_MS = 2_000;

const PROVISIONAL_POLL_MS = 250;
/** These polls add up to the time that cluster members wait for a heartbeat. */
const SILENT_POLLS_MAX = 16;

export type CacheQuery = Pick<MessageOf<'cache.list'>, 'contains' | 'after' | 'limit'>;

/** Called for each invocation when it is sent to the scheduler. */
export type CallObserver = (
  request: MessageOf<'scheduler.invoke'>,
  answer: Promise<MessageOf<'invoked'>>,
) => void;

const UNTIL_ANSWERED = { retryMs: REQUEST_RETRY_MS };

export class ClusterCalls {
  readonly idempotency = new IdempotencyLocks((key, invocation) => this.recall(key, invocation));
  /** The invocations that are not answered yet. */
  readonly invoking = new InFlightMap<InvocationId, MessageOf<'scheduler.invoke'>>();
  readonly #options: GatewayOptions;
  readonly #ports: Ports;
  readonly ring: Ownership;
  readonly #requests: Requests<GatewayReply>;
  readonly keys: KeyWriter;
  readonly registry = new RegistryCopy();
  observer: CallObserver | undefined;
  #unanswered = 0;
  /**
   * For each target in `main`, the number of calls refused on the scheduler's behalf and not yet reported to
   * it.
   */
  readonly #refused = new Map<string, number>();
  #watched: WatchedKeys | undefined;

  constructor(options: GatewayOptions) {
    this.#options = options;
    this.#ports = options.ports;
    this.ring = options.ring;
    this.#requests = new Requests(options.ports, options.incarnation);
    this.keys = new KeyWriter({
      writer: options.writer,
      machine: options.machine,
      incarnation: options.incarnation,
      clock: options.ports.clock,
      idempotency: this.idempotency,
      get: (key) => this.get(key),
      recall: (key) => this.recall(key),
      lock: (key, holder, ranges) => this.#lock(key, holder, ranges),
      store: (owned, message) =>
        this.#write(this.#ownerOf(owned), {
          ...message,
          ...this.envelope(),
          ...this.#artifactsOf(spaceOf(owned)),
        }),
    });
  }

  #artifactsOf(space: SpaceId): { readonly artifactBytes: number } | undefined {
    const artifactBytes =
      space === MAIN_SPACE ? 0 : artifactBytesOf(this.registry.viewOf(space).functions());
    return artifactBytes === 0 ? undefined : { artifactBytes };
  }

  close(): void {
    this.#requests.close();
    this.#watched?.close();
  }

  receive(message: RoleMessage): void {
    switch (message.type) {
      case 'storage.replicas-result':
      case 'storage.get-result':
      case 'storage.write-result':
      case 'storage.scan-result':
      case 'storage.indexes-result':
      case 'storage.answers-forgotten':
      case 'storage.recall-result':
      case 'storage.usage-result':
      case 'registered':
      case 'subscribed':
      case 'scheduler-status':
      case 'run-found':
      case 'warmed':
      case 'family-taken':
      case 'peeked':
      case 'listed':
      case 'space-idle':
        this.#requests.onReply(message.request, message);
        break;
      case 'invoked':
        if (this.invoking.get(message.invocation)?.request === message.request)
          this.invoking.delete(message.invocation);
        if (this.#requests.onReply(message.request, message)) this.#unanswered -= 1;
        break;
      case 'storage.moved':
        this.#requests.resend(message.nodes);
        this.#watched?.onMoved(message.nodes);
        break;
      case 'watch-notice':
        this.#watched?.onNotice(message);
        break;
      case 'registry-changed':
        this.registry.apply(message.space, message.change);
        break;
      default:
        break;
    }
  }

  storageWaitMs(): number {
    return this.#requests.longestWaitMs();
  }

  get unansweredInvocations(): number {
    return this.#unanswered;
  }

  countRefused(target: InvocationRequest['target']): void {
    const key = pathOfTarget(target);
    this.#refused.set(key, (this.#refused.get(key) ?? 0) + 1);
  }

  /**
   * Attaches the count of refused calls, but only to a call that goes to the same function queue as they
   * would have.
   */
  #withRefused(message: MessageOf<'scheduler.invoke'>): MessageOf<'scheduler.invoke'> {
    const { space, target, isAccepted, definitions } = message;
    if (space !== undefined || isAccepted === true || definitions !== undefined) return message;
    const key = pathOfTarget(target);
    const refusedBefore = this.#refused.get(key);
    return this.#refused.delete(key) ? { ...message, refusedBefore } : message;
  }

  invoke(given: MessageOf<'scheduler.invoke'>): Promise<MessageOf<'invoked'>> {
    const message = this.#refused.size === 0 ? given : this.#withRefused(given);
    this.#unanswered += 1;
    this.invoking.set(message.invocation, message);
    const { identity } = message;
    const answered = this.request('invoked', SCHEDULER, message);
    // A provisional answer means that another try called `cloud.commit()` first. Wait for that try's outcome
    // and use it.
    const invoked =
      identity === undefined
        ? answered
        : answered.then((reply) =>
            reply.commit?.runsOn === undefined
              ? reply
              : this.recall(identity.key, reply.invocation).then(
                  (found) => ({ ...reply, failure: undefined, ...(found?.answer ?? reply) }),
                  () => reply,
                ),
          );
    this.observer?.(message, invoked);
    return invoked;
  }

  cancel(invocation: InvocationId): void {
    this.#ports.transport.send(SCHEDULER, { type: 'scheduler.cancel', invocation });
  }

  abandon(invocation: InvocationId): void {
    this.#ports.transport.send(SCHEDULER, {
      type: 'scheduler.cancel',
      invocation,
      isAbandoned: true,
    });
  }

  /**
   * Reads from storage, including tombstones. Rejects with a {@link StoreRefusal} if the record is damaged.
   * @param holder reads this node's own copy, which may lack writes that other replicas have accepted
   */
  async get(key: Key, holder?: StorageId, isWatch?: true): Promise<Capsule | undefined> {
    const to = holder === undefined ? this.#ownerOf(key) : storageAddress(holder);
    const reply = await this.#requestWithRetry('storage.get-result', to, {
      type: 'storage.get',
      ...this.envelope(),
      keyspace: 'user',
      key,
      subscribe: false,
      ...(holder !== undefined && { isAny: true }),
      ...(isWatch && { isWatch }),
    });
    if (reply.failure !== undefined) throw new StoreRefusal(reply.failure);
    return reply.found === 'absent' ? undefined : reply.found;
  }

  /** Like {@link get}, but hides expired values. For callers that will not write the key. */
  async read(key: Key, holder?: StorageId): Promise<Capsule | undefined> {
    return hideExpired(await this.get(key, holder), this.#ports.clock);
  }

  /** See {@link WatchedKeys.watch}. */
  watchKeys(keys: readonly Key[], listener: WatchListener): () => void {
    this.#watched ??= new WatchedKeys({
      ports: this.#ports,
      ownerOf: (key) => this.ring.ownerOf('user', key),
      read: (key) => this.get(key, undefined, true),
    });
    return this.#watched.watch(keys, listener);
  }

  /**
   * Resolves with `undefined` if the key has no value. Rejects with a {@link StoreRefusal} if the change
   * cannot be saved.
   * @param count fixes the number of replicas; `null` leaves it to the policy
   */
  async replicas(key: Key, count?: number | null): Promise<KeyHolders | undefined> {
    const message = { type: 'storage.replicas', ...this.envelope(), key, count } as const;
    const reply = await this.#requestWithRetry(
      'storage.replicas-result',
      this.#ownerOf(key),
      message,
    );
    const { found, nodes, why, wasInMemory, failure } = reply;
    if (failure !== undefined) throw new StoreRefusal(failure);
    if (found === 'absent' || isDeleted(found)) return undefined;
    const holders = await Promise.all(
      nodes.map(async (node, index) => {
        const value = index === 0 ? found : await this.get(key, node);
        return value === undefined ? [] : [{ node, value }];
      }),
    );
    return { holders: holders.flat(), why, count: reply.count, wasInMemory };
  }

  /** The key's version in a worker's cache; `undefined` if the worker does not reply in time. */
  peek(worker: WorkerId, key: Key): Promise<MessageOf<'peeked'> | undefined> {
    const message = { type: 'cache.peek', ...this.envelope(), key } as const;
    return new Promise((resolve) => {
      this.#requests.send(
        cacheAddress(worker),
        message,
        (reply) => resolve(reply.type === 'peeked' ? reply : undefined),
        { timeoutMs: PEEK_TIMEOUT_MS, onTimeout: () => resolve(undefined) },
      );
    });
  }

  /** A page of the space's keys in a worker's cache; `undefined` if the worker does not reply in time. */
  listCache(
    worker: WorkerId,
    space: SpaceId,
    query: CacheQuery,
  ): Promise<MessageOf<'listed'> | undefined> {
    const message = { type: 'cache.list', ...this.envelope(), space, ...query } as const;
    return new Promise((resolve) => {
      this.#requests.send(
        cacheAddress(worker),
        message,
        (reply) => resolve(reply.type === 'listed' ? reply : undefined),
        { timeoutMs: LIST_TIMEOUT_MS, onTimeout: () => resolve(undefined) },
      );
    });
  }

  /**
   * Scans all the given storage nodes. For user keys, each other machine gets a single request for all its
   * nodes.
   */
  scan(
    keyspace: Keyspace,
    range: KeyRange & Pick<MessageOf<'storage.scan'>, 'isNamesOnly' | 'omitsEpochs' | 'positions'>,
    nodes = this.ring.nodes,
  ): Promise<MessageOf<'storage.scan-result'>[]> {
    const { machine, machineOf } = this.#options;
    const groups =
      machineOf === undefined || keyspace !== 'user'
        ? nodes.map((node) => [node])
        : groupsByMachine(nodes, machine, machineOf);
    return Promise.all(
      groups.map(([node = '', ...moreNodes]) =>
        this.#requestWithRetry('storage.scan-result', storageAddress(node), {
          type: 'storage.scan',
          ...this.envelope(),
          keyspace,
          ...range,
          ...(moreNodes.length > 0 && { moreNodes }),
        }),
      ),
    );
  }

  indexes(
    node: StorageId,
    space: SpaceId,
    list?: IndexList,
  ): Promise<MessageOf<'storage.indexes-result'>> {
    const message = { type: 'storage.indexes', ...this.envelope(), space, list } as const;
    return this.#requestWithRetry('storage.indexes-result', storageAddress(node), message);
  }

  /**
   * Erases the values from these runs' stored answers on every storage node. Resolves with a failure if a
   * node could not do so.
   */
  async forgetAnswers(runs: readonly InvocationId[]): Promise<Failure | undefined> {
    const forgetAt = async (node: StorageId): Promise<Failure | undefined> => {
      for (let after: string | undefined; ;) {
        const message = {
          type: 'storage.forget-answers',
          ...this.envelope(),
          runs,
          after,
        } as const;
        const reply = await this.#requestWithRetry(
          'storage.answers-forgotten',
          storageAddress(node),
          message,
        );
        if (reply.after === undefined) return reply.failure;
        after = reply.after;
      }
    };
    return (await Promise.all(this.ring.nodes.map(forgetAt))).find(Boolean);
  }

  clearAnswers(space: SpaceId): Promise<MessageOf<'storage.write-result'>> {
    return this.#requestWithRetry('storage.write-result', this.#ownerOf(qualify(space, '')), {
      type: 'storage.clear-answers',
      ...this.envelope(),
      space,
    });
  }

  recordAnswer(idempotentResult: IdempotentResult): Promise<WriteReply> {
    const { identity, answer } = idempotentResult;
    return this.#write(this.#ownerOf(identity.key), {
      type: 'storage.commit',
      ...this.envelope(),
      invocation: answer.invocation,
      attempt: answer.attempts,
      // Schedulers number their commits from 1, so 0 cannot collide with them.
      ordinal: 0,
      writes: [],
      idempotentResult,
      trace: false,
    });
  }

  discardAnswer(key: string): void {
    this.#ports.transport.send(this.#ownerOf(key), { type: 'storage.discard-answer', key });
  }

  releaseAnswer(key: string, invocation: InvocationId): void {
    const message = { type: 'storage.release-answer', key, invocation } as const;
    this.#ports.transport.send(this.#ownerOf(key), message);
  }

  /**
   * Asks each storage node once. Resolves with a function that returns the per-node usage of any of the
   * spaces.
   */
  async usage(spaces: readonly SpaceId[]): Promise<(space: SpaceId) => NodeUsage[]> {
    const replies = await Promise.all(
      this.ring.nodes.map(async (id) => {
        const message = { type: 'storage.usage' as const, ...this.envelope(), spaces: [...spaces] };
        const { usage, totals } = await this.#requestWithRetry(
          'storage.usage-result',
          storageAddress(id),
          message,
        );
        return { id, usage, totals };
      }),
    );
    return (space) =>
      replies.map(({ id, usage, totals }) => ({
        id,
        totals,
        ...must(usage.get(space), 'it was asked for'),
      }));
  }

  async usageOfNodes(
    space: SpaceId,
    nodes: readonly StorageId[],
    timeoutMs: number,
  ): Promise<NodeUsage[]> {
    const ask = (id: StorageId): Promise<NodeUsage[]> =>
      new Promise((resolve) => {
        const onReply = (reply: GatewayReply): void => {
          const result = reply.type === 'storage.usage-result' ? reply : undefined;
          const usage = result?.usage.get(space);
          resolve(result && usage ? [{ id, totals: result.totals, ...usage }] : []);
        };
        const message = { type: 'storage.usage' as const, ...this.envelope(), spaces: [space] };
        this.#requests.send(storageAddress(id), message, onReply, {
          timeoutMs,
          onTimeout: () => resolve([]),
        });
      });
    return (await Promise.all(nodes.map(ask))).flat();
  }

  #ownerOf(key: Key): string {
    return storageAddress(this.ring.ownerOf('user', key));
  }

  /**
   * Looks up the record of an idempotency key. If its answer is provisional and its run is still in progress,
   * this waits. If that run is lost, this makes the answer final, so that the run can commit nothing more.
   */
  async recall(key: string, invocation?: InvocationId): Promise<IdempotentResult | undefined> {
    for (;;) {
      const found = await this.#recallNow(key, invocation);
      const { runsOn, ...commit } = found?.answer.commit ?? { id: '', number: 0 };
      if (found === undefined || runsOn === undefined) return found;
      if (!(await this.#isRunning(found.answer.invocation, runsOn))) {
        const lost = { identity: found.identity, answer: { ...found.answer, commit } };
        // The run may be an accepted one whose outcome the controller has yet to save. So, like the
        // provisional answer, the final one counts towards no budget until it is released.
        const { earlier } = await this.recordAnswer({ ...lost, isAwaited: true });
        return earlier === undefined ? lost : { ...lost, answer: earlier };
      }
      await new Promise<void>(
        (resolve) => void this.#ports.timers.after(PROVISIONAL_POLL_MS, resolve),
      );
    }
  }

  /** Loads a Python function. If the worker dies or takes too long to reply, the load is reported as done. */
  warm(
    fields: Pick<MessageOf<'scheduler.warm'>, 'name' | 'keeps' | 'secrets'>,
  ): Promise<WarmOutcome> {
    return new Promise((resolve) => {
      this.#requests.send(
        SCHEDULER,
        { type: 'scheduler.warm', ...this.envelope(), ...fields },
        (reply) => resolve(reply.type === 'warmed' ? reply : { hasLoaded: false }),
        { timeoutMs: WARM_TIMEOUT_MS, onTimeout: () => resolve({ hasLoaded: true }) },
      );
    });
  }

  /** A machine that does not answer counts as lost. */
  #isRunning(invocation: InvocationId, machine: MachineId): Promise<boolean> {
    const { machine: own = machine } = this.#options;
    const to = machine === own || machine === '' ? SCHEDULER : `${SCHEDULER}/${machine}`;
    return new Promise((resolve) => {
      this.#requests.send(
        to,
        { type: 'scheduler.find-run', ...this.envelope(), invocation },
        (reply) => resolve(reply.type === 'run-found' && reply.isRunning),
        {
          retryMs: PROVISIONAL_POLL_MS,
          triesMax: SILENT_POLLS_MAX,
          onTimeout: () => resolve(false),
        },
      );
    });
  }

  async #recallNow(key: string, invocation?: InvocationId): Promise<IdempotentResult | undefined> {
    const reply = await this.#requestWithRetry('storage.recall-result', this.#ownerOf(key), {
      type: 'storage.recall',
      ...this.envelope(),
      key,
      invocation,
    });
    if (reply.failure !== undefined) throw new StoreRefusal(reply.failure);
    return reply.found;
  }

  envelope(): { readonly request: number; readonly from: Address } {
    return { request: this.#requests.nextNumber(), from: CLIENT };
  }

  /** Queues for locks at the key's owner. Each try renews the place in the queue. */
  async #lock(key: Key, holder: string, ranges: readonly Key[]): Promise<() => void> {
    const owner = this.ring.ownerOf('user', key);
    const { request, from } = this.envelope();
    const keys = [key, ...ranges.filter((name) => nodeOfRange(name) === owner)];
    const to = this.#ownerOf(key);
    const message = { type: 'storage.lock', request, from, invocation: holder, keys } as const;
    // Nothing reports that a place has lapsed, so it is renewed over a lossless link too.
    await this.request('storage.write-result', to, message, {
      retryMs: LOCK_RENEWAL_MS,
      isLostSilently: true,
    });
    return () => this.#ports.transport.send(to, { type: 'storage.unlock', lock: request, from });
  }

  /** Retries until the reply arrives, which may answer any of the tries. */
  #write(to: Address, message: MessageOf<'storage.merge' | 'storage.commit'>): Promise<WriteReply> {
    return new Promise((resolve, reject) => {
      let isRepeated = false;
      const transmit = (tries: number): void => {
        isRepeated = tries > 1;
        this.#ports.transport.send(to, message);
      };
      const onReply = (reply: GatewayReply): void => {
        if (reply.type === 'storage.write-result') resolve({ ...reply, isRepeated });
        else reject(new Error(`Expected storage.write-result, got ${reply.type}`));
      };
      this.#requests.start(message.request, transmit, onReply, { ...UNTIL_ANSWERED, to });
    });
  }

  /** Retries until the reply arrives. Requests to storage are idempotent. */
  #requestWithRetry<Type extends GatewayReply['type']>(
    type: Type,
    to: Address,
    message: RoleMessage & { readonly request: number },
  ): Promise<MessageOf<Type>> {
    return this.request(type, to, message, UNTIL_ANSWERED);
  }

  request<Type extends GatewayReply['type']>(
    type: Type,
    to: Address,
    message: RoleMessage & { readonly request: number },
    retry?: typeof UNTIL_ANSWERED & { readonly isLostSilently?: true },
  ): Promise<MessageOf<Type>> {
    return new Promise((resolve, reject) => {
      const onReply = (answer: GatewayReply): void => {
        if (isOfType(answer, type)) resolve(answer);
        else reject(new Error(`Expected ${type}, got ${answer.type}`));
      };
      this.#requests.send(to, message, onReply, retry);
    });
  }
}

const isOfType = <Type extends GatewayReply['type']>(
  answer: GatewayReply,
  type: Type,
): answer is Extract<GatewayReply, { type: Type }> & MessageOf<Type> => answer.type === type;
