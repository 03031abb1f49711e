/**
 * The requests between the holders of a key. All are idempotent, and are retried until they are answered. A
 * holder ignores a request while it lacks the key or the disk space, so the retry timer runs even on a
 * lossless link.
 */
import type { Capsule, StorageId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import { type Address, storageAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';

type ReplicaRequest = MessageOf<
  'storage.replicate' | 'storage.adopt' | 'storage.gossip' | 'storage.collect' | 'storage.dismiss'
>;
type Unaddressed<Message> = Message extends unknown ? Omit<Message, 'request' | 'from'> : never;
export type Question = Unaddressed<ReplicaRequest>;

export class ReplicaLinks {
  readonly #ports: Ports;
  readonly #address: Address;
  readonly #requests: Requests<Capsule | undefined>;

  constructor(ports: Ports, id: StorageId, term: number) {
    this.#ports = ports;
    this.#address = storageAddress(id);
    this.#requests = new Requests(ports, term);
  }

  /** `then` may run before this returns. */
  ask(node: StorageId, question: Question, then: (value: Capsule | undefined) => void): Cancel {
    const request = this.#requests.nextNumber();
    const message = { ...question, request, from: this.#address };
    this.#requests.send(storageAddress(node), message, then, {
      retryMs: REQUEST_RETRY_MS,
      isLostSilently: true,
    });
    return () => this.#requests.cancel(request);
  }

  answer({ from, request }: ReplicaRequest, capsule?: Capsule): void {
    this.#ports.transport.send(from, { type: 'storage.replica-reply', request, capsule });
  }

  onReply({ request, capsule }: MessageOf<'storage.replica-reply'>): void {
    this.#requests.onReply(request, capsule);
  }

  /** Resends the pending requests to nodes that have begun a new term. */
  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  close(): void {
    this.#requests.close();
  }
}
