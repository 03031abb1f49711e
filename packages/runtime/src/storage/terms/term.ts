/**
 * The life cycle of a storage node in one term: recovery or take-over, cluster starts, and compactions.
 */
import type { MachineId, StorageId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import { ignoreRefusal, type Store } from '../../ports/store.ts';
import type { Address } from '../../ports/transport.ts';
import { SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { OpenWork } from '../admission/open-work.ts';
import type { SpaceQuotas } from '../admission/space-quotas.ts';
import type { CacheIndex } from '../caches/cache-index.ts';
import type { RollCall } from '../caches/roll-call.ts';
import type { CommitCoordinator } from '../commits/commit-coordinator.ts';
import type { CommitRecords } from '../commits/commit-records.ts';
import type { IdempotencyStore } from '../commits/idempotency-store.ts';
import type { Outbox } from '../outbox/outbox.ts';
import { type ReplicasOfNode, withRepairedLists } from '../replicas/repair-lists.ts';
import type { Replication } from '../replicas/replication.ts';
import type { Expiries } from '../values/expiries.ts';
import { readStart, saveStart } from '../records/last-start.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { Reopening } from './reopening.ts';
import type { WaitingMessages } from './waiting-messages.ts';
import type { NodeIndexes } from '../indexes/node-indexes.ts';
import type { IndexLists } from '../indexes/index-lists.ts';

interface TermParts {
  readonly id: StorageId;
  readonly ports: Ports;
  readonly store: Store;
  readonly ring: Ownership;
  readonly values: NodeValues;
  readonly expiries: Expiries;
  readonly index: CacheIndex;
  readonly rollCall: RollCall;
  readonly work: OpenWork;
  readonly quotas: SpaceQuotas;
  readonly outbox: Outbox;
  readonly indexes: NodeIndexes;
  readonly indexLists: IndexLists;
  readonly replication: Replication;
  readonly idempotency: IdempotencyStore;
  readonly commitRecords: CommitRecords;
  readonly coordinator: CommitCoordinator;
  readonly reopening: Reopening;
  readonly waiting: WaitingMessages;
  readonly isClosed: () => boolean;
}

export class Term {
  readonly #parts: TermParts;
  /** The last compaction that this node has begun. */
  #compacted: { readonly generation: number; readonly done: Promise<void> } | undefined;

  constructor(parts: TermParts) {
    this.#parts = parts;
  }

  /**
   * Loads the state of an earlier incarnation and resumes its unfinished commits, when all nodes start
   * together. Messages are buffered meanwhile. Call once, before the first message.
   * @param allReplicas the results of every node's {@link findReplicas}, if records may be missing
   */
  async recover(allReplicas?: Promise<readonly ReplicasOfNode[]>): Promise<void> {
    await this.#load(allReplicas);
    this.#parts.waiting.enter('open');
  }

  async findReplicas(): Promise<ReplicasOfNode> {
    return {
      id: this.#parts.id,
      start: await readStart(this.#parts.store),
      ...(await this.#parts.replication.load()),
    };
  }

  /**
   * Starts the node while other nodes and the caches keep running (docs/internals/machines.md#take-over). It
   * replaces {@link recover} and {@link startFromScratch}. Resolves when the node accepts every message,
   * which requires a reply from all other nodes. Never settles if the node is closed first.
   */
  async takeOver(): Promise<void> {
    await this.#load();
    const others = this.#parts.ring.nodes.filter((id) => id !== this.#parts.id).map(storageAddress);
    const { promise, resolve } = Promise.withResolvers<void>();
    if (this.#parts.isClosed()) return promise;
    this.startExpiring();
    this.#parts.waiting.whenOpen(resolve);
    // The earlier term may have ended before it finished removing old tombstones.
    if (this.#parts.values.clusterStart !== undefined)
      this.#parts.values.deletedKeys.removeEarlier(this.#parts.values.clusterStart);
    this.#parts.reopening.begin(others, () => {
      // Recovered commits may write to limited spaces, so buffered writes to those spaces begin only after
      // the commits finish.
      let isFinished = false;
      this.#parts.work.whenEnded(() => {
        isFinished = true;
        this.#parts.waiting.enter('open');
      });
      if (!isFinished) this.#parts.waiting.enter('finishing');
    });
    if (others.length > 0) this.#parts.waiting.enter('reopening');
    this.#parts.rollCall.call();
    return promise;
  }

  /** Sets the live machines. A node that takes over must get a reply from each of their caches. */
  setMachines(machines: readonly MachineId[]): void {
    this.setSchedulers(machines.map((machine) => `${SCHEDULER}/${machine}`));
  }

  setSchedulers(schedulers: readonly Address[]): void {
    this.#parts.rollCall.setSchedulers(schedulers);
    this.#parts.replication.owned.schedulers = schedulers;
  }

  /**
   * Recalls the replicas of this node's keys, and promotes no key until {@link allowReplicas} is called.
   * Resolves when the replicas have dropped the keys. Never settles if the node is closed first. The hold
   * does not carry over to a new term.
   */
  async holdReplicas(): Promise<void> {
    this.#parts.replication.owned.setHeld(true);
    await new Promise<void>((resolve) => this.#parts.waiting.whenOpen(resolve));
    await this.#parts.replication.owned.whenSteady();
  }

  allowReplicas(): void {
    this.#parts.replication.owned.setHeld(false);
  }

  /**
   * Resolves when every write that the node has received or recovered so far is durable or refused. Never
   * settles if the node is closed first.
   */
  whenSettled(): Promise<void> {
    const { waiting, quotas, work } = this.#parts;
    return new Promise((resolve) =>
      waiting.whenOpen(() => quotas.whenNoneWaits(() => work.whenEnded(resolve))),
    );
  }

  /**
   * Resolves when no commit or recall is in progress and all commit records are removed. The other storage
   * nodes must be reachable.
   */
  async whenIdle(): Promise<void> {
    await this.#parts.replication.owned.whenSteady();
    await new Promise<void>((resolve) => this.#parts.coordinator.whenIdle(resolve));
    await this.#parts.commitRecords.whenRemoved();
  }

  /**
   * Begins a cluster start: values drop their causal context and dependencies. Call after every node has
   * finished its commits, while no cache holds a key and no gateway or scheduler writes.
   */
  async startFromScratch(clusterStart: number): Promise<void> {
    await saveStart(this.#parts.store, clusterStart);
    this.#parts.index.onAllKnown();
    this.#parts.values.startFromScratch(clusterStart);
    this.#parts.quotas.forget();
    this.#parts.values.deletedKeys.removeEarlier(clusterStart);
  }

  /**
   * Quiesces the node for a compaction: it finishes the work that it has accepted, and starts no work of its
   * own until {@link resume}. Call this when gateways and schedulers have paused. Never settles if the node
   * is closed first.
   */
  async settle(): Promise<void> {
    this.#parts.expiries.pause();
    await this.holdReplicas();
    await this.whenSettled();
    await this.whenIdle();
  }

  /**
   * Performs a cluster start without restarting the node. Call this when every node has settled. A second
   * call for the same generation returns the same promise.
   */
  compact(generation: number): Promise<void> {
    if (this.#compacted?.generation !== generation)
      this.#compacted = { generation, done: this.#compact(generation) };
    return this.#compacted.done;
  }

  /** Undoes {@link settle}, whether or not a compaction took place. */
  resume(): void {
    this.#parts.expiries.resume();
    this.allowReplicas();
  }

  /**
   * Starts the background work: deletes expired writes now and from now on, gives keys their replicas back,
   * and continues building indexes. Call this after {@link startFromScratch}.
   */
  startExpiring(): void {
    this.#parts.waiting.whenOpen(() => {
      this.#parts.expiries.start();
      this.#parts.replication.owned.start();
      this.#parts.indexLists.start();
    });
  }

  async #load(allReplicas?: Promise<readonly ReplicasOfNode[]>): Promise<void> {
    this.#parts.waiting.enter('loading');
    const [clusterStart, commits, replicas] = await Promise.all([
      readStart(this.#parts.store),
      this.#parts.commitRecords.recover(),
      allReplicas?.then((all) => withRepairedLists(this.#parts.id, all, this.#parts.ring)) ??
        this.#parts.replication.load(),
      this.#parts.values.tally.load(),
      this.#parts.outbox.watches.load(),
    ]);
    // Interrupted commits build on the values as of the previous cluster start.
    this.#parts.values.clusterStart = clusterStart;
    const [dependents] = await Promise.all([
      this.#parts.values.records.recover(clusterStart),
      this.#parts.values.counts.load(),
      this.#parts.idempotency.load(),
      this.#parts.indexes.load(),
    ]);
    this.#parts.values.durable.withLoaded(dependents, () =>
      this.#parts.values.records.onRestored(),
    );
    if (replicas.lists.size + replicas.values.length > 0)
      await this.#parts.replication.restore(replicas);
    await new Promise<void>((resolve) => this.#parts.coordinator.resume(commits, resolve));
  }

  async #compact(generation: number): Promise<void> {
    // Settle first, because a node that has just taken over has not settled yet.
    await this.settle();
    this.#parts.waiting.enter('loading');
    await new Promise<void>((resolve) => this.#parts.work.whenEnded(resolve));
    // Retry until this succeeds. Other nodes may already have compacted, so a full disk cannot cancel the
    // compaction.
    for (;;) {
      await this.startFromScratch(generation).catch(ignoreRefusal);
      if (this.#parts.values.clusterStart === generation || this.#parts.isClosed()) break;
      await new Promise<void>(
        (wake) => void this.#parts.ports.timers.after(REQUEST_RETRY_MS, wake),
      );
    }
    this.#parts.waiting.enter('open');
  }
}
