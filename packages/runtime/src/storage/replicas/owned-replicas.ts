/**
 * Manages the replicas of this node's own keys (docs/internals/protocol.md#replicas): explicit requests for
 * replicas, the replication policy, and the reads and writes that must wait for replicas. Keys without
 * replicas are not tracked here.
 */
import {
  type Capsule,
  type Failure,
  hasValue,
  type Key,
  lacksBase,
  MAIN_SPACE,
  spaceOf,
  type StorageId,
} from '@stormglass/core';
import { type Address, SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { ReplicaList } from '../records/replica-list.ts';
import {
  type MergeRequest,
  needsWholeValue,
  type PrepareRequest,
} from '../admission/storage-requests.ts';
import { HotKeys } from './hot-keys.ts';
import { whyNotJoinable } from './joinable.ts';
import { type HolderOf, nodesForReplicas } from './place-replicas.ts';
import type { ReplicaContext } from './replica-context.ts';
import { type KeyOwner, type OwnedValues, ReplicatedKey, type Wanted } from './replicated-key.ts';
import type { WriteCondition } from '../../protocol/to-storage.ts';

export interface OwnedReplicasOptions {
  readonly values: OwnedValues;
  readonly hotKeyWrites: number;
  readonly holderOf: HolderOf;
  readonly isWatched: (key: Key) => boolean;
  readonly isIndexed: (key: Key) => boolean;
}

/**
 * The policy may plan this many replicas even on fewer machines, although a second replica on the same
 * machine adds no throughput.
 */
const PLANNED_REPLICAS_MAX = 3;

/** Only the owner produces notes, in the same batch as the value. */
const WATCHED = 'A key that a trigger watches stays with its owner.';
const INDEXED = 'A key that is in an index stays with its owner.';

export class OwnedReplicas {
  schedulers: readonly Address[] = [SCHEDULER];
  readonly #context: ReplicaContext;
  readonly #values: OwnedValues;
  readonly #owner: KeyOwner;
  readonly #hotKeys: HotKeys;
  readonly #whyOrdinary: string;
  readonly #keys = new Map<Key, ReplicatedKey>();
  #isStarted = false;
  #isHeld = false;
  #tenures = 0;

  constructor(context: ReplicaContext, options: OwnedReplicasOptions) {
    const { values, hotKeyWrites, holderOf, isWatched, isIndexed } = options;
    const { id, term, ports, ring } = context;
    this.#context = context;
    this.#values = values;
    this.#whyOrdinary =
      hotKeyWrites === 0
        ? 'Nobody has asked for replicas.'
        : `A key gets replicas above ${hotKeyWrites} writes a second.`;
    this.#owner = {
      context,
      values,
      whyNone: (key) => {
        if (isWatched(key)) return WATCHED;
        return isIndexed(key) ? INDEXED : this.#whyNone();
      },
      candidates: () => nodesForReplicas(id, ring.nodes, holderOf),
      nextTenure: () => `${term}.${(this.#tenures += 1)}`,
      announce: (key, nodes) => {
        for (const to of this.schedulers)
          ports.transport.send(to, { type: 'scheduler.replicas', key, nodes: [...nodes] });
      },
      // Compare identities, because a timer of a discarded entry may fire after the key has been given
      // replicas again.
      onOrdinary: (known) => this.#keys.get(known.key) === known && this.#keys.delete(known.key),
    };
    this.#hotKeys = new HotKeys({
      ports,
      hotKeyWrites,
      replicasMax: () =>
        Math.min(ring.nodes.length, Math.max(this.schedulers.length, PLANNED_REPLICAS_MAX)),
      wantedOf: (key) => this.#keys.get(key)?.wanted,
      onPlan: (key, wanted) => this.#onPlan(key, wanted),
    });
  }

  /**
   * Restores a replicated key in a new term. The earlier term may have been in the middle of a recall or a
   * promotion, so this recalls the replicas and then promotes the key again.
   */
  restore(key: Key, list: ReplicaList): void {
    const known = new ReplicatedKey(this.#owner, key, list);
    this.#keys.set(key, known);
    known.recall('Its owner restarted.');
    if (list.wanted?.writes !== undefined) this.#hotKeys.watch(key, list.wanted.writes);
  }

  /** Enables promotions. Call this once the node accepts all writes. */
  start(): void {
    this.#isStarted = true;
    this.#advanceAll();
  }

  /** While held, all replicas are recalled, and no key is promoted. */
  setHeld(isHeld: boolean): void {
    this.#isHeld = isHeld;
    this.#advanceAll();
  }

  /** Resolves when each promotion or recall that is in progress has ended. */
  async whenSteady(): Promise<void> {
    await new Promise<void>((resolve) => this.settle(resolve));
  }

  /** Begins the recalls and promotions that are due, and calls back when all have ended. */
  settle(then: () => void): void {
    let left = this.#keys.size + 1;
    const onSteady = (): void => {
      left -= 1;
      if (left === 0) then();
    };
    for (const known of [...this.#keys.values()]) known.whenSteady(onSteady);
    onSteady();
  }

  /** Whether the key has replicas or should have them. Such a key stays in memory. */
  has(key: Key): boolean {
    return this.#keys.has(key);
  }

  /** The keys for which a replica may have a write that the owner lacks. */
  replicatedKeys(): readonly Key[] {
    return [...this.#keys.values()].flatMap(({ key, tenure }) => (tenure === undefined ? [] : key));
  }

  /**
   * Calls `then` when the owner has every write that has been acknowledged so far. For a key without
   * replicas, that is immediately.
   */
  collect(key: Key, then: () => void): void {
    const tenure = this.#keys.get(key)?.tenure;
    if (tenure === undefined) then();
    else tenure.collect(then);
  }

  /**
   * Whether the merge must wait, either for a recall or for the base of a delta. If so, `retry` is called
   * with the request later. The request's keys must be loaded.
   */
  delaysMerge(request: MergeRequest, retry: (request: MergeRequest) => void): boolean {
    if (this.#keys.size === 0 || request.keyspace !== 'user') return false;
    const again = (): void => retry(request);
    return request.writes.some(([key, incoming]) => {
      const known = this.#keys.get(key);
      if (known === undefined) return false;
      if (this.#needsRecall(known, incoming, request.conditions?.get(key), again)) return true;
      // A commit that follows another must not overtake it.
      if (request.isVoid !== undefined && known.waiting.length > 0) {
        known.waiting.push(again);
        return true;
      }
      const { collected = [] } = request;
      const isWhole = collected.includes(key) || !lacksBase(this.#values.newest(key), incoming);
      if (isWhole || known.tenure === undefined) return false;
      known.tenure.collect(() => retry({ ...request, collected: [...collected, key] }));
      return true;
    });
  }

  /**
   * Recalls the replicas of keys that a run has locked, and calls `then` when the owner alone takes writes.
   */
  recallForLock(keys: readonly Key[], then: () => void): void {
    const why = 'A run has locked the key.';
    for (const key of this.#keys.size === 0 ? [] : keys) {
      const known = this.#keys.get(key);
      known?.pause(why);
      if (known?.tenure === undefined) continue;
      known.waiting.push(() => this.recallForLock(keys, then));
      known.recall(why);
      return;
    }
    then();
  }

  /** Whether the prepare needs a recall, which then begins. `retry` runs after it. */
  delaysPrepare({ offers, isRestored }: PrepareRequest, retry: () => void): boolean {
    if (this.#keys.size === 0 || isRestored === true) return false;
    return offers.some(({ key, capsule, condition }) => {
      const known = this.#keys.get(key);
      return known && capsule && this.#needsRecall(known, capsule, condition, retry);
    });
  }

  /** Call when writes that the owner has accepted are durable. */
  onWritten(writes: MergeRequest['writes']): void {
    if (this.#keys.size === 0 && !this.#hotKeys.isOn) return;
    for (const [key] of writes) {
      this.#hotKeys.count(key, 1);
      this.#keys.get(key)?.onWritten();
    }
  }

  onRequest(message: MessageOf<'storage.replicas'>): void {
    const { key, count, nodes } = message;
    const wasInMemory = this.#values.isLoaded(key);
    const answer = (failure?: Failure): void => {
      const reply = (): void =>
        this.#values.withLoaded(key, () => this.#describe(message, wasInMemory, failure));
      const known = this.#keys.get(key);
      if (known === undefined) reply();
      else known.whenSteady(reply);
    };
    this.#values.withLoaded(key, () => {
      const isFixed = fixedCountOf(this.#keys.get(key)?.wanted) !== undefined;
      const isChange = count === null ? isFixed : count !== undefined && this.#mayReplicate(key);
      const why = `The number was fixed at ${count} by a request.`;
      const wanted = typeof count === 'number' ? { count, why } : undefined;
      if (isChange) this.#known(key).want(wanted, answer, nodes);
      else answer();
    });
  }

  onAdopt(message: MessageOf<'storage.adopt'>): void {
    const { links } = this.#context;
    const tenure = this.#keys.get(message.key)?.tenure;
    if (tenure?.id !== message.tenure) links.answer(message);
    else if (message.needsAll) tenure.collect(() => links.answer(message, tenure.value()));
    else links.answer(message, tenure.stage === 'promoting' ? tenure.value() : undefined);
  }

  onGossip(message: MessageOf<'storage.gossip'>): void {
    const { key, from, capsule, taken } = message;
    const known = this.#keys.get(key);
    if (known?.tenure?.id !== message.tenure) return;
    this.#hotKeys.count(key, taken);
    known.tenure.take(from, capsule, (failure) => {
      if (failure === undefined) this.#context.links.answer(message);
      known.advance();
    });
  }

  #needsRecall(
    known: ReplicatedKey,
    incoming: Capsule,
    condition: WriteCondition | undefined,
    retry: () => void,
  ): boolean {
    const why = needsWholeValue(condition)
      ? 'A write with a condition needs the whole value.'
      : whyNotJoinable(this.#values.newest(known.key), incoming);
    if (why === undefined) return false;
    known.pause(why);
    if (known.tenure === undefined) return false;
    known.waiting.push(retry);
    known.recall(why);
    return true;
  }

  #whyNone(): string | undefined {
    if (!this.#isStarted) return 'Its owner is starting.';
    return this.#isHeld ? 'Replicas are recalled for a compaction.' : undefined;
  }

  #mayReplicate(key: Key): boolean {
    return spaceOf(key) === MAIN_SPACE && hasValue(this.#values.durable(key));
  }

  #known(key: Key): ReplicatedKey {
    const known = this.#keys.get(key) ?? new ReplicatedKey(this.#owner, key, { nodes: [] });
    this.#keys.set(key, known);
    return known;
  }

  #advanceAll(): void {
    for (const known of this.#keys.values()) known.advance();
  }

  #onPlan(key: Key, wanted: NonNullable<Wanted>): void {
    this.#values.withLoaded(key, () => {
      const before = this.#keys.get(key)?.wanted;
      if (!this.#mayReplicate(key) || fixedCountOf(before) !== undefined) return;
      const { count, why } = wanted;
      const add = count - (before?.count ?? 1);
      const { transport } = this.#context.ports;
      transport.send(SCHEDULER, { type: 'scheduler.replicas-planned', key, add, why });
      const known = this.#known(key);
      if (count === 1) known.recall(why);
      known.want(count === 1 ? undefined : wanted, () => undefined);
    });
  }

  #describe(
    { from, request, key }: MessageOf<'storage.replicas'>,
    wasInMemory: boolean,
    failure: Failure | undefined,
  ): void {
    const { id, ports } = this.#context;
    const known = this.#keys.get(key);
    const nodes: readonly StorageId[] = known?.nodes ?? [id];
    const isInMain = spaceOf(key) === MAIN_SPACE;
    ports.transport.send(from, {
      type: 'storage.replicas-result',
      request,
      from: storageAddress(id),
      key,
      found: this.#values.durable(key) ?? 'absent',
      wasInMemory,
      nodes: [...nodes],
      count: fixedCountOf(known?.wanted),
      why: known?.why() ?? (isInMain ? this.#whyOrdinary : 'Only keys of main get replicas.'),
      failure,
    });
  }
}

const fixedCountOf = (wanted: Wanted): number | undefined =>
  wanted?.writes === undefined ? wanted?.count : undefined;
