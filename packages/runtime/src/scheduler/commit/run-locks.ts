/**
 * Takes and renews the locks of runs that have lost a validation (docs/protocol.md#validation). Nothing waits
 * for a lock to be given back: one that is not renewed lapses.
 */
import {
  compareTexts,
  type Dependencies,
  type InvocationId,
  type Key,
  type StorageId,
  type VectorClock,
} from '@stormglass/core';
import { LOCK_RENEWAL_MS } from '../../limits.ts';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import { SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { MessageOf } from '../../protocol/role-message.ts';

interface RunLocksOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly requests: Requests<StorageReply>;
}

interface Locking {
  /** The requests so far, by owner. All but the last are granted. */
  readonly asked: Map<StorageId, MessageOf<'storage.lock'>>;
  cancelRenewal: Cancel | undefined;
}

export class RunLocks {
  readonly #options: RunLocksOptions;
  readonly #byRun = new Map<InvocationId, Locking>();

  constructor(options: RunLocksOptions) {
    this.#options = options;
  }

  /** Gives back what the run holds, and asks the keys' owners in turn. `then` gets the keys' versions. */
  take(
    invocation: InvocationId,
    keys: Iterable<Key>,
    then: (versions: Dependencies) => void,
  ): void {
    const { ring, requests } = this.#options;
    this.release(invocation);
    const locking: Locking = { asked: new Map(), cancelRenewal: undefined };
    this.#byRun.set(invocation, locking);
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
      const message = { type: 'storage.lock', ...header, invocation, keys: owned } as const;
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
    });
  }
}
