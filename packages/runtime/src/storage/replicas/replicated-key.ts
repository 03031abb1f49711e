/**
 * The owner's state for a key that has replicas or should have them. The key is promoted and recalled until
 * it has the desired number of replicas. Every change of that number takes a recall and a new promotion.
 */
import { toVersionVector } from '@stormglass/contract';
import { type Capsule, hasValue, type Key, type StorageId, versionOf } from '@stormglass/core';
import { PROMOTION_PAUSE_MS, REQUEST_RETRY_MS } from '../../limits.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Saved } from '../values/group-commit.ts';
import type { ReplicaList } from '../records/replica-list.ts';
import { replicaListKeyOf } from '../records/store-key.ts';
import { whyNotJoinable, whyOwnerOnly } from './joinable.ts';
import type { ReplicaContext } from './replica-context.ts';
import { Tenure } from './tenure.ts';

/** The owner's values of user keys. */
export interface OwnedValues {
  readonly withLoaded: (key: Key, then: () => void) => void;
  readonly isLoaded: (key: Key) => boolean;
  readonly durable: (key: Key) => Capsule | undefined;
  /** Includes the writes that are not durable yet. */
  readonly newest: (key: Key) => Capsule | undefined;
  /** The writes that commits have prepared. */
  readonly promised: (key: Key) => readonly Capsule[];
  /** Joins, saves and pushes a value that cannot be refused. The key must be loaded. */
  readonly join: (key: Key, value: Capsule, done: Saved) => void;
}

export interface KeyOwner {
  readonly context: ReplicaContext;
  readonly values: OwnedValues;
  /** The reason, if any, why the key may not have replicas now, regardless of its value. */
  readonly whyNone: (key: Key) => string | undefined;
  /** The other nodes, best first. */
  readonly candidates: () => readonly StorageId[];
  readonly nextTenure: () => string;
  readonly announce: (key: Key, nodes: readonly StorageId[]) => void;
  /** Called when the key has no replicas and should have none. */
  readonly onOrdinary: (known: ReplicatedKey) => void;
}

export type Wanted = ReplicaList['wanted'];

export class ReplicatedKey {
  readonly key: Key;
  readonly #owner: KeyOwner;
  wanted: Wanted;
  tenure: Tenure | undefined;
  /** The writes that wait for the recall, in order. */
  readonly waiting: (() => void)[] = [];
  #preferred: readonly StorageId[] = [];
  /** Set for a while after a write that needed the whole value, because more such writes are likely. */
  #pause: { readonly why: string; readonly cancel: Cancel } | undefined;
  #savesInProgress = 0;
  readonly #whenSteady: (() => void)[] = [];
  #announcedAtUs = 0;

  constructor(owner: KeyOwner, key: Key, { wanted, tenure, nodes }: ReplicaList) {
    const { id, ring } = owner.context;
    this.#owner = owner;
    this.key = key;
    this.wanted = wanted;
    // After an import the list may name nodes that no longer exist.
    const replicas = nodes.filter((node) => node !== id && ring.nodes.includes(node));
    this.tenure = tenure === undefined ? undefined : this.#tenureOf(tenure, replicas);
  }

  get nodes(): readonly StorageId[] {
    return this.tenure?.nodes ?? [this.#owner.context.id];
  }

  /** Explains the key's current number of replicas, or returns `undefined` if none were requested. */
  why(): string | undefined {
    const isLacking = this.tenure === undefined && (this.wanted?.count ?? 1) > 1;
    return (isLacking ? this.#whyNoReplicas() : undefined) ?? this.wanted?.why;
  }

  /** Saves the desired number of replicas. The replicas are adjusted afterwards. */
  want(wanted: Wanted, done: Saved, preferred: readonly StorageId[] = []): void {
    const before = this.wanted;
    this.wanted = wanted;
    this.#preferred = preferred;
    this.#pause?.cancel();
    this.#pause = undefined;
    this.#save(this.tenure, (failure) => {
      if (failure !== undefined) this.wanted = before;
      done(failure);
    });
  }

  /** Calls back when neither a promotion nor a recall is in progress. */
  whenSteady(then: () => void): void {
    this.#whenSteady.push(then);
    this.advance();
  }

  /** Prevents promotion of the key for a while. */
  pause(why: string): void {
    this.#pause?.cancel();
    const cancel = this.#owner.context.ports.timers.after(PROMOTION_PAUSE_MS, () => {
      this.#pause = undefined;
      this.advance();
    });
    this.#pause = { why, cancel };
  }

  /** Call when a write that the owner has accepted is durable. */
  onWritten(): void {
    const { tenure } = this;
    tenure?.gossip.tellAll(0);
    // Announce the replicas again, because the scheduler that sent this write to the owner may have missed
    // the announcement.
    const sinceUs = this.#owner.context.ports.clock.nowUs() - this.#announcedAtUs;
    if (tenure?.stage === 'active' && sinceUs > REQUEST_RETRY_MS * 1_000) this.#announce();
    this.advance();
  }

  /**
   * Takes the next step towards the desired number of replicas. Call this whenever an input to that decision
   * has changed.
   */
  advance(): void {
    this.#owner.values.withLoaded(this.key, () => {
      if (this.#savesInProgress > 0 || this.#isRecalling()) return;
      if (this.tenure === undefined) this.#advanceAlone();
      else {
        const isOtherNumber = this.#count() !== this.tenure.nodes.length;
        const why = isOtherNumber
          ? (this.wanted?.why ?? 'Its number of replicas is chosen automatically.')
          : this.#whyNoReplicas();
        if (why !== undefined) this.recall(why);
        else if (this.tenure.stage === 'active') this.#onSteady();
      }
    });
  }

  /** Recalls the replicas. The key must be loaded. */
  recall(why: string): void {
    const { tenure } = this;
    if (tenure === undefined || this.#isRecalling()) return;
    const { context, announce } = this.#owner;
    const end = (): void =>
      this.#save(undefined, (failure) => {
        if (failure !== undefined) {
          context.ports.timers.after(REQUEST_RETRY_MS, end);
          return;
        }
        this.tenure = undefined;
        this.#report(why);
        if (this.waiting.length > 0) this.pause(why);
        for (const write of this.waiting.splice(0)) write();
      });
    tenure.recall(end);
    announce(this.key, [context.id]);
  }

  #isRecalling(): boolean {
    return this.tenure?.stage === 'recalling' || this.tenure?.stage === 'returned';
  }

  #count(): number {
    return Math.min(this.wanted?.count ?? 1, this.#owner.context.ring.nodes.length);
  }

  #whyNoReplicas(): string | undefined {
    const { values, whyNone } = this.#owner;
    const value = values.newest(this.key);
    const ofValue = value && hasValue(value) ? whyOwnerOnly(value) : 'It has no value.';
    return whyNone(this.key) ?? ofValue ?? this.#pause?.why;
  }

  #advanceAlone(): void {
    const { values, onOrdinary } = this.#owner;
    const { key } = this;
    // Deleting the key also cancels a requested number of replicas.
    if (this.wanted !== undefined && !hasValue(values.durable(key))) {
      this.wanted = undefined;
      this.#save(undefined, () => undefined);
      return;
    }
    if (this.#count() > 1 && this.#whyNoReplicas() === undefined) {
      const whys = values.promised(key).map((write) => whyNotJoinable(values.newest(key), write));
      const why = whys.find((reason) => reason !== undefined);
      if (why === undefined) {
        this.#promote();
        return;
      }
      this.pause(why);
    }
    if (this.wanted === undefined) onOrdinary(this);
    this.#onSteady();
  }

  #promote(): void {
    const { candidates, nextTenure } = this.#owner;
    const others = candidates();
    const preferred = this.#preferred.filter((node) => others.includes(node));
    const replicas = [...new Set([...preferred, ...others])].slice(0, this.#count() - 1);
    const tenure = this.#tenureOf(nextTenure(), replicas);
    this.tenure = tenure;
    this.#save(tenure, (failure) => {
      if (failure === undefined) tenure.invite(() => this.#onActive());
      else this.pause(failure.detail);
    });
  }

  #onActive(): void {
    this.#report(this.wanted?.why ?? '');
    this.#announce();
    this.advance();
  }

  #onSteady(): void {
    for (const then of this.#whenSteady.splice(0)) then();
  }

  #tenureOf(id: string, replicas: readonly StorageId[]): Tenure {
    const { context, values } = this.#owner;
    const { key } = this;
    return new Tenure(context, {
      id,
      key,
      nodes: [context.id, ...replicas],
      durable: () => values.durable(key),
      join: (value, done) => values.join(key, value, done),
    });
  }

  #announce(): void {
    this.#announcedAtUs = this.#owner.context.ports.clock.nowUs();
    this.#owner.announce(this.key, this.nodes);
  }

  #report(why: string): void {
    const { context, values } = this.#owner;
    const { key } = this;
    const version = toVersionVector(versionOf(values.durable(key)));
    const replicas = [...this.nodes];
    context.ports.events.emit({ kind: 'storage.replicated', key, replicas, why, version });
  }

  /**
   * Saves the replica list. No step is taken during the save, so that every step is based on a durable list.
   */
  #save(tenure: Tenure | undefined, done: Saved): void {
    const { records } = this.#owner.context;
    const { key, wanted } = this;
    const onSaved: Saved = (failure) => {
      done(failure);
      this.#savesInProgress -= 1;
      this.advance();
    };
    this.#savesInProgress += 1;
    const list = { tenure: tenure?.id, nodes: [...(tenure?.nodes ?? [])], wanted };
    if ((tenure ?? wanted) === undefined) records.remove([replicaListKeyOf(key)], onSaved);
    else records.save([records.listEntry(key, list)], onSaved);
  }
}
