/**
 * Holds an attempt's unsafe requests back until the run has locked and validated what they rest on
 * (docs/protocol.md#requests-of-functions). No call waits in a lock's queue, since it would keep its instance
 * from the holder: the attempt ends instead, with the request unsent.
 */
import {
  covers,
  type Dag,
  type Dependencies,
  type Key,
  type NodeId,
  topNodeOf,
  type VectorClock,
} from '@stormglass/core';
import { LOCK_STALL_MS } from '../../limits.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { type Conflict, isConflict } from '../../protocol/values/conflict.ts';
import type { Commits } from '../commit/commits.ts';
import type { RunLocks } from '../commit/run-locks.ts';
import { isSequential } from '../state/contention.ts';
import type { Invocation } from '../state/invocation.ts';

type Outbound = MessageOf<'scheduler.outbound'>;
type Basis = NonNullable<Outbound['basis']>;

export interface RequestGateOptions {
  readonly timers: Timers;
  readonly locks: RunLocks;
  readonly commits: Commits;
  /** Two calls of the attempt have put this validated key side by side. */
  readonly onSideBySide: (invocation: Invocation, key: Key) => void;
  /**
   * The attempt cannot commit with the versions `seen`. Without a conflict, storage has not answered in time.
   */
  readonly onLost: (invocation: Invocation, seen: Dependencies, conflict?: Conflict) => void;
}

interface Held {
  readonly message?: Outbound;
  readonly run: () => void;
}

/** One for each attempt that makes an unsafe request with a basis. */
export class RequestGate {
  readonly #options: RequestGateOptions;
  readonly #invocation: Invocation;
  /** All versions that the requests so far rest on. */
  readonly #seen = new Map<Key, VectorClock>();
  /** Those that storage has not been asked about. */
  #unsettled = new Map<Key, VectorClock>();
  /** By key, the latest write that a request has followed, and the path of its call. */
  readonly #written = new Map<Key, { readonly version: VectorClock; readonly path: string }>();
  #held: Held[] = [];
  /** Set while storage is asked. */
  #cancelTimeout: Cancel | undefined;
  #isClosed = false;

  constructor(options: RequestGateOptions, invocation: Invocation) {
    this.#options = options;
    this.#invocation = invocation;
  }

  /** Whether it waits for storage, which ends within `LOCK_STALL_MS`. */
  get isAsking(): boolean {
    return this.#cancelTimeout !== undefined;
  }

  /**
   * Calls `send` when the request may leave, and behind all earlier ones. Never, if the attempt ends first.
   */
  pass(message: Outbound, send: () => void): void {
    const { basis, node } = message;
    const sideBySide = basis && this.#sideBySideKeyOf(basis, node);
    if (sideBySide !== undefined) {
      this.#options.onSideBySide(this.#invocation, sideBySide);
      return;
    }
    for (const [key, version] of basis?.validated ?? []) {
      // Of two versions that calls have seen, at least the older one is stale.
      const before = this.#seen.get(key);
      if (before !== undefined && covers(version, before) && covers(before, version)) continue;
      const staler = before !== undefined && covers(version, before) ? before : version;
      this.#seen.set(key, staler);
      this.#unsettled.set(key, staler);
    }
    this.#held.push({ message, run: send });
    if (!this.isAsking) this.#settle();
  }

  /** Drops the held request that this message aborts, and returns whether there was one. */
  abort({ from, request }: Outbound): boolean {
    const { length } = this.#held;
    this.#held = this.#held.filter(
      ({ message }) => message?.from !== from || message.request !== request,
    );
    return this.#held.length < length;
  }

  /**
   * Returns whether requests are held. If so, `then` runs once they are sent, as those that nobody awaits
   * must be.
   */
  defers(then: () => void): boolean {
    if (this.isAsking) this.#held.push({ run: then });
    return this.isAsking;
  }

  /** Call when the attempt has ended. */
  close(): void {
    this.#isClosed = true;
    if (this.#cancelTimeout === undefined) return;
    this.#cancelTimeout();
    this.#cancelTimeout = undefined;
    this.#options.locks.stopAsking(this.#invocation.id);
  }

  /** Call when the run has given up its locks. Its next request takes them again. */
  onUnlocked(): void {
    this.#unsettled = new Map(this.#seen);
    if (this.isAsking) this.#options.onLost(this.#invocation, this.#seen);
  }

  #sideBySideKeyOf({ written, putSideBySide }: Basis, path: string): Key | undefined {
    const { contention, plan } = this.#invocation;
    if (putSideBySide !== undefined || isSequential(contention)) return putSideBySide;
    for (const [key, version] of written) {
      const other = this.#written.get(key);
      if (other !== undefined && covers(other.version, version)) continue;
      // A call that follows a failed one does not cover its write either, which was dropped.
      if (
        other !== undefined &&
        !covers(version, other.version) &&
        mayOverlap(plan.dag, path, other.path)
      )
        return key;
      this.#written.set(key, { version, path });
    }
    return undefined;
  }

  #settle(): void {
    const { timers, locks, commits, onLost } = this.#options;
    const invocation = this.#invocation;
    const asked = this.#unsettled;
    if (asked.size === 0) {
      for (const { run } of this.#held.splice(0)) if (!this.#isClosed) run();
      return;
    }
    this.#unsettled = new Map();
    const cancelTimeout = timers.after(LOCK_STALL_MS, () => onLost(invocation, this.#seen));
    this.#cancelTimeout = cancelTimeout;
    const onValidated = (conflict?: Conflict): void => {
      if (this.#isClosed) return;
      if (conflict !== undefined) {
        onLost(invocation, this.#seen, conflict);
        return;
      }
      cancelTimeout();
      this.#cancelTimeout = undefined;
      this.#settle();
    };
    locks.takeIfFree(invocation, new Set(asked.keys()), (conflict) => {
      if (conflict !== undefined) onValidated(conflict);
      // Any other failure is left to the commit, which meets it too.
      else
        commits.validate(asked, (failure) =>
          onValidated(failure && isConflict(failure) ? failure : undefined),
        );
    });
  }
}

function isBefore({ edges }: Dag, first: NodeId, second: NodeId): boolean {
  const reached = new Set([first]);
  for (const node of reached) for (const { from, to } of edges) if (from === node) reached.add(to);
  return reached.has(second);
}

/** Whether the calls at two paths can run side by side. */
function mayOverlap(dag: Dag, a: string, b: string): boolean {
  const [one, other] = [topNodeOf(a), topNodeOf(b)];
  if (one !== other) return !isBefore(dag, one, other) && !isBefore(dag, other, one);
  return a !== b && dag.nodes.some(({ id, repeat }) => id === one && repeat === undefined);
}
