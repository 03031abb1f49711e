/**
 * Queues the calls of one function that all write the same key, at the causal levels. A function is
 * identified by its node id.
 *
 * Concurrent writes become siblings, and every later clock must include all their writers. To avoid that, a
 * call waits briefly for the previous call and then reads its write. Calls of other functions never wait, and
 * long-running writers stop holding up the queue after a timeout. An attempt is in at most one queue, so
 * attempts cannot deadlock.
 */
import {
  type AttemptId,
  attemptIdOf,
  hasSeen,
  InFlightMap,
  isCausal,
  type Key,
  type NodeId,
  type Session,
} from '@stormglass/core';
import {
  COMMITS_WAIT_MS,
  MERGES_WAIT_MS,
  PUTS_COMMITTING_MAX,
  WRITER_ALONE_MS,
  WRITERS_WAIT_MS,
} from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { Attempts } from './attempts.ts';

type Access = MessageOf<'cache.get' | 'cache.write'>;

/** An attempt's place in a queue. */
interface Place {
  readonly attempt: AttemptId;
  readonly queue: KeyQueue;
  /**
   * Whether the attempt consists of a single call. Such an attempt briefly gets exclusive access to the key.
   */
  readonly isOnlyCall: boolean;
  /** The contended keys that the attempt has accessed. */
  readonly keys: Set<Key>;
  /** The accesses that wait for admission. */
  readonly accesses: (() => void)[];
  /**
   * After its only call returns, an attempt waits for its commit: `committing` if it has put a contended key,
   * `merging` if it has only merged.
   */
  status: 'waiting' | 'running' | 'committing' | 'merging';
  readonly enteredUs: number;
  admittedUs: number;
}

interface KeyQueue {
  readonly key: Key;
  readonly node: NodeId;
  /** Oldest first. */
  readonly waiting: Set<Place>;
  readonly admitted: Set<Place>;
  cancel: Cancel | undefined;
  /** When the first waiting attempt reached the head of the queue. */
  movedUs: number;
  /** Until this time no call gets exclusive access. */
  sharedUntilUs: number;
}

/** How long a key's queue is bypassed after it was full and no writer finished in time. */
const BYPASS_MS = 1_000;
/** How long exclusive access is suspended after a call did not return in time. */
const SHARED_MS = 100;

const keysOf = (access: Access): readonly Key[] =>
  access.type === 'cache.get' ? access.keys : [access.key];

function proceedAll({ accesses }: Place): void {
  for (const proceed of accesses.splice(0)) proceed();
}

export class KeyQueues {
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #attempts: Attempts;
  readonly #togetherMax: number;
  readonly #queues = new Map<Key, KeyQueue>();
  readonly #places = new InFlightMap<AttemptId, Place>();
  /** For each key, the time until which its queue is bypassed. */
  readonly #bypassUntilUs = new Map<Key, number>();

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, attempts: Attempts, togetherMax: number) {
    this.#ports = ports;
    this.#attempts = attempts;
    this.#togetherMax = togetherMax;
  }

  enter(access: Access, proceed: () => void): void {
    const { session, node, isOnlyCall = false } = access;
    const key = isCausal(session.level) ? this.#contendedKey(access) : undefined;
    const known = this.#placeOf(session);
    if (known !== undefined) {
      if (key !== undefined) known.keys.add(key);
      if (key !== undefined && known.status === 'waiting') known.accesses.push(proceed);
      else proceed();
      return;
    }
    // Do not queue an attempt that has already ended, because nothing would remove it.
    if (key === undefined || this.#attempts.hasEnded(session.invocation, session.attempt)) {
      proceed();
      return;
    }
    const attempt = attemptIdOf(session);
    const queue = this.#queueOf(key, node);
    const place: Place = {
      attempt,
      queue,
      isOnlyCall,
      keys: new Set([key]),
      accesses: [proceed],
      status: 'waiting',
      enteredUs: this.#ports.clock.nowUs(),
      admittedUs: 0,
    };
    this.#places.set(attempt, place);
    if (queue.waiting.size === 0) queue.movedUs = place.enteredUs;
    queue.waiting.add(place);
    this.#admit(queue);
  }

  /**
   * Called when the attempt's only call has returned but the next attempt cannot read its writes until they
   * commit. The attempt keeps its place if it wrote a contended key. Otherwise the next put would become a
   * sibling of its put. Concurrent merges do join, but each uncommitted merge takes a writer slot, which
   * stays in the key's clock.
   */
  awaitCommit(session: Session): void {
    const place = this.#placeOf(session);
    if (place?.status !== 'running') return;
    const kinds = [...place.keys].flatMap((key) => session.writes.get(key)?.kind ?? []);
    if (kinds.length > 0) {
      place.status = kinds.includes('register') ? 'committing' : 'merging';
      this.#admit(place.queue);
    } else this.leave(session);
  }

  /** Frees the attempt's place once it has finished writing at this cache. */
  leave(attempt: Pick<Session, 'invocation' | 'attempt'>): void {
    const place = this.#placeOf(attempt);
    if (place === undefined) return;
    this.#places.delete(place.attempt);
    place.queue.waiting.delete(place);
    place.queue.admitted.delete(place);
    this.#admit(place.queue);
  }

  close(): void {
    for (const { cancel } of this.#queues.values()) cancel?.();
  }

  #placeOf(attempt: Pick<Session, 'invocation' | 'attempt'>): Place | undefined {
    return this.#places.size === 0 ? undefined : this.#places.get(attemptIdOf(attempt));
  }

  /** The first key that other calls of the function are writing and that the session has not seen yet. */
  #contendedKey(access: Access): Key | undefined {
    if (this.#queues.size === 0 && this.#attempts.writers.isEmpty) return undefined;
    const { session, node } = access;
    const isRead = access.type === 'cache.get';
    const afterUs = this.#ports.clock.nowUs() - WRITERS_WAIT_MS * 1_000;
    return keysOf(access).find((key) => {
      // Attempts that read a key early are already ordered by the key's lock.
      if (session.writes.has(key) || access.early?.has(key) === true) return false;
      if (isRead ? session.reads.has(key) : hasSeen(session, key)) return false;
      const queue = this.#queues.get(key);
      if (queue !== undefined) return queue.node === node;
      return this.#attempts.writers.pendingCount(key, node, afterUs) > 0 && !this.#isBypassed(key);
    });
  }

  #isBypassed(key: Key): boolean {
    const untilUs = this.#bypassUntilUs.get(key);
    return untilUs !== undefined && this.#ports.clock.nowUs() < untilUs;
  }

  #queueOf(key: Key, node: NodeId): KeyQueue {
    const known = this.#queues.get(key);
    if (known !== undefined) return known;
    const queue: KeyQueue = {
      key,
      node,
      waiting: new Set(),
      admitted: new Set(),
      cancel: undefined,
      movedUs: 0,
      sharedUntilUs: 0,
    };
    this.#queues.set(key, queue);
    return queue;
  }

  #admit(queue: KeyQueue): void {
    const { clock } = this.#ports;
    for (const next of queue.waiting) {
      if (this.#fullWaitMs(queue) !== undefined || this.#aloneUs(queue) > 0) break;
      if (this.#behindMergesUs(queue) > 0) break;
      queue.waiting.delete(next);
      queue.admitted.add(next);
      next.status = 'running';
      next.admittedUs = clock.nowUs();
      queue.movedUs = next.admittedUs;
      proceedAll(next);
    }
    // Cancel the timer only now: a call that ended inside `proceed` re-entered this method and may have set
    // one.
    queue.cancel?.();
    queue.cancel = undefined;
    if (queue.waiting.size > 0) queue.cancel = this.#wakeLater(queue);
    else if (queue.admitted.size === 0 && this.#queues.get(queue.key) === queue)
      this.#queues.delete(queue.key);
  }

  /** Sets the timer that ends the wait at the head of the queue if no attempt leaves. */
  #wakeLater(queue: KeyQueue): Cancel {
    const { clock, timers } = this.#ports;
    const fullWaitMs = this.#fullWaitMs(queue);
    if (fullWaitMs !== undefined) {
      const waitedMs = (clock.nowUs() - queue.movedUs) / 1_000;
      return timers.after(Math.max(0, fullWaitMs - waitedMs), () => this.#bypass(queue));
    }
    const aloneUs = this.#aloneUs(queue);
    if (aloneUs === 0)
      return timers.after(Math.ceil(this.#behindMergesUs(queue) / 1_000), () => this.#admit(queue));
    return timers.after(aloneUs / 1_000, () => {
      queue.sharedUntilUs = clock.nowUs() + SHARED_MS * 1_000;
      this.#admit(queue);
    });
  }

  /** How much longer an admitted call keeps exclusive access to the key. */
  #aloneUs({ admitted, sharedUntilUs }: KeyQueue): number {
    const nowUs = this.#ports.clock.nowUs();
    if (nowUs < sharedUntilUs) return 0;
    let aloneUs = 0;
    for (const { admittedUs, isOnlyCall, status } of admitted) {
      const untilUs = admittedUs + WRITER_ALONE_MS * 1_000;
      if (isOnlyCall && status === 'running') aloneUs = Math.max(aloneUs, untilUs - nowUs);
    }
    return aloneUs;
  }

  /** How long a full queue waits before it is bypassed; `undefined` if it has room. */
  #fullWaitMs({ admitted }: KeyQueue): number | undefined {
    const counts = { waiting: 0, running: 0, committing: 0, merging: 0 };
    for (const { status } of admitted) counts[status] += 1;
    if (counts.committing >= PUTS_COMMITTING_MAX) return COMMITS_WAIT_MS;
    return admitted.size - counts.merging >= this.#togetherMax ? WRITERS_WAIT_MS : undefined;
  }

  /**
   * How much longer the first waiting attempt waits for uncommitted merges to free their places. The wait is
   * measured from the attempt's own arrival, so slow commits add latency to each call but never limit
   * throughput.
   */
  #behindMergesUs({ admitted, waiting }: KeyQueue): number {
    const [first] = waiting;
    if (first === undefined || admitted.size < this.#togetherMax) return 0;
    return Math.max(0, first.enteredUs + MERGES_WAIT_MS * 1_000 - this.#ports.clock.nowUs());
  }

  /** Lets all waiting accesses through and suspends the queue. Called when no writer has finished in time. */
  #bypass({ key, waiting, admitted }: KeyQueue): void {
    this.#queues.delete(key);
    const nowUs = this.#ports.clock.nowUs();
    for (const [other, untilUs] of this.#bypassUntilUs) {
      if (untilUs <= nowUs) this.#bypassUntilUs.delete(other);
    }
    this.#bypassUntilUs.set(key, nowUs + BYPASS_MS * 1_000);
    const places = [...admitted, ...waiting];
    waiting.clear();
    admitted.clear();
    for (const { attempt } of places) this.#places.delete(attempt);
    for (const place of places) proceedAll(place);
  }
}
