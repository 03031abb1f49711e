/**
 * Holds back what is about to leave an attempt until the run has locked and validated what that depends on
 * (docs/internals/runs.md#what-leaves-a-run). While the run can restart, no call waits in a lock's queue,
 * since it would keep its instance from the holder: the attempt ends instead. A run that cannot restart
 * waits.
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
import { mayRestart, overtakenWriters } from '../state/external-effects.ts';
import type { Invocation } from '../state/invocation.ts';

type Outbound = MessageOf<'scheduler.outbound'>;
type Basis = NonNullable<Outbound['basis']>;

/** An attempt has not passed the gate. */
export interface Loss {
  readonly before: 'a request' | 'a chunk';
  /** The keys that the next attempt has to lock. */
  readonly keys: readonly Key[];
  /** Absent if storage has not answered in time. */
  readonly conflict?: Conflict | undefined;
}

export interface AttemptGateOptions {
  readonly timers: Timers;
  readonly locks: RunLocks;
  readonly commits: Commits;
  /** Two calls of the attempt have put this validated key side by side. */
  readonly onSideBySide: (invocation: Invocation, key: Key) => void;
  readonly onLost: (invocation: Invocation, loss: Loss) => void;
  /** The run waits for this key's lock, and has to end a deadlock. */
  readonly onDeadlock: (invocation: Invocation, key: Key) => void;
}

interface Held {
  readonly message?: Outbound;
  readonly run: () => void;
}

/** One for each attempt that needs locks or a validation before its end. */
export class AttemptGate {
  readonly #options: AttemptGateOptions;
  readonly #invocation: Invocation;
  /** All versions that the external effects so far rest on. */
  readonly #seen = new Map<Key, VectorClock>();
  /** The keys that have been validated without a lock, and those that the run has written. */
  #unlocked = new Set<Key>();
  readonly #writtenKeys = new Set<Key>();
  /** The locks and versions that storage has yet to be asked for. */
  #toLock = new Set<Key>();
  #toValidate = new Map<Key, VectorClock>();
  /** The versions with which its waits for locks were answered. */
  readonly #granted = new Map<Key, VectorClock>();
  /** By key, the latest write that a request has followed, and the path of its call. */
  readonly #written = new Map<Key, { readonly version: VectorClock; readonly path: string }>();
  #held: Held[] = [];
  #before: Loss['before'] = 'a chunk';
  #isAsking = false;
  #cancelTimeout: Cancel | undefined;
  #isClosed = false;

  constructor(options: AttemptGateOptions, invocation: Invocation) {
    this.#options = options;
    this.#invocation = invocation;
  }

  /** Whether it waits for storage. That ends within `LOCK_STALL_MS` if the run can restart. */
  get isAsking(): boolean {
    return this.#isAsking;
  }

  /**
   * Calls `send` when the unsafe request or the chunk may leave, and behind all earlier ones. Never, if the
   * attempt ends first. A request locks all validated keys, and a chunk only the written ones.
   */
  pass(message: Outbound, send: () => void): void {
    const { basis, node, ask } = message;
    const isRequest = ask.type === 'fetch';
    const sideBySide =
      basis && (isRequest ? this.#sideBySideKeyOf(basis, node) : basis.putSideBySide);
    if (sideBySide !== undefined) {
      this.#options.onSideBySide(this.#invocation, sideBySide);
      return;
    }
    if (isRequest) this.#before = 'a request';
    for (const key of basis?.written.keys() ?? []) this.#writtenKeys.add(key);
    for (const [key, version] of basis?.validated ?? []) this.#note(key, version);
    for (const key of isRequest || basis !== undefined ? this.#unlocked : []) {
      const version = this.#seen.get(key);
      if (version === undefined || !(isRequest || this.#writtenKeys.has(key))) continue;
      this.#unlocked.delete(key);
      this.#toLock.add(key);
      this.#toValidate.set(key, version);
    }
    this.#hold({ message, run: send });
  }

  /** Calls `then` when the run has the locks, with the versions of those for which it has had to ask. */
  lock(keys: Iterable<Key>, then: (versions: Dependencies) => void): void {
    for (const key of keys) this.#toLock.add(key);
    this.#hold({ run: () => then(this.#granted) });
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
   * Returns whether something is held. If so, `then` runs once that has left, as a request that nobody awaits
   * must.
   */
  defers(then: () => void): boolean {
    if (this.#isAsking) this.#held.push({ run: then });
    return this.#isAsking;
  }

  /** Call when the attempt has ended, or has committed. */
  close(): void {
    this.#isClosed = true;
    this.#cancelTimeout?.();
    if (this.#isAsking) this.#options.locks.stopAsking(this.#invocation.id);
    this.#isAsking = false;
  }

  /** Call when the run has given up its locks. Its next external effect takes them again. */
  onUnlocked(): void {
    this.#unlocked = new Set(this.#seen.keys());
    if (this.#isAsking) this.#lose();
  }

  /** If calls have seen two versions, at least the older one is stale. */
  #note(key: Key, version: VectorClock): void {
    const before = this.#seen.get(key);
    if (before !== undefined && covers(version, before) && covers(before, version)) return;
    const staler = before !== undefined && covers(version, before) ? before : version;
    this.#seen.set(key, staler);
    this.#toValidate.set(key, staler);
    this.#unlocked.add(key);
  }

  #hold(held: Held): void {
    this.#held.push(held);
    if (!this.#isAsking) this.#settle();
  }

  #lose(conflict?: Conflict): void {
    const before = this.#before;
    const all = [...this.#seen.keys()];
    const keys = all.filter((key) => before === 'a request' || this.#writtenKeys.has(key));
    this.#options.onLost(this.#invocation, {
      before,
      keys: (conflict ?? keys[0]) === undefined ? all : [...keys, ...(conflict?.rangeLocks ?? [])],
      conflict,
    });
  }

  #sideBySideKeyOf({ written, writtenBy, putSideBySide }: Basis, path: string): Key | undefined {
    const { attempt, contention, externalEffects, plan } = this.#invocation;
    if (putSideBySide !== undefined || isSequential(contention)) return putSideBySide;
    // A request of an earlier attempt has left for good, so the value that it depends on is taken.
    for (const [key, writer] of mayRestart(externalEffects) ? (writtenBy ?? []) : []) {
      const overtaken = overtakenWriters(externalEffects, key, writer, attempt.number);
      if (overtaken.some((other) => mayOverlap(plan.dag, writer, other))) return key;
    }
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
    const { timers, locks, commits, onDeadlock } = this.#options;
    const invocation = this.#invocation;
    const keys = new Set(this.#toLock.values().filter((key) => !locks.holds(invocation.id, key)));
    const versions = this.#toValidate;
    this.#toLock = new Set();
    if (keys.size + versions.size === 0) {
      for (const { run } of this.#held.splice(0)) if (!this.#isClosed) run();
      return;
    }
    this.#toValidate = new Map();
    this.#isAsking = true;
    const onValidated = (conflict?: Conflict): void => {
      if (this.#isClosed) return;
      if (conflict !== undefined) {
        this.#lose(conflict);
        return;
      }
      this.#cancelTimeout?.();
      this.#isAsking = false;
      this.#settle();
    };
    const onLocked = (conflict?: Conflict): void => {
      if (conflict !== undefined || versions.size === 0) onValidated(conflict);
      // Any other failure is left to the commit, which meets it too.
      else
        commits.validate(versions, (failure) =>
          onValidated(failure && isConflict(failure) ? failure : undefined),
        );
    };
    const onGranted = (granted: Dependencies): void => {
      for (const [key, version] of granted) this.#granted.set(key, version);
      onLocked();
    };
    const isRestartable = mayRestart(invocation.externalEffects);
    if (isRestartable) this.#cancelTimeout = timers.after(LOCK_STALL_MS, () => this.#lose());
    if (keys.size === 0) onLocked();
    else if (isRestartable) locks.takeIfFree(invocation, keys, onLocked);
    else locks.add(invocation, keys, onGranted, (key) => onDeadlock(invocation, key));
  }
}

/** The nodes whose calls may have led up to the call at `path`. The items of a list lead to no other item. */
export function nodesBefore(dag: Dag, path: string): NodeId[] {
  const own = topNodeOf(path);
  const reached = new Set([own]);
  for (const node of reached)
    for (const { from, to } of dag.edges) if (to === node) reached.add(from);
  if (dag.nodes.some(({ id, each }) => id === own && each !== undefined)) reached.delete(own);
  return [...reached];
}

/** Whether the calls at two paths can run side by side. */
function mayOverlap(dag: Dag, a: string, b: string): boolean {
  const [topA, topB] = [topNodeOf(a), topNodeOf(b)];
  if (topA !== topB)
    return !nodesBefore(dag, topA).includes(topB) && !nodesBefore(dag, topB).includes(topA);
  return a !== b && dag.nodes.some(({ id, repeat }) => id === topA && repeat === undefined);
}
