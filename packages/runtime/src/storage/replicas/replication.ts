/**
 * A storage node's part in replication: as the owner of some keys, and as a replica of others.
 */
import type { Capsule, Failure, Key, StorageId } from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { RoleMessage } from '../../protocol/role-message.ts';
import type { GroupCommit } from '../values/group-commit.ts';
import { replicaValueKeyOf } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';
import { HeldReplicas } from './held-replicas.ts';
import { OwnedReplicas, type OwnedReplicasOptions } from './owned-replicas.ts';
import type { ReplicaContext } from './replica-context.ts';
import { ReplicaLinks } from './replica-links.ts';
import { type FoundReplicas, ReplicaRecords } from './replica-records.ts';
import type { OwnedValues } from './replicated-key.ts';

export interface ReplicationOptions extends OwnedReplicasOptions {
  readonly id: StorageId;
  readonly term: number;
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  readonly groupCommit: GroupCommit;
  readonly gossipMs?: number | undefined;
  readonly reserve: (bytes: number) => Failure | undefined;
}

export class Replication {
  readonly owned: OwnedReplicas;
  readonly held: HeldReplicas;
  readonly #context: ReplicaContext;
  readonly #values: OwnedValues;
  readonly #timers = new Set<Cancel>();
  #isClosed = false;

  constructor(options: ReplicationOptions) {
    const { id, term, ring, store, codec, groupCommit } = options;
    const { timers } = options.ports;
    const after = (delayMs: number, wake: () => void): Cancel => {
      if (this.#isClosed) return () => undefined;
      const end = (): void => {
        this.#timers.delete(end);
        cancel();
      };
      const cancel = timers.after(delayMs, () => {
        this.#timers.delete(end);
        wake();
      });
      this.#timers.add(end);
      return end;
    };
    const ports = { ...options.ports, timers: { ...timers, after } };
    const links = new ReplicaLinks(ports, id, term);
    const records = new ReplicaRecords(store, codec, groupCommit);
    this.#context = { id, term, ports, ring, links, records, gossipMs: options.gossipMs };
    this.#values = options.values;
    this.owned = new OwnedReplicas(this.#context, options);
    this.held = new HeldReplicas(this.#context, options.reserve);
  }

  load(): Promise<FoundReplicas> {
    return this.#context.records.load();
  }

  /** Call once the node's values can be loaded, and before it finishes any commit or handles any message. */
  async restore({ lists, values }: FoundReplicas): Promise<void> {
    for (const { key, node, value } of values) {
      const list = lists.get(key);
      if (this.#isOwn(key)) await this.#takeImported(key, node, value);
      else if (list !== undefined) this.held.restore(key, value, list);
    }
    for (const [key, list] of lists) {
      if (!this.#isOwn(key)) continue;
      await new Promise<void>((resolve) =>
        this.#values.withLoaded(key, () => resolve(this.owned.restore(key, list))),
      );
    }
  }

  receive(message: RoleMessage): void {
    switch (message.type) {
      case 'storage.replicas':
        this.owned.onRequest(message);
        break;
      case 'storage.adopt':
        this.owned.onAdopt(message);
        break;
      case 'storage.gossip':
        (this.#isOwn(message.key) ? this.owned : this.held).onGossip(message);
        break;
      case 'storage.replicate':
        this.held.onInvited(message);
        break;
      case 'storage.collect':
        this.held.onCollect(message);
        break;
      case 'storage.dismiss':
        this.held.onDismissed(message);
        break;
      case 'storage.replica-reply':
        this.#context.links.onReply(message);
        break;
      case 'storage.moved':
        this.#context.links.resend(message.nodes);
        break;
      default:
        break;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#context.links.close();
    for (const cancel of this.#timers) cancel();
  }

  #isOwn(key: Key): boolean {
    return this.#context.ring.ownerOf('user', key) === this.#context.id;
  }

  /** Merges a replica's value that an import or export has placed in the store of the key's new owner. */
  #takeImported(key: Key, node: StorageId, value: Capsule): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (failure?: Failure): void =>
        failure === undefined ? resolve() : reject(new StoreRefusal(failure));
      const remove = (failure?: Failure): void => {
        if (failure !== undefined) end(failure);
        else this.#context.records.remove([replicaValueKeyOf(key, node)], end);
      };
      this.#values.withLoaded(key, () => this.#values.join(key, value, remove));
    });
  }
}
