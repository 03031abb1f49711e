/**
 * Takes and renews the locks of runs that have lost a validation (docs/protocol.md#validation). Nothing waits
 * for a lock to be given back: one that is not renewed lapses. Each renewal also looks whether another try of
 * the run's request has ended, which makes the locks needless.
 */
import {
  compareTexts,
  type Dependencies,
  type InvocationId,
  type Key,
  type StorageId,
  type VectorClock,
} from '@stormglass/core';
import { differingParts } from '../../idempotency/request-identity.ts';
import { LOCK_RENEWAL_MS } from '../../limits.ts';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import { SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { type Invocation, lockHolderOf } from '../state/invocation.ts';

interface RunLocksOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly requests: Requests<StorageReply>;
  /** Whether another machine may run a request of this one. A gateway runs each only once at a time. */
  readonly hasOtherMachines: boolean;
  /** Storage has recorded this answer for the run's request. */
  readonly onAnswered: (invocation: Invocation, earlier: InvocationAnswer) => void;
}

interface Locking {
  readonly invocation: Invocation;
  /** The requests so far, by owner. All but the last are granted. */
  readonly asked: Map<StorageId, MessageOf<'storage.lock'>>;
  cancelRenewal: Cancel | undefined;
  /** The number of the latest look-up of the run's idempotency key. */
  recall: number | undefined;
}

export class RunLocks {
  readonly #options: RunLocksOptions;
  readonly #byRun = new Map<InvocationId, Locking>();

  constructor(options: RunLocksOptions) {
    this.#options = options;
  }

  /** Whether the run holds locks, or waits for some. */
  has(invocation: InvocationId): boolean {
    return this.#byRun.has(invocation);
  }

  /** Asks the keys' owners in turn, for a run that has no locks. `then` gets the keys' versions. */
  take(invocation: Invocation, keys: Iterable<Key>, then: (versions: Dependencies) => void): void {
    const { ring, requests } = this.#options;
    const locking: Locking = {
      invocation,
      asked: new Map(),
      cancelRenewal: undefined,
      recall: undefined,
    };
    const holder = lockHolderOf(invocation);
    this.#byRun.set(invocation.id, locking);
    this.#renewLater(locking);
    const byOwner = Map.groupBy(keys, (key) => ring.ownerOf('user', key));
    const parts = [...byOwner].toSorted(([a], [b]) => compareTexts(a, b)).values();
    const versions = new Map<Key, VectorClock>();
    const askNext = (): void => {
      const part = parts.next().value;
      if (part === undefined) {
        then(versions);
        return;
      }
      const [owner, owned] = part;
      const header = { request: requests.nextNumber(), from: SCHEDULER };
      const message = { type: 'storage.lock', ...header, invocation: holder, keys: owned } as const;
      locking.asked.set(owner, message);
      requests.send(storageAddress(owner), message, (reply) => {
        if (reply.type !== 'storage.write-result') return;
        for (const [key, version] of reply.versions) versions.set(key, version);
        askNext();
      });
    };
    askNext();
  }

  /** Ends the run's locks, and its wait for them. */
  release(invocation: InvocationId): void {
    const locking = this.#byRun.get(invocation);
    if (locking === undefined) return;
    const { ports, requests } = this.#options;
    this.#byRun.delete(invocation);
    locking.cancelRenewal?.();
    if (locking.recall !== undefined) requests.cancel(locking.recall);
    for (const [owner, { request: lock, from }] of locking.asked) {
      requests.cancel(lock);
      ports.transport.send(storageAddress(owner), { type: 'storage.unlock', lock, from });
    }
  }

  close(): void {
    for (const { cancelRenewal } of this.#byRun.values()) cancelRenewal?.();
  }

  #renewLater(locking: Locking): void {
    const { timers, transport } = this.#options.ports;
    locking.cancelRenewal = timers.after(LOCK_RENEWAL_MS, () => {
      this.#renewLater(locking);
      for (const [owner, message] of [...locking.asked])
        transport.send(storageAddress(owner), message);
      if (this.#byRun.get(locking.invocation.id) === locking) this.#recall(locking);
    });
  }

  #recall(locking: Locking): void {
    const { ring, requests, hasOtherMachines, onAnswered } = this.#options;
    const { invocation } = locking;
    const { identity } = invocation.request;
    if (identity === undefined || !hasOtherMachines) return;
    const { key } = identity;
    if (locking.recall !== undefined) requests.cancel(locking.recall);
    const request = requests.nextNumber();
    locking.recall = request;
    requests.send(
      storageAddress(ring.ownerOf('user', key)),
      { type: 'storage.recall', request, from: SCHEDULER, key, invocation: invocation.id },
      (reply) => {
        const found = reply.type === 'storage.recall-result' ? reply.found : undefined;
        // A different request with this key is refused by its commit.
        if (found !== undefined && differingParts(found.identity, identity).length === 0)
          onAnswered(invocation, found.answer);
      },
    );
  }
}
