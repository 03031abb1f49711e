/**
 * Finds the caches that hold keys under leases from a node's earlier terms
 * (docs/internals/machines.md#take-over). Each scheduler lists its caches, and each cache re-registers its
 * keys and reports when it is done. Until all caches are done, the node reports nothing as stable.
 */
import { ROLL_CALL_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { CacheIndex } from './cache-index.ts';

export interface RollCallOptions {
  readonly address: Address;
  readonly term: number;
  readonly ports: Ports;
  readonly index: CacheIndex;
}

export class RollCall {
  readonly #options: RollCallOptions;
  readonly #requests: Requests<readonly Address[]>;
  /**
   * `undefined` until `setSchedulers` is called. Without the list, the node can only wait for the old leases
   * to expire.
   */
  #schedulers: readonly Address[] | undefined;
  /** The caches of each scheduler, according to its last reply. */
  readonly #listed = new Map<Address, readonly Address[]>();
  /** The caches that have registered all their keys. */
  readonly #present = new Set<Address>();
  /** Defined while the roll call is in progress. */
  #cancel: Cancel | undefined;

  constructor(options: RollCallOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.term);
  }

  /**
   * Sets the schedulers of all live machines. Other machines can be ignored, because the caches of an ended
   * machine serve no reads.
   */
  setSchedulers(schedulers: readonly Address[]): void {
    this.#schedulers = schedulers;
    this.#endIfComplete();
  }

  /**
   * Runs the roll call, and repeats it until all caches are known. Schedulers are asked again each time,
   * because a cache may have died meanwhile.
   */
  call(): void {
    const { address, ports, index } = this.#options;
    this.close();
    if (index.knowsAll()) return;
    this.#cancel = ports.timers.after(ROLL_CALL_RETRY_MS, () => this.call());
    for (const scheduler of this.#schedulers ?? []) {
      if (this.#isComplete(scheduler)) continue;
      const request = this.#requests.nextNumber();
      const message = { type: 'scheduler.list-caches', request, from: address } as const;
      this.#requests.send(scheduler, message, (caches) => this.#onList(scheduler, caches));
    }
  }

  onCaches({ request, caches }: MessageOf<'storage.caches'>): void {
    this.#requests.onReply(request, caches);
  }

  onPresent({ from, registration }: MessageOf<'storage.present'>): void {
    if (!this.#options.index.isCurrent(from, registration)) return;
    this.#present.add(from);
    this.#endIfComplete();
  }

  close(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #onList(scheduler: Address, caches: readonly Address[]): void {
    if (this.#cancel === undefined) return;
    const { address: from, term, ports, index } = this.#options;
    this.#listed.set(scheduler, caches);
    for (const cache of caches.filter((candidate) => !this.#present.has(candidate))) {
      const registration = index.open(cache).id;
      ports.transport.send(cache, { type: 'cache.roll-call', from, term, registration });
    }
    this.#endIfComplete();
  }

  #isComplete(scheduler: Address): boolean {
    return this.#listed.get(scheduler)?.every((cache) => this.#present.has(cache)) === true;
  }

  #endIfComplete(): void {
    if (this.#cancel === undefined) return;
    if (this.#schedulers?.every((scheduler) => this.#isComplete(scheduler)) !== true) return;
    this.close();
    this.#requests.close();
    this.#options.index.onAllKnown();
  }
}
