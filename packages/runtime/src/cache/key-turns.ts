/**
 * Turns at a key that many callers of one function write at a causal level. Calls that do not know of each
 * other write beside each other: the key keeps a value of each, and every later version has to name them
 * all. So while one is between its first access and its end, the next one waits a moment, and then reads
 * what that has written.
 *
 * Nobody waits who calls another function, and nobody for calls that go on for long.
 */
import { hasSeen, type InvocationId, isCausal, type Key, type NodeId } from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import { WRITER_ALONE_MS, WRITERS_WAIT_MS } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import type { KeyWriters } from './key-writers.ts';

type Access = MessageOf<'cache.get' | 'cache.write'>;

interface Waiting {
  readonly invocation: InvocationId;
  readonly isOnlyCall: boolean;
  readonly go: () => void;
}

interface Line {
  readonly node: NodeId;
  readonly waiting: Waiting[];
  /** Whose turn it is, and since when. */
  readonly served: Map<InvocationId, { readonly sinceUs: number; readonly isOnlyCall: boolean }>;
  cancel: Cancel | undefined;
  /** Until then nobody has the key to itself. */
  sharedUntilUs: number;
}

/** How long nobody waits at a key whose writers went on for long. */
const OPEN_MS = 1_000;
/** How long nobody has a key to itself of which a call did not return in time. */
const SHARED_MS = 100;

export class KeyTurns {
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #writers: KeyWriters;
  readonly #togetherMax: number;
  readonly #lines = new Map<Key, Line>();
  /** Key → when its callers may have to wait again. */
  readonly #openUntilUs = new Map<Key, number>();

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, writers: KeyWriters, togetherMax: number) {
    this.#ports = ports;
    this.#writers = writers;
    this.#togetherMax = togetherMax;
  }

  take(access: Access, go: () => void): void {
    const { session, node, isOnlyCall = false } = access;
    const key = isCausal(session.level) ? this.#sharedKey(access) : undefined;
    if (key === undefined) {
      go();
      return;
    }
    const line = this.#lineOf(key, node);
    line.waiting.push({ invocation: session.invocation, isOnlyCall, go });
    this.#serve(key, line);
  }

  /** The invocation writes nothing more here. */
  leave(invocation: InvocationId): void {
    for (const [key, line] of this.#lines) {
      if (line.served.delete(invocation)) this.#serve(key, line);
    }
  }

  close(): void {
    for (const { cancel } of this.#lines.values()) cancel?.();
  }

  /** The first key that other calls of the function write, and that the session can still learn of. */
  #sharedKey(access: Access): Key | undefined {
    const { session, node } = access;
    const isRead = access.type === 'cache.get';
    const keys = isRead ? access.keys : [access.key];
    return keys.find((key) => {
      if (session.writes.has(key)) return false;
      if (isRead ? session.reads.has(key) : hasSeen(session, key)) return false;
      const line = this.#lines.get(key);
      if (line !== undefined) return line.node === node;
      const afterUs = this.#ports.clock.nowUs() - WRITERS_WAIT_MS * 1_000;
      return this.#writers.underWay(key, node, afterUs) > 0 && !this.#isOpen(key);
    });
  }

  #isOpen(key: Key): boolean {
    const untilUs = this.#openUntilUs.get(key);
    return untilUs !== undefined && this.#ports.clock.nowUs() < untilUs;
  }

  #lineOf(key: Key, node: NodeId): Line {
    const known = this.#lines.get(key);
    if (known !== undefined) return known;
    const line: Line = {
      node,
      waiting: [],
      served: new Map(),
      cancel: undefined,
      sharedUntilUs: 0,
    };
    this.#lines.set(key, line);
    return line;
  }

  #serve(key: Key, line: Line): void {
    let waitUs = this.#waitUs(line);
    while (waitUs === 0) {
      const next = line.waiting.shift();
      if (next === undefined) break;
      const { invocation, isOnlyCall, go } = next;
      line.served.set(invocation, { sinceUs: this.#ports.clock.nowUs(), isOnlyCall });
      go();
      waitUs = this.#waitUs(line);
    }
    // Only now: a call that ended inside `go` has been here meanwhile, and may have set a timer.
    line.cancel?.();
    line.cancel = undefined;
    if (line.waiting.length === 0) {
      if (line.served.size === 0 && this.#lines.get(key) === line) this.#lines.delete(key);
      return;
    }
    const isFull = line.served.size >= this.#togetherMax;
    line.cancel = this.#ports.timers.after(waitUs / 1_000, () => {
      if (isFull) this.#letAllGo(key, line);
      else {
        line.sharedUntilUs = this.#ports.clock.nowUs() + SHARED_MS * 1_000;
        this.#serve(key, line);
      }
    });
  }

  /** For how long the next one waits, if nobody leaves. */
  #waitUs({ served, sharedUntilUs }: Line): number {
    const nowUs = this.#ports.clock.nowUs();
    if (served.size >= this.#togetherMax) return WRITERS_WAIT_MS * 1_000;
    if (nowUs < sharedUntilUs) return 0;
    let waitUs = 0;
    for (const { sinceUs, isOnlyCall } of served.values()) {
      const aloneUntilUs = sinceUs + WRITER_ALONE_MS * 1_000;
      if (isOnlyCall) waitUs = Math.max(waitUs, aloneUntilUs - nowUs);
    }
    return waitUs;
  }

  /** None of those that write has ended for a while. */
  #letAllGo(key: Key, { waiting }: Line): void {
    this.#lines.delete(key);
    const nowUs = this.#ports.clock.nowUs();
    for (const [other, untilUs] of this.#openUntilUs) {
      if (untilUs <= nowUs) this.#openUntilUs.delete(other);
    }
    this.#openUntilUs.set(key, nowUs + OPEN_MS * 1_000);
    for (const { go } of waiting) go();
  }
}
