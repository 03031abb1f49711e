/**
 * The replicas that this node holds of other nodes' keys (docs/internals/protocol.md#replicas). A replica
 * accepts a write without coordinating with any other node. If it cannot accept a write, it replies with
 * `ELSEWHERE`, and the commit goes to the owner.
 */
import {
  type Capsule,
  dependenciesOf,
  type Failure,
  InFlightMap,
  type Key,
  lacksBase,
  must,
  type StorageId,
} from '@stormglass/core';
import type { Cancel } from '../../ports/timers.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Saved } from '../values/group-commit.ts';
import { mergedEvent } from '../admission/merged-event.ts';
import type { ReplicaList } from '../records/replica-list.ts';
import { replicaListKeyOf, replicaValueKeyOf } from '../records/store-key.ts';
import {
  ELSEWHERE,
  type MergeRequest,
  type PrepareRequest,
} from '../admission/storage-requests.ts';
import { diskBytesOf, isApplied } from '../admission/write-admission.ts';
import { emitGossip } from './gossip.ts';
import type { ReplicaContext } from './replica-context.ts';
import { Replica } from './replica.ts';

export class HeldReplicas {
  readonly #context: ReplicaContext;
  readonly #reserve: (bytes: number) => Failure | undefined;
  readonly #replicas = new Map<Key, Replica>();
  /**
   * The pending requests for the values of keys that this node has been invited to replicate, by tenure and
   * key.
   */
  readonly #adoptions = new Map<string, Cancel | undefined>();
  readonly #promisedBy = new InFlightMap<string, Replica>();

  /** @param reserve fails unless the disk has room */
  constructor(context: ReplicaContext, reserve: (bytes: number) => Failure | undefined) {
    this.#context = context;
    this.#reserve = reserve;
  }

  /**
   * Restores a replica from an earlier term, and gossips its value again because the earlier gossip may not
   * have arrived.
   */
  restore(key: Key, value: Capsule, { tenure = '', nodes, isRecalled }: ReplicaList): void {
    const stage = isRecalled === true ? 'recalled' : 'active';
    const replica = new Replica(this.#context, { key, tenure, nodes, value, stage });
    this.#replicas.set(key, replica);
    replica.gossip.tellAll(0);
  }

  durableOf(key: Key): Capsule | undefined {
    return this.#replicas.get(key)?.durable;
  }

  /** Prepares a write at a replica. A commit part that goes to a replica always has exactly one write. */
  promise({ commit, offers, isRestored = false }: PrepareRequest): Failure | undefined {
    const { key, capsule } = must(offers[0], 'a part has a write');
    const replica = this.#replicas.get(key);
    if (replica === undefined || capsule === undefined) return isRestored ? undefined : ELSEWHERE;
    if (isRestored && isApplied(replica.durable, capsule)) return undefined;
    if (!isRestored) {
      if (!replica.takes(capsule, commit)) return ELSEWHERE;
      const refused = this.#reserve(diskBytesOf([[key, capsule]]));
      if (refused !== undefined) return refused;
    }
    if (replica.promise(commit)) this.#promisedBy.set(commit, replica);
    return undefined;
  }

  release(commit: string): void {
    const replica = this.#promisedBy.get(commit);
    this.#promisedBy.delete(commit);
    replica?.release(commit);
  }

  merge(request: MergeRequest, done: Saved, hasAll = false): void {
    const [key, incoming] = must(request.writes[0], 'a part has a write');
    const replica = this.#replicas.get(key);
    if (replica?.takes(incoming, request.commit) !== true) done(ELSEWHERE);
    else if (!hasAll && lacksBase(replica.newest, incoming)) {
      const { tenure } = replica;
      const question = { type: 'storage.adopt', key, tenure, needsAll: true } as const;
      this.#context.links.ask(this.#ownerOf(key), question, (all) => {
        if (all !== undefined) replica.join(all);
        this.merge(request, done, this.#replicas.get(key) === replica);
      });
    } else {
      const refused =
        request.commit === undefined ? this.#reserve(diskBytesOf(request.writes)) : undefined;
      if (refused === undefined) this.#take(replica, incoming, request, done);
      else done(refused);
    }
  }

  /**
   * Handles an invitation to hold a replica. The value is requested from the owner instead of being sent with
   * the invitation, so that a late invitation cannot resurrect a recalled replica.
   */
  onInvited(message: MessageOf<'storage.replicate'>): void {
    const { key, tenure, nodes } = message;
    const { links } = this.#context;
    const answerWhenSaved = (replica: Replica): void =>
      replica.save((failure) => failure === undefined && links.answer(message));
    const held = this.#of(message);
    if (held !== undefined) answerWhenSaved(held);
    const id = adoptionOf(message);
    if (held !== undefined || this.#adoptions.has(id)) return;
    this.#adoptions.set(id, undefined);
    const question = { type: 'storage.adopt', key, tenure, needsAll: false } as const;
    const cancel = links.ask(this.#ownerOf(key), question, (value) => {
      this.#adoptions.delete(id);
      if (value === undefined) return;
      const replica = new Replica(this.#context, { key, tenure, nodes, value, stage: 'new' });
      this.#replicas.get(key)?.close();
      this.#replicas.set(key, replica);
      answerWhenSaved(replica);
    });
    if (this.#adoptions.has(id)) this.#adoptions.set(id, cancel);
  }

  onGossip(message: MessageOf<'storage.gossip'>): void {
    const replica = this.#of(message);
    if (replica === undefined) return;
    const after = replica.join(message.capsule);
    replica.save((failure) => {
      if (failure !== undefined) return;
      emitGossip(this.#context, message, after, replica.gossip);
      // Gossip to the owner even without writes. A replica drops its dependencies only when the owner
      // acknowledges its gossip.
      if (after.kind !== 'register' && dependenciesOf(after).size > 0) replica.gossip.tellOwner();
      this.#context.links.answer(message);
    });
  }

  onCollect(message: MessageOf<'storage.collect'>): void {
    const answer = (value?: Capsule): void => this.#context.links.answer(message, value);
    const replica = this.#of(message);
    if (message.isRecall) {
      this.#adoptions.get(adoptionOf(message))?.();
      this.#adoptions.delete(adoptionOf(message));
    }
    if (message.isRecall && replica !== undefined) replica.returnToOwner(answer);
    else answer(replica?.durable);
  }

  onDismissed(message: MessageOf<'storage.dismiss'>): void {
    const { id, links, records } = this.#context;
    const { key } = message;
    const replica = this.#replicas.get(key);
    if (replica !== undefined && replica.tenure !== message.tenure) {
      links.answer(message);
      return;
    }
    replica?.close();
    this.#replicas.delete(key);
    records.remove(
      [replicaListKeyOf(key), replicaValueKeyOf(key, id)],
      (failure) => failure === undefined && links.answer(message),
    );
  }

  #of({ key, tenure }: { readonly key: Key; readonly tenure: string }): Replica | undefined {
    const replica = this.#replicas.get(key);
    return replica?.tenure === tenure ? replica : undefined;
  }

  #ownerOf(key: Key): StorageId {
    return this.#context.ring.ownerOf('user', key);
  }

  #take(replica: Replica, incoming: Capsule, request: MergeRequest, done: Saved): void {
    const { id: storage, ports } = this.#context;
    const { events } = ports;
    const { key, newest: before } = replica;
    const after = replica.join(incoming);
    const isTraced = request.trace && events.isListening('storage.merged');
    if (isTraced && after !== before) events.onReplaced?.(key, before);
    replica.save((failure) => {
      if (failure === undefined) replica.gossip.tellAll(1);
      if (failure === undefined && isTraced) {
        const origin = { storage, by: request.invocation, isReplica: true };
        events.emit(mergedEvent(origin, { key, before, incoming, after }, events));
      }
      done(failure);
    }, request.records);
  }
}

const adoptionOf = ({ key, tenure }: { readonly key: Key; readonly tenure: string }): string =>
  `${tenure} ${key}`;
