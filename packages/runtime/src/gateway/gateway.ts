/**
 * The gateway role: turns an application's calls into messages, and the replies into promises. A write that
 * it reports as successful is durable. Pending requests are lost with the process.
 */
import {
  type Capsule,
  type ConsistencyLevel,
  type EncodedValue,
  type InvocationId,
  type Key,
  type Result,
  succeed,
  type WorkerId,
  type WriterId,
} from '@stormglass/core';
import { IdempotencyLocks } from '../idempotency/idempotency-locks.ts';
import { REQUEST_RETRY_MS } from '../limits.ts';
import { Requests } from '../messaging/requests.ts';
import type { Ownership } from '../ports/ownership.ts';
import type { Ports } from '../ports/ports.ts';
import { StoreRefusal } from '../ports/store.ts';
import type { Address, Role } from '../ports/transport.ts';
import { cacheAddress, CLIENT, SCHEDULER, storageAddress } from '../protocol/address.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import type { ArgumentMap } from '../protocol/to-executor.ts';
import type {
  IdempotentResult,
  InvocationAnswer,
  RequestIdentity,
} from '../protocol/values/request-identity.ts';
import { type KeyWrite, KeyWriter, type WrittenKey } from './key-writer.ts';

export type RegistryChange = MessageOf<'scheduler.register'>['change'];

export interface InvocationRequest {
  readonly invocation: InvocationId;
  readonly target: { readonly dag: string } | { readonly function: string };
  readonly arguments: ArgumentMap;
  /** Storage records the answer under this identity; see {@link IdempotencyLocks}. */
  readonly identity?: RequestIdentity | undefined;
  readonly consistency?: ConsistencyLevel | undefined;
  readonly sessionToken?: string | undefined;
  readonly store?: Key | undefined;
  readonly timeoutMs?: number | undefined;
  readonly trace: boolean;
}

export interface GatewayOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  /** Grows with every start of the gateway. */
  readonly incarnation: number;
  /** The writer id of the gateway's own writes; never used before in this cluster. */
  readonly writer: WriterId;
}

type GatewayReply = MessageOf<
  | 'storage.get-result'
  | 'storage.write-result'
  | 'storage.scan-result'
  | 'storage.recall-result'
  | 'registered'
  | 'invoked'
  | 'peeked'
>;

/** A worker that is computing cannot reply, and inspecting a key should not wait for it. */
const PEEK_TIMEOUT_MS = 250;

const UNTIL_ANSWERED = { retryMs: REQUEST_RETRY_MS };

export class Gateway implements Role {
  readonly address = CLIENT;
  readonly idempotency = new IdempotencyLocks((key) => this.#lookUpResult(key));
  readonly #ports: Ports;
  readonly #ring: Ownership;
  readonly #requests: Requests<GatewayReply>;
  readonly #keys: KeyWriter;

  constructor(options: GatewayOptions) {
    this.#ports = options.ports;
    this.#ring = options.ring;
    this.#requests = new Requests(options.ports, options.incarnation);
    this.#keys = new KeyWriter({
      writer: options.writer,
      clock: options.ports.clock,
      idempotency: this.idempotency,
      get: (key) => this.get(key),
      store: (owned, message) =>
        this.#requestWithRetry('storage.write-result', this.#ownerOf(owned), {
          ...message,
          ...this.#envelope(),
        }),
    });
  }

  close(): void {
    this.#requests.close();
  }

  receive(message: RoleMessage): void {
    switch (message.type) {
      case 'storage.get-result':
      case 'storage.write-result':
      case 'storage.scan-result':
      case 'storage.recall-result':
      case 'registered':
      case 'peeked':
      case 'invoked':
        this.#requests.onReply(message.request, message);
        break;
      default:
        break;
    }
  }

  register(change: RegistryChange): Promise<MessageOf<'registered'>> {
    const message = { type: 'scheduler.register', ...this.#envelope(), change } as const;
    return this.#request('registered', SCHEDULER, message);
  }

  /**
   * Resolves when the invocation ends. With an identity the caller must hold its lock, which this releases.
   */
  invoke(invocation: InvocationRequest): Promise<InvocationAnswer> {
    const invoked = this.#request('invoked', SCHEDULER, {
      type: 'scheduler.invoke',
      request: this.#requests.nextNumber(),
      from: this.address,
      invocation: invocation.invocation,
      target: invocation.target,
      arguments: invocation.arguments,
      identity: invocation.identity,
      consistency: invocation.consistency,
      sessionToken: invocation.sessionToken,
      store: invocation.store,
      timeoutMs: invocation.timeoutMs,
      trace: invocation.trace,
    });
    const { identity } = invocation;
    if (identity === undefined) return invoked;
    return invoked.then(({ type: _type, request: _request, ...answer }) => {
      this.idempotency.release(identity.key, answer);
      return answer;
    });
  }

  /**
   * Runs the invocation at most once; duplicates get the same answer. Fails if the idempotency key belongs
   * to a different request.
   */
  invokeOnce(
    invocation: InvocationRequest & { readonly identity: RequestIdentity },
  ): Promise<Result<InvocationAnswer>> {
    return this.idempotency.runOnce(invocation.identity, invocation.invocation, {
      run: async () => succeed(await this.invoke(invocation)),
      replay: (answer) => answer,
    });
  }

  cancel(invocation: InvocationId): void {
    this.#ports.transport.send(SCHEDULER, { type: 'scheduler.cancel', invocation });
  }

  /**
   * Reads from storage, tombstones included. Rejects with a {@link StoreRefusal} if the record is damaged.
   */
  async get(key: Key): Promise<Capsule | undefined> {
    const reply = await this.#requestWithRetry('storage.get-result', this.#ownerOf(key), {
      type: 'storage.get',
      ...this.#envelope(),
      space: 'user',
      key,
      subscribe: false,
    });
    if (reply.failure !== undefined) throw new StoreRefusal(reply.failure);
    return reply.found === 'absent' ? undefined : reply.found;
  }

  /** The key's version in a worker's cache; `undefined` if the worker does not reply in time. */
  peek(worker: WorkerId, key: Key): Promise<MessageOf<'peeked'> | undefined> {
    const message = { type: 'cache.peek', ...this.#envelope(), key } as const;
    return new Promise((resolve) => {
      this.#requests.send(
        cacheAddress(worker),
        message,
        (reply) => resolve(reply.type === 'peeked' ? reply : undefined),
        { timeoutMs: PEEK_TIMEOUT_MS, onTimeout: () => resolve(undefined) },
      );
    });
  }

  /** Replaces all siblings of a register. Fails if the key holds another lattice. */
  put(key: Key, value: EncodedValue): Promise<Result<WrittenKey>> {
    return this.#keys.write({ key, value });
  }

  /** Writes a tombstone. For a key that never existed, nothing happens and the version is empty. */
  delete(key: Key): Promise<Result<WrittenKey>> {
    return this.#keys.write({ key, value: null });
  }

  /** A put or a delete. With an identity it is idempotent; see {@link KeyWriter.writeOnce}. */
  write(write: KeyWrite, identity?: RequestIdentity): Promise<Result<WrittenKey>> {
    return identity === undefined ? this.#keys.write(write) : this.#keys.writeOnce(identity, write);
  }

  /** Keys in order, deleted ones left out, from all storage nodes. */
  async scan(range: {
    readonly prefix: string;
    readonly after?: Key | undefined;
    readonly limit: number;
  }): Promise<{
    readonly entries: readonly (readonly [Key, Capsule])[];
    readonly complete: boolean;
  }> {
    const answers = await Promise.all(
      this.#ring.nodes.map((node) =>
        this.#requestWithRetry('storage.scan-result', storageAddress(node), {
          type: 'storage.scan',
          ...this.#envelope(),
          space: 'user',
          ...range,
        }),
      ),
    );
    const entries = answers
      .flatMap((answer) => answer.entries)
      .toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    const complete = entries.length <= range.limit && answers.every((answer) => answer.complete);
    return { entries: entries.slice(0, range.limit), complete };
  }

  #ownerOf(key: Key): string {
    return storageAddress(this.#ring.ownerOf('user', key));
  }

  async #lookUpResult(key: string): Promise<IdempotentResult | undefined> {
    const reply = await this.#requestWithRetry('storage.recall-result', this.#ownerOf(key), {
      type: 'storage.recall',
      ...this.#envelope(),
      key,
    });
    if (reply.failure !== undefined) throw new StoreRefusal(reply.failure);
    return reply.found;
  }

  #envelope(): { readonly request: number; readonly from: Address } {
    return { request: this.#requests.nextNumber(), from: this.address };
  }

  /** Retries until the reply arrives. Requests to storage are idempotent. */
  #requestWithRetry<Type extends GatewayReply['type']>(
    type: Type,
    to: Address,
    message: RoleMessage & { readonly request: number },
  ): Promise<MessageOf<Type>> {
    return this.#request(type, to, message, UNTIL_ANSWERED);
  }

  #request<Type extends GatewayReply['type']>(
    type: Type,
    to: Address,
    message: RoleMessage & { readonly request: number },
    retry?: typeof UNTIL_ANSWERED,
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
