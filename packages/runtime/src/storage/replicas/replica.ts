/**
 * This node's replica of one key that another node owns: its value, its prepared writes, and its gossip.
 */
import {
  type Capsule,
  dependenciesOf,
  type Failure,
  joinCopies,
  type Key,
  type StorageId,
  withDependencies,
  withoutBase,
  withoutStable,
} from '@stormglass/core';
import type { StoreEntry } from '../../ports/store.ts';
import type { Saved } from '../values/group-commit.ts';
import { Gossip } from './gossip.ts';
import { whyNotJoinable } from './joinable.ts';
import type { ReplicaContext } from './replica-context.ts';

export interface ReplicaOptions {
  readonly key: Key;
  readonly tenure: string;
  readonly nodes: readonly StorageId[];
  readonly value: Capsule;
  /**
   * A `new` replica has not been saved yet. A `recalled` replica only completes its prepared writes. A
   * `returned` replica accepts nothing.
   */
  readonly stage: 'new' | 'active' | 'recalled' | 'returned';
}

export class Replica {
  readonly key: Key;
  readonly tenure: string;
  readonly gossip: Gossip;
  readonly #context: ReplicaContext;
  readonly #nodes: readonly StorageId[];
  /** Includes the writes that are not durable yet. */
  newest: Capsule;
  durable: Capsule;
  #stage: ReplicaOptions['stage'];
  /** Whether the saved list says that the replica is recalled; `undefined` if there is no list. */
  #savedAsRecalled: boolean | undefined;
  readonly #promises = new Set<string>();
  #whenSettled: (() => void)[] = [];
  #unsaved: { readonly records: readonly StoreEntry[]; readonly done: Saved }[] = [];
  #isSaving = false;
  #isClosed = false;

  constructor(context: ReplicaContext, { key, tenure, nodes, value, stage }: ReplicaOptions) {
    this.#context = context;
    this.key = key;
    this.tenure = tenure;
    this.#nodes = nodes;
    this.newest = value;
    this.durable = value;
    this.#stage = stage;
    this.#savedAsRecalled = stage === 'new' ? undefined : stage === 'recalled';
    this.gossip = new Gossip(context, {
      key,
      tenure,
      nodes,
      durable: () => this.durable,
      onOwnerHas: (receipted) => this.#dropDependenciesOf(receipted),
    });
  }

  /** Whether the replica accepts the write, or has already prepared it under the id `commit`. */
  takes(incoming: Capsule, commit?: string): boolean {
    if (commit !== undefined && this.#promises.has(commit)) return true;
    return this.#stage === 'active' && whyNotJoinable(this.newest, incoming) === undefined;
  }

  /**
   * Records a prepared write, which a recall then waits for. Returns false if the replica has already been
   * returned.
   */
  promise(commit: string): boolean {
    if (this.#stage !== 'returned') this.#promises.add(commit);
    return this.#stage !== 'returned';
  }

  release(commit: string): void {
    this.#promises.delete(commit);
    if (this.#promises.size === 0) for (const then of this.#whenSettled.splice(0)) then();
  }

  /** Joins a value into the replica. If the value is a delta, the replica must already have its base. */
  join(incoming: Capsule): Capsule {
    this.newest = withoutBase(joinCopies(this.newest, incoming));
    return this.newest;
  }

  /**
   * Saves the newest value. Writes that arrive during a save share the next save, so the value is encoded
   * once for all of them.
   */
  save(done: Saved, records: readonly StoreEntry[] = []): void {
    this.#unsaved.push({ records, done });
    if (!this.#isSaving) this.#saveNext();
  }

  /**
   * Calls `then` with a value that includes every write that this replica has acknowledged or ever will. If
   * the save is refused, `then` is not called.
   */
  returnToOwner(then: (value: Capsule) => void): void {
    if (this.#stage !== 'returned') this.#stage = 'recalled';
    const save = (): void => {
      this.#stage = 'returned';
      this.save((failure) => failure === undefined && then(this.durable));
    };
    if (this.#promises.size === 0) save();
    else this.#whenSettled.push(save);
  }

  close(): void {
    this.#isClosed = true;
    this.gossip.close();
  }

  #saveNext(): void {
    const { id, records } = this.#context;
    const { key, tenure, newest } = this;
    const batch = this.#unsaved.splice(0);
    if (this.#isClosed) return;
    const entries = [records.valueEntry(key, id, newest), ...batch.flatMap((one) => one.records)];
    const isRecalled = this.#stage === 'recalled' || this.#stage === 'returned';
    if (isRecalled !== this.#savedAsRecalled)
      entries.push(records.listEntry(key, { tenure, nodes: [...this.#nodes], isRecalled }));
    this.#isSaving = true;
    records.save(entries, (failure) => {
      if (failure === undefined) {
        this.durable = newest;
        this.#savedAsRecalled = isRecalled;
        if (this.#stage === 'new') this.#stage = 'active';
        for (const { done } of batch) done();
      } else this.#refuse(batch, failure);
      this.#isSaving = false;
      if (this.#unsaved.length > 0) this.#saveNext();
    });
  }

  /**
   * Refuses a batch and the writes waiting behind it, because those have already been joined with the refused
   * writes.
   */
  #refuse(batch: readonly { readonly done: Saved }[], failure: Failure): void {
    this.newest = this.durable;
    for (const { done } of [...batch, ...this.#unsaved.splice(0)]) done(failure);
  }

  #dropDependenciesOf(receipted: Capsule): void {
    if (receipted.kind === 'register') return;
    const atOwner = dependenciesOf(receipted);
    if (atOwner.size === 0) return;
    const without = (value: Capsule): Capsule =>
      withDependencies(value, (all) => withoutStable(all, (key) => atOwner.get(key)));
    this.newest = without(this.newest);
    this.durable = without(this.durable);
  }
}
