/**
 * Runs a request at most once per idempotency key. The first request with a key takes the lock and runs,
 * concurrent duplicates wait for its answer, and later ones get the answer that storage has recorded.
 */
import { fail, type InvocationId, type Result, succeed } from '@stormglass/core';
import { isPlatformFault } from '../protocol/values/failure.ts';
import type {
  IdempotentResult,
  InvocationAnswer,
  RequestIdentity,
} from '../protocol/values/request-identity.ts';
import { differingParts, keyReused } from './request-identity.ts';

interface Handlers<T> {
  /** Runs with the lock held, and must ensure that {@link IdempotencyLocks.release} is called. */
  readonly run: () => Promise<Result<T>>;
  /** Answers a duplicate from the answer to the first request. */
  readonly replay: (answer: InvocationAnswer) => T | Promise<T>;
  /** Answers a duplicate while the first request still runs. By default the duplicate waits. */
  readonly join?: ((running: InvocationId) => Promise<T>) | undefined;
  /**
   * The request is known to be running on a machine, which will provide the answer. So its record is not
   * looked up.
   */
  readonly isInProgress?: boolean | undefined;
}

interface Lock {
  readonly identity: RequestIdentity;
  readonly invocation: InvocationId;
  readonly recorded: Promise<IdempotentResult | undefined>;
  readonly released: PromiseWithResolvers<InvocationAnswer | undefined>;
}

type LookUp = (key: string, invocation: InvocationId) => Promise<IdempotentResult | undefined>;

export class IdempotencyLocks {
  readonly #lookUp: LookUp;
  readonly #locks = new Map<string, Lock>();

  /** @param lookUp reads the durable record of a key */
  constructor(lookUp: LookUp) {
    this.#lookUp = lookUp;
  }

  /**
   * Fails if the key belongs to a different request, and rejects if the key's record cannot be read.
   * @param invocation the id under which the request runs if it is the first
   */
  async runOnce<T>(
    identity: RequestIdentity,
    invocation: InvocationId,
    handlers: Handlers<T>,
  ): Promise<Result<T>> {
    const { key } = identity;
    const isFirst = !this.#locks.has(key);
    const lock = this.#locks.get(key) ?? this.#acquire(identity, invocation, handlers.isInProgress);
    const recorded = await lock.recorded;
    if (isFirst) {
      if (recorded === undefined) return handlers.run();
      this.release(key, recorded.answer);
    }
    const differs = differingParts((recorded ?? lock).identity, identity);
    if (differs.length > 0) return fail(keyReused(key, differs));
    if (recorded === undefined && handlers.join !== undefined)
      return succeed(await handlers.join(lock.invocation));
    const answer = recorded?.answer ?? (await lock.released.promise);
    if (answer === undefined) return this.runOnce(identity, invocation, handlers);
    // A try on another machine may have succeeded while the try here failed with a platform fault.
    const isOpen = recorded === undefined && isPlatformFault(answer.failure);
    const found = isOpen ? await this.#lookUp(key, invocation) : undefined;
    const isOwn = found !== undefined && differingParts(found.identity, identity).length === 0;
    return succeed(await handlers.replay(isOwn ? found.answer : answer));
  }

  /**
   * Releases the lock, and gives the answer to waiting duplicates. If there is no answer, the request did not
   * run, and they try again.
   */
  release(key: string, answer?: InvocationAnswer): void {
    const lock = this.#locks.get(key);
    this.#locks.delete(key);
    lock?.released.resolve(answer);
  }

  #acquire(identity: RequestIdentity, invocation: InvocationId, isInProgress = false): Lock {
    const recorded = isInProgress
      ? Promise.resolve(undefined)
      : this.#lookUp(identity.key, invocation);
    const lock: Lock = { identity, invocation, recorded, released: Promise.withResolvers() };
    this.#locks.set(identity.key, lock);
    recorded.catch(() => this.release(identity.key));
    return lock;
  }
}
