/**
 * Queues the calls of one function at a key that they all write, at the causal levels.
 *
 * Concurrent writes become siblings, and every later clock must name all their writers. So a call waits
 * briefly for the one before it, and then reads its write. Calls of other functions never wait, and
 * long-running writers stop holding up the queue after a time-out.
 */
import {
  hasSeen,
  type InvocationId,
  isCausal,
  type Key,
  type NodeId,
  type Session,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import { PUTS_COMMITTING_MAX, WRITER_ALONE_MS, WRITERS_WAIT_MS } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import type { Attempts } from './attempts.ts';

type Access = MessageOf<'cache.get' | 'cache.write'>;

interface QueuedAccess {
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly isOnlyCall: boolean;
  readonly proceed: () => void;
}

interface Admission {
  readonly sinceUs: number;
  /** An invocation's only call runs `alone` for a moment. Once it has returned, it is `committing`. */
  status: 'alone' | 'running' | 'committing';
}

interface KeyQueue {
  readonly node: NodeId;
  readonly waiting: QueuedAccess[];
  /** The invocations that were let through and have not left. */
  readonly admitted: Map<InvocationId, Admission>;
  cancel: Cancel | undefined;
  /** Until this time no call gets exclusive access. */
  sharedUntilUs: number;
}

/** How long a key's queue is bypassed after it was full and no writer ended in time. */
const BYPASS_MS = 1_000;
/** How long exclusive access is suspended after a call did not return in time. */
const SHARED_MS = 100;
/** How long a full queue waits for a slow commit. Letting everybody through would slow commits further. */
const COMMITS_WAIT_MS = 2_000;

export class KeyQueues {
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #attempts: Attempts;
  readonly #togetherMax: number;
  readonly #queues = new Map<Key, KeyQueue>();
  /** By key, until when its queue is bypassed. */
  readonly #bypassUntilUs = new Map<Key, number>();

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, attempts: Attempts, togetherMax: number) {
    this.#ports = ports;
    this.#attempts = attempts;
    this.#togetherMax = togetherMax;
  }

  enter(access: Access, proceed: () => void): void {
    const { session, node, isOnlyCall = false } = access;
    const key = isCausal(session.level) ? this.#contendedKey(access) : undefined;
    if (key === undefined) {
      proceed();
      return;
    }
    const queue = this.#queueOf(key, node);
    const { invocation, attempt } = session;
    // Calls that held a place at one key and waited at another could wait for each other.
    if (this.#queues.values().some(({ admitted }) => admitted.has(invocation))) {
      if (!queue.admitted.has(invocation))
        queue.admitted.set(invocation, { sinceUs: this.#ports.clock.nowUs(), status: 'running' });
      proceed();
      return;
    }
    queue.waiting.push({ invocation, attempt, isOnlyCall, proceed });
    this.#admit(key, queue);
  }

  /**
   * The invocation's call has returned, but the next one cannot read its writes before their commit. It
   * keeps its place where it has put: the next put would become a sibling, whereas merges join.
   */
  awaitCommit({ invocation, writes }: Session): void {
    for (const [key, queue] of this.#queues) {
      const admission = queue.admitted.get(invocation);
      if (admission === undefined) continue;
      if (writes.get(key)?.kind === 'register') admission.status = 'committing';
      else queue.admitted.delete(invocation);
      this.#admit(key, queue);
    }
  }

  /** Frees the invocation's place in all queues: it writes nothing more here. */
  leave(invocation: InvocationId): void {
    for (const [key, queue] of this.#queues) {
      if (queue.admitted.delete(invocation)) this.#admit(key, queue);
    }
  }

  close(): void {
    for (const { cancel } of this.#queues.values()) cancel?.();
  }

  /** The first key that other calls of the function are writing and that the session has not seen yet. */
  #contendedKey(access: Access): Key | undefined {
    const { session, node } = access;
    const isRead = access.type === 'cache.get';
    const keys = isRead ? access.keys : [access.key];
    return keys.find((key) => {
      if (session.writes.has(key)) return false;
      if (isRead ? session.reads.has(key) : hasSeen(session, key)) return false;
      const queue = this.#queues.get(key);
      if (queue !== undefined) return queue.node === node;
      const afterUs = this.#ports.clock.nowUs() - WRITERS_WAIT_MS * 1_000;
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
      node,
      waiting: [],
      admitted: new Map(),
      cancel: undefined,
      sharedUntilUs: 0,
    };
    this.#queues.set(key, queue);
    return queue;
  }

  #admit(key: Key, queue: KeyQueue): void {
    let waitUs = this.#waitUs(queue);
    while (waitUs === 0) {
      const next = queue.waiting.shift();
      if (next === undefined) break;
      const { invocation, attempt, isOnlyCall, proceed } = next;
      // An attempt that has ended while it waited would never leave.
      if (this.#attempts.hasEnded(invocation, attempt)) continue;
      const status = isOnlyCall ? 'alone' : 'running';
      queue.admitted.set(invocation, { sinceUs: this.#ports.clock.nowUs(), status });
      proceed();
      waitUs = this.#waitUs(queue);
    }
    // Cancel only now: a call that ended inside `proceed` has re-entered, and may have set a timer.
    queue.cancel?.();
    queue.cancel = undefined;
    if (queue.waiting.length === 0) {
      if (queue.admitted.size === 0 && this.#queues.get(key) === queue) this.#queues.delete(key);
      return;
    }
    const isFull = this.#fullWaitMs(queue) !== undefined;
    queue.cancel = this.#ports.timers.after(waitUs / 1_000, () => {
      if (isFull) this.#bypass(key, queue);
      else {
        queue.sharedUntilUs = this.#ports.clock.nowUs() + SHARED_MS * 1_000;
        this.#admit(key, queue);
      }
    });
  }

  /** How long the next access must wait unless an invocation leaves; 0 if it may proceed. */
  #waitUs(queue: KeyQueue): number {
    const { admitted, sharedUntilUs } = queue;
    const nowUs = this.#ports.clock.nowUs();
    const fullWaitMs = this.#fullWaitMs(queue);
    if (fullWaitMs !== undefined) return fullWaitMs * 1_000;
    if (nowUs < sharedUntilUs) return 0;
    let waitUs = 0;
    for (const { sinceUs, status } of admitted.values()) {
      const aloneUntilUs = sinceUs + WRITER_ALONE_MS * 1_000;
      if (status === 'alone') waitUs = Math.max(waitUs, aloneUntilUs - nowUs);
    }
    return waitUs;
  }

  /** How long a full queue waits before it is bypassed; `undefined` if it has room. */
  #fullWaitMs({ admitted }: KeyQueue): number | undefined {
    let committing = 0;
    for (const { status } of admitted.values()) if (status === 'committing') committing += 1;
    if (committing >= PUTS_COMMITTING_MAX) return COMMITS_WAIT_MS;
    return admitted.size >= this.#togetherMax ? WRITERS_WAIT_MS : undefined;
  }

  /** No writer has ended in time: lets all waiting accesses through and suspends the queue. */
  #bypass(key: Key, { waiting }: KeyQueue): void {
    this.#queues.delete(key);
    const nowUs = this.#ports.clock.nowUs();
    for (const [other, untilUs] of this.#bypassUntilUs) {
      if (untilUs <= nowUs) this.#bypassUntilUs.delete(other);
    }
    this.#bypassUntilUs.set(key, nowUs + BYPASS_MS * 1_000);
    for (const { proceed } of waiting) proceed();
  }
}
