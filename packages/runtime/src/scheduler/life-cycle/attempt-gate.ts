/**
 * Holds back an attempt's external effects until the run has locked and validated the keys that they depend
 * on (docs/internals/runs.md#what-leaves-a-run).
 *
 * While the run can still restart, its calls never queue for a lock, because a waiting call would occupy an
 * instance that the lock's holder may need. The attempt ends instead. A run that cannot restart does wait.
 */
import {
  covers,
  type Dag,
  type Dependencies,
  type Key,
  levelTraits,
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
import { mayRestart, overtakenWriters, waitsForLocks } from '../state/external-effects.ts';
import type { Invocation } from '../state/invocation.ts';
import type { SharedKeys } from '../commit/shared-keys.ts';

type Outbound = MessageOf<'scheduler.outbound'>;
/** An unsafe request or a chunk, or the first message of a call. */
type Passing = Outbound | MessageOf<'scheduler.effect'>;
type Basis = NonNullable<Outbound['basis']>;

/** Describes why an attempt did not pass the gate. */
export interface Loss {
  readonly before: 'a request' | 'a chunk' | 'a message';
  /** The keys that the next attempt has to lock. */
  readonly keys: readonly Key[];
  /** Absent if storage did not reply in time. */
  readonly conflict?: Conflict | undefined;
}

export interface AttemptGateOptions {
  readonly timers: Timers;
  readonly locks: RunLocks;
  readonly shared: SharedKeys;
  readonly commits: Commits;
  /** Called when two parallel calls of the attempt have both put this validated key. */
  readonly onSideBySide: (invocation: Invocation, key: Key) => void;
  readonly onLost: (invocation: Invocation, loss: Loss) => void;
  /** Called when the run, which is waiting for this key's lock, is chosen to break a deadlock. */
  readonly onDeadlock: (invocation: Invocation, key: Key) => void;
}

interface Held {
  readonly message?: Passing;
  readonly run: () => void;
}

/**
 * The gate of a single attempt. It is created only if the attempt needs locks or validation before it ends.
 */
export class AttemptGate {
  readonly #options: AttemptGateOptions;
  readonly #invocation: Invocation;
  /** All versions that the attempt's external effects so far depend on. */
  readonly #seen = new Map<Key, VectorClock>();
  /** The keys that have been validated without a lock, and those that the run has written. */
  #unlocked = new Set<Key>();
  readonly #writtenKeys = new Set<Key>();
  /** The keys to lock and the versions to validate in the next request to storage. */
  #toLock = new Set<Key>();
  #toValidate = new Map<Key, VectorClock>();
  /** The keys of the latest request for locks. A call that waits for a lock has not read its key yet. */
  #asked: ReadonlySet<Key> = new Set();
  /** The versions that storage returned when it granted locks that the run had waited for. */
  readonly #granted = new Map<Key, VectorClock>();
  /**
   * For each key, the latest write that preceded a request, and the path of the call that made the request.
   */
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

  /**
   * Whether the gate is waiting for storage. If the run can restart, the wait ends within `LOCK_STALL_MS`.
   */
  get isAsking(): boolean {
    return this.#isAsking;
  }

  /**
   * Calls `send` when the unsafe request, chunk or message may leave, in order behind all earlier output.
   * `send` is never called if the attempt ends first. All validated keys are locked, except that below
   * `serializable` a chunk locks only the written keys.
   */
  pass(message: Passing, send: () => void): void {
    const { basis, node } = message;
    const isRequest = 'ask' in message && message.ask.type === 'fetch';
    this.#options.shared.add(this.#invocation, basis?.shared);
    const sideBySide =
      basis && (isRequest ? this.#sideBySideKeyOf(basis, node) : basis.putSideBySide);
    if (sideBySide !== undefined) {
      this.#options.onSideBySide(this.#invocation, sideBySide);
      return;
    }
    if (isRequest) this.#before = 'a request';
    else if (!('ask' in message)) this.#before = 'a message';
    const locksAll = isRequest || levelTraits[this.#invocation.level].validatesAll;
    for (const key of basis?.written.keys() ?? []) this.#writtenKeys.add(key);
    for (const [key, version] of basis?.validated ?? []) this.#note(key, version);
    for (const key of isRequest || basis !== undefined ? this.#unlocked : []) {
      const version = this.#seen.get(key);
      if (version === undefined || !(locksAll || this.#writtenKeys.has(key))) continue;
      this.#unlocked.delete(key);
      this.#toLock.add(key);
      this.#toValidate.set(key, version);
    }
    this.#hold({ message, run: send });
  }

  /**
   * Calls `then` once the run holds the locks. `then` receives the versions of the keys whose locks had to be
   * requested.
   */
  lock(keys: Iterable<Key>, then: (versions: Dependencies) => void): void {
    for (const key of keys) this.#toLock.add(key);
    this.#hold({ run: () => then(this.#granted) });
  }

  /** Like {@link pass}, for a commit after which the run keeps the locks of these keys. */
  lockSeen(seen: Dependencies, then: () => void): void {
    for (const [key, version] of seen) {
      this.#note(key, version);
      this.#toLock.add(key);
    }
    this.#hold({ run: then });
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
   * Returns whether any output is being held. If so, `then` runs after that output has left. This ensures
   * that a request is sent even if the function does not await it.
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

  /**
   * Records a version that the attempt has read. If calls saw two versions of the key, the older is
   * validated, because it is certainly stale.
   */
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
    const all = [...new Set(this.#seen.keys()).union(this.#asked)];
    const locksAll = before === 'a request' || levelTraits[this.#invocation.level].validatesAll;
    const keys = all.filter((key) => locksAll || this.#writtenKeys.has(key));
    this.#options.onLost(this.#invocation, {
      before,
      keys: (conflict ?? keys[0]) === undefined ? all : [...keys, ...(conflict?.rangeLocks ?? [])],
      conflict,
    });
  }

  #sideBySideKeyOf({ written, writtenBy, putSideBySide }: Basis, path: string): Key | undefined {
    const { attempt, contention, externalEffects, plan } = this.#invocation;
    if (putSideBySide !== undefined || isSequential(contention)) return putSideBySide;
    // An earlier attempt's request cannot be undone, so the value that it depends on is already claimed.
    for (const [key, writer] of mayRestart(externalEffects) ? (writtenBy ?? []) : []) {
      const overtaken = overtakenWriters(externalEffects, key, writer, attempt.number);
      if (overtaken.some((other) => mayOverlap(plan.dag, writer, other))) return key;
    }
    for (const [key, version] of written) {
      const other = this.#written.get(key);
      if (other !== undefined && covers(other.version, version)) continue;
      // Concurrent writes alone do not prove that the calls ran in parallel. A call that follows a failed
      // call does not cover that call's write either, because the write was dropped.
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
    this.#asked = keys;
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
      // Ignore failures other than conflicts. The commit will run into them too.
      else
        commits.validate(versions, (failure) =>
          onValidated(failure && isConflict(failure) ? failure : undefined),
        );
    };
    const onGranted = (granted: Dependencies): void => {
      for (const [key, version] of granted) this.#granted.set(key, version);
      onLocked();
    };
    const isRestartable = !waitsForLocks(invocation.externalEffects);
    if (isRestartable) this.#cancelTimeout = timers.after(LOCK_STALL_MS, () => this.#lose());
    if (keys.size === 0) onLocked();
    else if (isRestartable) locks.takeIfFree(invocation, keys, onLocked);
    else locks.add(invocation, keys, onGranted, (key) => onDeadlock(invocation, key));
  }
}

/**
 * The nodes whose calls may have led to the call at `path`. One item of a list never leads to another item.
 */
export function nodesBefore(dag: Dag, path: string): NodeId[] {
  const own = topNodeOf(path);
  const reached = new Set([own]);
  for (const node of reached)
    for (const { from, to } of dag.edges) if (to === node) reached.add(from);
  if (dag.nodes.some(({ id, each }) => id === own && each !== undefined)) reached.delete(own);
  return [...reached];
}

/** Whether the calls at two paths can run in parallel. */
function mayOverlap(dag: Dag, a: string, b: string): boolean {
  const [topA, topB] = [topNodeOf(a), topNodeOf(b)];
  if (topA !== topB)
    return !nodesBefore(dag, topA).includes(topB) && !nodesBefore(dag, topB).includes(topA);
  return a !== b && dag.nodes.some(({ id, repeat }) => id === topA && repeat === undefined);
}
