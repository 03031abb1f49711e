/**
 * Reads and writes the registry's keyspaces in storage. Every request is idempotent, and is retried until
 * storage replies.
 */
import type { Capsule, CapsuleOrAbsent, Failure, Key, StorageId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import { SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Keyspace } from '../../protocol/to-storage.ts';
import type { Writes } from '../../turns/write-parts.ts';

/** Entries in one page of a scan. */
const SCAN_LIMIT = 10_000;

export class RegistryStore {
  readonly #requests: Requests<StorageReply>;
  readonly #ring: Ownership;
  /** Set in a cluster, where it fences off the changes of earlier controllers. */
  controllerTerm: number | undefined;

  constructor(requests: Requests<StorageReply>, ring: Ownership) {
    this.#requests = requests;
    this.#ring = ring;
  }

  /** A damaged record counts as absent. */
  get(keyspace: Keyspace, key: Key, then: (found: CapsuleOrAbsent) => void): void {
    const message = {
      type: 'storage.get',
      ...this.#header(),
      keyspace,
      key,
      subscribe: false,
    } as const;
    this.#send(this.#ring.ownerOf(keyspace, key), message, (reply) => {
      if (reply.type === 'storage.get-result') then(reply.found);
    });
  }

  /** `then` runs when the write is durable or refused. */
  merge(
    keyspace: Keyspace,
    key: Key,
    capsule: Capsule,
    then: (failure: Failure | undefined) => void,
  ): void {
    const writes: Writes = [[key, capsule]];
    const message = {
      type: 'storage.merge',
      ...this.#header(),
      keyspace,
      writes,
      trace: false,
      controllerTerm: this.controllerTerm,
    } as const;
    this.#send(this.#ring.ownerOf(keyspace, key), message, (reply) => {
      if (reply.type === 'storage.write-result') then(reply.failure);
    });
  }

  /** Collects all entries of a keyspace from every storage node. */
  scanAll(keyspace: Keyspace, then: (entries: readonly (readonly [Key, Capsule])[]) => void): void {
    const entries: (readonly [Key, Capsule])[] = [];
    let nodesLeft = this.#ring.nodes.length;
    const scan = (node: StorageId, after?: Key): void => {
      const { controllerTerm } = this;
      const range = { keyspace, prefix: '', after, limit: SCAN_LIMIT, controllerTerm };
      this.#send(node, { type: 'storage.scan', ...this.#header(), ...range }, (reply) => {
        if (reply.type !== 'storage.scan-result') return;
        entries.push(...reply.entries);
        if (reply.complete) {
          nodesLeft -= 1;
          if (nodesLeft === 0) then(entries);
        } else scan(node, reply.entries.at(-1)?.[0] ?? after);
      });
    };
    for (const node of this.#ring.nodes) scan(node);
  }

  #header(): { readonly request: number; readonly from: string } {
    return { request: this.#requests.nextNumber(), from: SCHEDULER };
  }

  #send(
    node: StorageId,
    message: MessageOf<'storage.get' | 'storage.merge' | 'storage.scan'>,
    onReply: (reply: StorageReply) => void,
  ): void {
    this.#requests.send(storageAddress(node), message, onReply, { retryMs: REQUEST_RETRY_MS });
  }
}
