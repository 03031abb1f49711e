/**
 * What an executor asks of the cache beside it: requests by number, answers to whoever asked.
 */
import { type Failure, InFlightMap, type Key, type Session, type WorkerId } from '@stormglass/core';
import { cacheAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { WriteOperation } from '../protocol/to-cache.ts';
import type { Address, Transport } from '../ports/transport.ts';

type Got = MessageOf<'cache.get-result'>;
type Wrote = MessageOf<'cache.write-result'>;

export interface Asker {
  readonly node: string;
  readonly session: Session;
  readonly trace: boolean;
  /** The invocation runs nothing but this call. */
  readonly isOnlyCall: boolean;
}

export class CacheLink {
  readonly #transport: Transport;
  readonly #cache: Address;
  readonly #from: Address;
  readonly #executor: string;
  readonly #gets = new InFlightMap<number, (result: Got) => void>();
  readonly #writes = new InFlightMap<number, (writeResult: Wrote) => void>();
  #lastRequest = 0;
  #lastOfOtherKind: Key | undefined;

  constructor(options: {
    readonly transport: Transport;
    readonly worker: WorkerId;
    readonly from: Address;
    readonly executor: string;
  }) {
    this.#transport = options.transport;
    this.#cache = cacheAddress(options.worker);
    this.#from = options.from;
    this.#executor = options.executor;
  }

  /** `then` may run before this returns. */
  get(
    asker: Asker & { readonly together: number },
    keys: readonly Key[],
    then: (result: Got) => void,
  ): void {
    this.#lastRequest += 1;
    this.#gets.set(this.#lastRequest, then);
    this.#transport.send(this.#cache, {
      type: 'cache.get',
      request: this.#lastRequest,
      from: this.#from,
      executor: this.#executor,
      ...asker,
      keys: [...keys],
    });
  }

  /** `then` may run before this returns. */
  write(
    asker: Asker,
    write: { readonly key: Key; readonly write: WriteOperation },
    then: (session: Session, failure: Failure | undefined) => void,
  ): void {
    this.#lastRequest += 1;
    this.#writes.set(this.#lastRequest, (writeResult) =>
      then(writeResult.session, writeResult.failure),
    );
    this.#transport.send(this.#cache, {
      type: 'cache.write',
      request: this.#lastRequest,
      from: this.#from,
      executor: this.#executor,
      ...asker,
      ...write,
    });
  }

  /** `isOtherKind`: the cache has said at once that the key holds something that a put cannot replace. */
  prefetch(key: Key): { readonly isOtherKind: boolean } {
    this.#transport.send(this.#cache, { type: 'cache.prefetch', from: this.#from, key });
    return { isOtherKind: this.#lastOfOtherKind === key };
  }

  onOtherKind({ key }: MessageOf<'cache.other-kind'>): void {
    this.#lastOfOtherKind = key;
  }

  /** The only call of an invocation has returned: others may build on what it has written. */
  returned(node: string, session: Session): void {
    this.#transport.send(this.#cache, { type: 'cache.returned', node, session });
  }

  /** What is left of a session that has read very many keys. `then` may run before this returns. */
  end(session: Session, then: (rest: Session) => void): void {
    this.#lastRequest += 1;
    const request = this.#lastRequest;
    this.#writes.set(request, (writeResult) => then(writeResult.session));
    this.#transport.send(this.#cache, { type: 'cache.end', request, from: this.#from, session });
  }

  onGetResult(message: Got): void {
    const then = this.#gets.get(message.request);
    this.#gets.delete(message.request);
    then?.(message);
  }

  onWriteResult(message: Wrote): void {
    const then = this.#writes.get(message.request);
    this.#writes.delete(message.request);
    then?.(message);
  }
}
