/**
 * Handles the lists of index definitions that a storage node receives. The first node of a space resends its
 * list to the other nodes until they have it, so a change that has reached the first node is completed even
 * if a process crashes.
 */
import type { Failure, SpaceId, StorageId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import { nodesOfSpace } from '../../messaging/position-scans.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import { storageAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { IndexList } from '../../protocol/values/query.ts';
import type { IndexRecord } from '../records/index-record.ts';
import type { IndexBuilder } from './index-builder.ts';
import type { NodeIndexes } from './node-indexes.ts';

interface IndexListsOptions {
  readonly id: StorageId;
  readonly address: Address;
  readonly term: number;
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly indexes: NodeIndexes;
  readonly builder: IndexBuilder;
  /** Begins the recalls of replicas that are due, and calls back when they have ended. */
  readonly settleReplicas: (then: () => void) => void;
  readonly failed: (cause: unknown) => void;
}

const listOf = ({ revision, indexes }: IndexRecord): IndexList => ({
  revision,
  indexes: indexes.map(({ built: _built, ...index }) => index),
});

/**
 * Applies a list to a node's record. A new index is swept before it is built, because a node whose record was
 * damaged may still have old entries for it.
 */
function recordWith(record: IndexRecord, { revision, indexes }: IndexList): IndexRecord {
  const before = new Map(record.indexes.map((index) => [index.id, index]));
  const changed = new Set(before.keys()).symmetricDifference(new Set(indexes.map(({ id }) => id)));
  return {
    revision,
    indexes: indexes.map((index) => before.get(index.id) ?? { ...index, built: '' }),
    swept: [...changed.union(new Set(record.swept))],
  };
}

export class IndexLists {
  readonly #options: IndexListsOptions;
  readonly #requests: Requests<undefined>;

  constructor(options: IndexListsOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.term);
  }

  /** Continues the work that an earlier term left unfinished. Call this once the node accepts all writes. */
  start(): void {
    this.#options.builder.wake();
    this.#passOn(this.#options.indexes.spaces);
  }

  onIndexes({ from, request, space, list }: MessageOf<'storage.indexes'>): void {
    const { address, ports, indexes, failed } = this.#options;
    const reply = (failure?: Failure): void => {
      const record = indexes.of(space);
      const building = record.indexes.flatMap(({ id, built }) => (built === true ? [] : [id]));
      const answer = { request, from: address, list: listOf(record), building, failure };
      ports.transport.send(from, { type: 'storage.indexes-result', ...answer });
    };
    if (list === undefined) reply();
    else this.#take(space, list).then(reply, failed);
  }

  /** A refusal leaves the request pending, so that the list is sent again. */
  onResult({ request, failure }: MessageOf<'storage.indexes-result'>): void {
    if (failure === undefined) this.#requests.onReply(request, undefined);
  }

  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  close(): void {
    this.#requests.close();
  }

  async #take(space: SpaceId, list: IndexList): Promise<Failure | undefined> {
    const { indexes, builder, settleReplicas } = this.#options;
    let isNew = false;
    const failure = await indexes.change(space, (record) => {
      isNew = list.revision > record.revision;
      return isNew ? { record: recordWith(record, list) } : undefined;
    });
    if (failure !== undefined || !isNew) return failure;
    builder.wake();
    settleReplicas(() => undefined);
    this.#passOn([space]);
    return undefined;
  }

  #passOn(spaces: readonly SpaceId[]): void {
    const { id, address: from, ring, indexes } = this.#options;
    for (const space of spaces) {
      const [first, ...others] = nodesOfSpace(ring, space);
      const list = listOf(indexes.of(space));
      for (const node of first === id ? others : []) {
        const request = this.#requests.nextNumber();
        const message = { type: 'storage.indexes', request, from, space, list } as const;
        this.#requests.send(storageAddress(node), message, () => undefined, {
          retryMs: REQUEST_RETRY_MS,
        });
      }
    }
  }
}
