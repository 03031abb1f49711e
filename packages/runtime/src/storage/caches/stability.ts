/**
 * Removes dependencies that no reader can violate any more, so that causal metadata does not grow forever
 * (docs/internals/protocol.md#caches; X1 in docs/internals/scenarios.md).
 *
 * A causal write records the versions that its session has read, and the next write inherits them. Without
 * pruning, a value would in the end depend on most of the store. But a dependency that is dropped too early
 * no longer protects its readers:
 *
 *   1. A reply depends on post v2, which is durable. Cache B still holds post v1.
 *   2. Storage drops the dependency, because it has v2 itself.
 *   3. A function on B reads the reply, and then post v1. Nothing tells B that v1 is too old.
 *
 * So a version is *stable* only when its owner and every cache that holds the key cover it. Caches report
 * what they hold with each renewal of their lease. This class answers queries for the stable clocks of this
 * node's keys. In the background, it asks other owners about the dependencies of this node's values, and
 * drops the stable ones.
 *
 * Invariant: the durable clock of a key covers every clock that is reported as stable. A node that has just
 * taken over reports nothing until it knows all caches, because an unknown cache may hold any version.
 *
 * Tests: stability.test.ts covers reports and pruning. The planted defect `early-stable` reports versions
 * before the node knows all caches, to prove that the checker notices.
 */
import {
  assert,
  type Capsule,
  type CapsuleOrAbsent,
  covers,
  type Dependencies,
  dependencySetsOf,
  EMPTY_CLOCK,
  type Key,
  type StorageId,
  type VectorClock,
  versionOf,
  withDependencies,
  withoutStable,
} from '@stormglass/core';
import { KEYS_PER_TURN_MAX, WRITES_PER_TURN_MAX } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Address } from '../../ports/transport.ts';
import { storageAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { chunksOf, type Pieces } from '../../turns/pieces.ts';
import { partsOfWrites, type Writes } from '../../turns/write-parts.ts';
import type { CacheIndex, Registration } from './cache-index.ts';
import type { DependencyRecords } from '../values/dependency-records.ts';

export interface StabilityOptions {
  readonly incarnation: number;
  readonly address: Address;
  readonly ports: Ports;
  readonly ownerOf: (key: Key) => StorageId;
  readonly index: CacheIndex;
  readonly pieces: Pieces;
  readonly intervalMs: number;
  /**
   * The maximum number of newer values in one reply to a cache. By default, as many as are handled in one
   * event-loop turn.
   */
  readonly writesPerPartMax: number | undefined;
  /** Runs `then` when the durable values of the keys are in memory. */
  readonly withLoaded: (keys: readonly Key[], then: () => void) => void;
  readonly durable: (key: Key) => CapsuleOrAbsent | undefined;
  /** The form in which to send `after` to a cache that is expected to have `before`. */
  readonly forCache: (before: Capsule, after: Capsule) => Capsule;
  readonly records: DependencyRecords;
  /** Replaces the value in memory by the same version with fewer dependencies. */
  readonly replace: (key: Key, capsule: Capsule) => void;
}

/** Dependency sets examined per round. Later rounds take the rest. */
const SETS_PER_ROUND = 1_000;
/** Keys queried per round. One call may write ten thousand keys, which must not delay other requests. */
const KEYS_PER_ROUND = 4_000;
/** Keys per query. An owner answers a query in one event-loop turn. */
const KEYS_PER_QUERY = 500;
/**
 * How many values a query loads at a time. The number is small because values may be large, and only their
 * clocks are needed.
 */
const KEYS_LOADED_TOGETHER = 20;
/**
 * A larger set shrinks only when half of it is stable, because shrinking rebuilds every value that shares
 * it.
 */
const LARGE_SET = 64;
/** While nothing changes, the next round is at most this many intervals away. */
const INTERVALS_MAX = 8;

/** A dependency set shared by durable values of this node. */
interface SharedSet {
  /** Keys of the values that share the set. */
  readonly sharers: Set<Key>;
  /** Dependencies not known to be stable, least recently queried first. */
  readonly unstable: Set<Key>;
  /**
   * True while a pass is removing stable entries from the values that share this set. A second concurrent
   * pass would split the set in two.
   */
  isShrinking: boolean;
}

export class Stability {
  readonly #options: StabilityOptions;
  /** Least recently examined first. */
  readonly #sets = new Map<Dependencies, SharedSet>();
  readonly #linked = new Map<Key, readonly Dependencies[]>();
  /** The stable clocks that owners have reported in this round. */
  readonly #reported = new Map<Key, VectorClock>();
  /** The results of {@link pruned}. A set shrinks only once, so that its values still share one set. */
  readonly #prunedSets = new WeakMap<Dependencies, Dependencies>();
  /** Sets in which nothing was stable as of the last report. */
  #unprunable = new WeakSet<Dependencies>();
  readonly #requests: Requests<Dependencies>;
  /** Requests that were pending when the previous round began. */
  #overdue: readonly number[] = [];
  /** Delay before the next round. Backs off while nothing changes. */
  #delayMs: number;
  /** Whether the last round found anything stable. */
  #hasProgressed = true;
  #cancel: Cancel | undefined;

  constructor(options: StabilityOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.incarnation);
    this.#delayMs = options.intervalMs;
  }

  /** Tracks the dependencies of a value that has become durable or was loaded. */
  onDurable(key: Key, capsule: CapsuleOrAbsent): void {
    const { records } = this.#options;
    const links = capsule === 'absent' ? [] : dependencySetsOf(capsule);
    for (const link of links) {
      const known = this.#sets.get(link);
      if (known !== undefined) known.sharers.add(key);
      else {
        this.#sets.set(link, {
          sharers: new Set([key]),
          unstable: new Set(link.keys()),
          isShrinking: false,
        });
        records.use(link);
      }
    }
    for (const former of this.#linked.get(key) ?? []) {
      if (links.includes(former)) continue;
      const sharers = this.#sets.get(former)?.sharers;
      sharers?.delete(key);
      if (sharers?.size !== 0) continue;
      this.#sets.delete(former);
      records.leave(former);
    }
    if (links.length === 0) this.#linked.delete(key);
    else {
      this.#linked.set(key, links);
      this.#delayMs = this.#options.intervalMs;
      this.#wakeLater();
    }
  }

  /**
   * Returns the value that a write is about to be joined into, without the dependencies that were just
   * reported as stable. Each merge gives a busy key a new set, so pruning only its durable value would never
   * take effect.
   */
  pruned(capsule: Capsule): Capsule {
    if (capsule.kind === 'register' || this.#reported.size === 0) return capsule;
    return withDependencies(capsule, (dependencies) => {
      if (dependencies.size === 0 || this.#unprunable.has(dependencies)) return dependencies;
      const rest =
        this.#prunedSets.get(dependencies) ??
        withoutStable(dependencies, (key) => this.#reported.get(key));
      if (rest === dependencies) this.#unprunable.add(dependencies);
      else this.#prunedSets.set(dependencies, rest);
      this.#hasProgressed ||= rest !== dependencies;
      return rest;
    });
  }

  /** Whether the key's value still has dependencies. */
  hasDependencies(key: Key): boolean {
    return this.#linked.has(key);
  }

  onRegister(message: MessageOf<'storage.register'>): void {
    const { entries, polledKeys = [] } = message;
    const keys = [
      ...entries.map(({ key }) => key),
      ...polledKeys,
      ...this.#options.index.unsettled(message.from),
    ];
    this.#options.withLoaded(keys, () => {
      const { index } = this.#options;
      const registration = index.open(message.from);
      const isRenewed = registration.id === message.registration;
      if (!isRenewed) {
        this.#reply(message, registration, { isRenewed, newer: [], stable: new Map() });
        return;
      }
      const newer = new Set<Key>();
      for (const { key, version, minimumVersion } of entries) {
        const before = this.#stableOf(key);
        index.confirm(key, message.from, minimumVersion ?? version);
        if (covers(version, this.#durableClock(key) ?? EMPTY_CLOCK))
          index.received(registration, key);
        else newer.add(key);
        const after = this.#stableOf(key);
        // The stable clock is unknown until this node knows all caches; report it then.
        if (after === undefined || !covers(before ?? EMPTY_CLOCK, after)) index.reportLater(key);
      }
      const missed = index.missed(registration, (key) => this.#durableClock(key));
      // Values that do not fit into one part are sent in a later round: missed keys remain marked as missed,
      // and the cache reports postponed keys again.
      const [sent = [], ...rest] = partsOfWrites(
        this.#valuesOf([...newer]),
        this.#options.writesPerPartMax,
      );
      const postponedKeys = rest.flat().map(([key]) => key);
      const [repeated = []] = partsOfWrites(
        this.#valuesOf(missed.filter((key) => !newer.has(key))),
      );
      this.#reply(message, registration, {
        isRenewed,
        newer: [...sent, ...repeated],
        ...(postponedKeys.length > 0 && { postponedKeys }),
        stable: this.#addStableClocks(this.#takeUnreported(registration), polledKeys),
      });
    });
  }

  /** Replies with the stable clocks of keys on which the sender's values or a session depend. */
  onQuery({ keys, request, from }: MessageOf<'storage.stability'>): void {
    const stable = new Map<Key, VectorClock>();
    const addFrom = (first: number): void => {
      const some = keys.slice(first, first + KEYS_LOADED_TOGETHER);
      if (some.length === 0) {
        this.#options.ports.transport.send(from, { type: 'storage.stable', request, stable });
        return;
      }
      this.#options.withLoaded(some, () => {
        this.#addStableClocks(stable, some);
        addFrom(first + some.length);
      });
    };
    addFrom(0);
  }

  onStable(message: MessageOf<'storage.stable'>): void {
    this.#requests.onReply(message.request, message.stable);
  }

  #dropStable(sets: readonly Dependencies[], stable: Dependencies): void {
    for (const [key, clock] of stable) this.#reported.set(key, clock);
    this.#unprunable = new WeakSet();
    const rests = new Map<Dependencies, Dependencies>();
    const shrinking: SharedSet[] = [];
    const dependents = new Set<Key>();
    for (const dependencies of sets) {
      const set = this.#sets.get(dependencies);
      if (set === undefined || set.isShrinking) continue;
      const unstableBefore = set.unstable.size;
      const rest = restAfter(dependencies, set.unstable, stable);
      this.#hasProgressed ||= set.unstable.size < unstableBefore;
      if (rest === dependencies) continue;
      rests.set(dependencies, rest);
      set.isShrinking = true;
      shrinking.push(set);
      this.#options.records.noteRest(dependencies, rest);
      for (const key of set.sharers) dependents.add(key);
    }
    const shrink = (key: Key): void => {
      const before = this.#options.durable(key);
      if (before === undefined || before === 'absent') return;
      const after = withDependencies(before, (one) => rests.get(one) ?? one);
      if (after === before) return;
      this.#delayMs = this.#options.intervalMs;
      this.#options.replace(key, after);
      this.onDurable(key, after);
    };
    this.#options.pieces.each(dependents.values(), WRITES_PER_TURN_MAX, shrink, () => {
      for (const set of shrinking) set.isShrinking = false;
    });
  }

  close(): void {
    this.#cancel?.();
  }

  #reply(
    message: MessageOf<'storage.register'>,
    registration: Registration,
    answer: Pick<MessageOf<'cache.registered'>, 'isRenewed' | 'newer' | 'postponedKeys' | 'stable'>,
  ): void {
    this.#options.ports.transport.send(message.from, {
      type: 'cache.registered',
      from: this.#options.address,
      registration: registration.id,
      round: message.round,
      ...answer,
    });
  }

  /**
   * The durable values of these keys, to send to a cache. A large value is sent as a delta without members,
   * because the pushes of a busy key are usually just in flight, not lost.
   */
  #valuesOf(keys: readonly Key[]): Writes {
    return keys.flatMap((key): Writes => {
      const capsule = this.#options.durable(key);
      return capsule === undefined || capsule === 'absent'
        ? []
        : [[key, this.#options.forCache(capsule, capsule)]];
    });
  }

  #addStableClocks(
    stable: Map<Key, VectorClock>,
    polledKeys: readonly Key[],
  ): Map<Key, VectorClock> {
    for (const key of polledKeys) {
      const clock = this.#stableOf(key);
      if (clock !== undefined && clock.size > 0) stable.set(key, clock);
    }
    return stable;
  }

  #takeUnreported(registration: Registration): Map<Key, VectorClock> {
    const stable = new Map<Key, VectorClock>();
    for (const key of registration.unreported.values().take(KEYS_PER_TURN_MAX)) {
      const clock = this.#stableOf(key);
      if (clock === undefined) continue;
      registration.unreported.delete(key);
      if (clock.size > 0) stable.set(key, clock);
    }
    return stable;
  }

  /** `undefined` while the value is not in memory. */
  #durableClock(key: Key): VectorClock | undefined {
    const durable = this.#options.durable(key);
    return durable && versionOf(durable);
  }

  #stableOf(key: Key): VectorClock | undefined {
    const durable = this.#durableClock(key);
    if (durable === undefined) return undefined;
    const stable = this.#options.index.stable(key, durable);
    assert(stable === undefined || covers(durable, stable), 'only a durable version is stable');
    return stable;
  }

  #wakeLater(): void {
    this.#cancel ??= this.#options.ports.timers.after(this.#delayMs, () => {
      this.#cancel = undefined;
      this.#delayMs = Math.min(2 * this.#delayMs, INTERVALS_MAX * this.#options.intervalMs);
      this.#queryOwners();
    });
  }

  /** Runs one round: queries the owners of some unstable dependencies. */
  #queryOwners(): void {
    // Abandon a query that has had no reply for two rounds. Its keys are queried again later.
    for (const request of this.#overdue) this.#requests.cancel(request);
    this.#overdue = this.#requests.pendingNumbers();
    this.#reported.clear();
    const byOwner = new Map<StorageId, StabilityQuery>();
    // Query fewer keys after a round that found nothing stable, because a large commit is probably still
    // reaching the caches.
    let left = this.#hasProgressed ? KEYS_PER_ROUND : KEYS_PER_QUERY;
    this.#hasProgressed = false;
    for (const [dependencies, set] of [...this.#sets.entries().take(SETS_PER_ROUND)]) {
      if (left <= 0) break;
      this.#sets.delete(dependencies);
      this.#sets.set(dependencies, set);
      for (const key of [...set.unstable.values().take(left)]) {
        set.unstable.delete(key);
        set.unstable.add(key);
        const owner = this.#options.ownerOf(key);
        const query = byOwner.get(owner) ?? { keys: new Set(), sets: new Set() };
        byOwner.set(owner, query);
        if (!query.keys.has(key)) left -= 1;
        query.keys.add(key);
        query.sets.add(dependencies);
      }
    }
    for (const [owner, query] of byOwner) {
      const sets = [...query.sets];
      this.#options.pieces.eachAlone(chunksOf(query.keys, KEYS_PER_QUERY), (keys) => {
        const request = this.#requests.nextNumber();
        const message = {
          type: 'storage.stability',
          request,
          from: this.#options.address,
          keys,
        } as const;
        this.#requests.send(storageAddress(owner), message, (stable) =>
          this.#dropStable(sets, stable),
        );
      });
    }
    if (this.#sets.size > 0) this.#wakeLater();
  }
}

/** The keys to query at one owner. */
interface StabilityQuery {
  readonly keys: Set<Key>;
  /** The dependency sets that contain the keys. */
  readonly sets: Set<Dependencies>;
}

/**
 * Returns `dependencies` without its stable entries, or the same object if too few are stable.
 * @param unstable keys found to be stable are removed from this set
 */
function restAfter(
  dependencies: Dependencies,
  unstable: Set<Key>,
  stable: ReadonlyMap<Key, VectorClock>,
): Dependencies {
  const candidates = unstable.size < stable.size ? [...unstable] : [...stable.keys()];
  for (const key of candidates) {
    const [clock, required] = [stable.get(key), dependencies.get(key)];
    if (clock !== undefined && required !== undefined && covers(clock, required)) {
      unstable.delete(key);
    }
  }
  const { size } = dependencies;
  const isWorthIt = unstable.size < size && (size <= LARGE_SET || 2 * unstable.size <= size);
  if (!isWorthIt) return dependencies;
  return new Map([...dependencies].filter(([key]) => unstable.has(key)));
}
