/**
 * Tracks which caches hold each key of this storage node, so that changes can be pushed, and the oldest
 * version each cache may serve, so that dependencies can be dropped (docs/internals/protocol.md#caches).
 *
 * A registration is a lease. A cache that fails to renew stops serving this node's keys at the causal
 * levels before the lease expires here. The minimum over registered caches thus includes every serving
 * cache.
 */
import {
  copyOfText,
  covers,
  EMPTY_CLOCK,
  type Key,
  meetClocks,
  type VectorClock,
} from '@stormglass/core';
import type { Clock } from '../../ports/clock.ts';
import type { Random } from '../../ports/random.ts';
import type { Address } from '../../ports/transport.ts';
import { KEYS_PER_TURN_MAX } from '../../limits.ts';
import type { Pieces } from '../../turns/pieces.ts';

export interface Registration {
  /** Random, so that it differs from earlier registrations even after a restart of this node. */
  readonly id: number;
  renewedUs: number;
  /** Key → a clock that is covered by every version the cache may serve. */
  readonly minimumVersions: Map<Key, VectorClock>;
  /** Keys pushed since the cache last registered. */
  readonly pushed: Set<Key>;
  /**
   * Keys that were pushed before the last renewal and are still unconfirmed, so the push may have been lost.
   */
  readonly behind: Set<Key>;
  /** Keys whose stable clock may have advanced since it was last sent to the cache. */
  readonly unreported: Set<Key>;
}

export class CacheIndex {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #pieces: Pieces;
  readonly #lifetimeUs: number;
  /** Until this time, unknown caches may hold leases from an earlier incarnation of this node. */
  #knowsAllFromUs: number;
  /** No registration expires before this time. */
  #nextEndUs = Infinity;
  /**
   * All registrations, which are scanned for each key. There are few caches, and a set of caches per key
   * would use more memory than most values.
   */
  readonly #registrations = new Map<Address, Registration>();

  constructor(options: {
    readonly clock: Clock;
    readonly random: Random;
    readonly pieces: Pieces;
    /** How long a registration lasts without renewal. */
    readonly lifetimeMs: number;
    /** The node has never run before. */
    readonly isFirst: boolean;
  }) {
    this.#clock = options.clock;
    this.#random = options.random;
    this.#pieces = options.pieces;
    this.#lifetimeUs = options.lifetimeMs * 1_000;
    this.#knowsAllFromUs = options.isFirst ? 0 : options.clock.nowUs() + this.#lifetimeUs;
  }

  /**
   * Called when every cache has either registered with this incarnation or gone away, as all caches do in a
   * cluster start.
   */
  onAllKnown(): void {
    this.#knowsAllFromUs = 0;
  }

  /** False while a cache may hold keys under a lease of an earlier incarnation. */
  knowsAll(): boolean {
    return this.#knowsAllFromUs === 0 || this.#clock.nowUs() >= this.#knowsAllFromUs;
  }

  isCurrent(cache: Address, registration: number): boolean {
    return this.#registrations.get(cache)?.id === registration;
  }

  /** Renews the cache's registration, or creates one. */
  open(cache: Address): Registration {
    this.#expire();
    const known = this.#registrations.get(cache);
    if (known !== undefined) {
      known.renewedUs = this.#clock.nowUs();
      return known;
    }
    const opened: Registration = {
      id: Math.floor(this.#random.next() * Number.MAX_SAFE_INTEGER),
      renewedUs: this.#clock.nowUs(),
      minimumVersions: new Map(),
      pushed: new Set(),
      behind: new Set(),
      unreported: new Set(),
    };
    this.#registrations.set(cache, opened);
    this.#nextEndUs = Math.min(this.#nextEndUs, opened.renewedUs + this.#lifetimeUs);
    return opened;
  }

  /** Subscribes the cache to the key. Its minimum version is empty until the cache confirms one. */
  add(key: Key, cache: Address): Registration {
    const registration = this.open(cache);
    if (!registration.minimumVersions.has(key)) this.confirm(key, cache, EMPTY_CLOCK);
    return registration;
  }

  /** Records the minimum version that a registered cache has reported for the key. */
  confirm(key: Key, cache: Address, minimumVersion: VectorClock): void {
    const versions = this.#registrations.get(cache)?.minimumVersions;
    versions?.set(versions.has(key) ? key : copyOfText(key), minimumVersion);
  }

  /**
   * Records that the cache has received the key's durable version, although it may still serve an older
   * version too.
   */
  received({ pushed, behind }: Registration, key: Key): void {
    pushed.delete(key);
    behind.delete(key);
  }

  remove(key: Key, cache: Address): void {
    const registration = this.#registrations.get(cache);
    registration?.minimumVersions.delete(key);
    for (const keys of [registration?.pushed, registration?.behind, registration?.unreported]) {
      keys?.delete(key);
    }
    // With one fewer holder, the stable clock may advance.
    this.reportLater(key);
  }

  /**
   * Drops the cache's registration. The stable clocks of its keys are scheduled for reporting to the other
   * caches, over several event-loop turns.
   */
  forget(cache: Address): void {
    const left = this.#registrations.get(cache);
    if (left === undefined) return;
    this.#registrations.delete(cache);
    this.#pieces.each(left.minimumVersions.keys(), KEYS_PER_TURN_MAX, (key) =>
      this.reportLater(key),
    );
  }

  /** The caches that hold the key. Marks the key as pushed for each of them. */
  pushTargets(key: Key): readonly Address[] {
    this.#expire();
    const caches: Address[] = [];
    for (const [cache, { minimumVersions, pushed }] of this.#registrations) {
      if (!minimumVersions.has(key)) continue;
      pushed.add(key);
      caches.push(cache);
    }
    return caches;
  }

  /**
   * Keys with an unconfirmed push or an unreported stable clock, limited to as many as one renewal handles.
   */
  unsettled(cache: Address): readonly Key[] {
    const registration = this.#registrations.get(cache);
    if (registration === undefined) return [];
    const { pushed, behind, unreported } = registration;
    return [pushed, behind, unreported].flatMap((keys) => [
      ...keys.values().take(KEYS_PER_TURN_MAX),
    ]);
  }

  /**
   * Keys pushed before the previous renewal whose durable version the cache has not confirmed. `durable`
   * returns `undefined` for a key that is not in memory; such a key counts as missed.
   */
  missed(
    registration: Registration,
    durable: (key: Key) => VectorClock | undefined,
  ): readonly Key[] {
    const { minimumVersions, pushed, behind } = registration;
    const missed: Key[] = [];
    for (const key of [...behind.values().take(KEYS_PER_TURN_MAX)]) {
      const clock = durable(key);
      behind.delete(key);
      if (clock !== undefined && covers(minimumVersions.get(key) ?? EMPTY_CLOCK, clock)) continue;
      behind.add(key);
      missed.push(key);
    }
    for (const key of [...pushed.values().take(KEYS_PER_TURN_MAX)]) {
      pushed.delete(key);
      behind.add(key);
    }
    return missed;
  }

  /**
   * The key's stable clock: the meet of its durable version and every holder's minimum version. `undefined`
   * while caches unknown to this node may hold the key.
   */
  stable(key: Key, durable: VectorClock): VectorClock | undefined {
    this.#expire();
    if (!this.knowsAll()) return undefined;
    let stable = durable;
    for (const { minimumVersions } of this.#registrations.values()) {
      const minimumVersion = minimumVersions.get(key);
      if (minimumVersion !== undefined) stable = meetClocks(stable, minimumVersion);
    }
    return stable;
  }

  /** Schedules the key's stable clock to be sent, with a later renewal, to every cache that holds the key. */
  reportLater(key: Key): void {
    for (const { minimumVersions, unreported } of this.#registrations.values()) {
      if (minimumVersions.has(key)) unreported.add(key);
    }
  }

  #expire(): void {
    const nowUs = this.#clock.nowUs();
    if (nowUs <= this.#nextEndUs) return;
    this.#nextEndUs = Infinity;
    for (const [cache, { renewedUs }] of this.#registrations) {
      const endUs = renewedUs + this.#lifetimeUs;
      if (endUs < nowUs) this.forget(cache);
      else this.#nextEndUs = Math.min(this.#nextEndUs, endUs);
    }
  }
}
