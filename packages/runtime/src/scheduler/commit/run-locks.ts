/**
 * Takes and renews locks for runs that have lost a validation, are about to cause an external effect, or
 * update a key when they can no longer restart (docs/internals/commits.md#validation). Unlock messages are
 * not acknowledged, because a lock that is not renewed expires anyway.
 *
 * Each renewal also checks whether another try of the same request has finished, which would make the locks
 * redundant.
 */
import {
  compareTexts,
  type Dependencies,
  type InvocationId,
  type Key,
  lockOf,
  shownKeyOf,
  type StorageId,
  type VectorClock,
} from '@stormglass/core';
import { differingParts } from '../../idempotency/request-identity.ts';
import { LOCK_EXTENSION_MS, LOCK_TTL_MS, LOCK_RENEWAL_MS } from '../../limits.ts';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import { SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { type Conflict, isConflict } from '../../protocol/values/conflict.ts';
import type { EarlyValue, EarlyValues } from '../../protocol/values/early-values.ts';
import type { LockWaiters } from '../../protocol/values/lock-waiters.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { type Invocation, lockHolderOf } from '../state/invocation.ts';
import { pathBehind } from './deadlocks.ts';
import { ownerOfRead } from '../../messaging/validate-reads.ts';
import type { LockAdvice } from './lock-advice.ts';
import type { SharedKeys } from './shared-keys.ts';

interface RunLocksOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly requests: Requests<StorageReply>;
  readonly shared: SharedKeys;
  readonly advice: LockAdvice;
  /**
   * Whether another machine could be running the same request. A single gateway never runs a request twice
   * concurrently.
   */
  readonly hasOtherMachines: boolean;
  /** Called when storage turns out to have an answer recorded for the run's request. */
  readonly onAnswered: (invocation: Invocation, earlier: InvocationAnswer) => void;
}

interface Ask {
  readonly owner: StorageId;
  readonly message: MessageOf<'storage.lock'>;
}

/** A run's wait in the queues of locks. */
interface Wait {
  readonly mayYield: boolean;
  /** Called when the run, which is waiting for this key, is chosen to break a deadlock. */
  readonly onVictim: (key: Key) => void;
  /** The wait-for path that the run attaches to its locks when it renews them. */
  path?: LockWaiters;
  /**
   * The last renewal chose this run as the victim. A path can be outdated, so the run must be chosen twice in
   * a row.
   */
  wasVictim?: boolean;
}

/** The combined replies to a run's lock requests. */
interface Granted {
  readonly versions: Map<Key, VectorClock>;
  readonly early: Map<Key, EarlyValue>;
}

const nothingGranted = (): Granted => ({ versions: new Map(), early: new Map() });

interface Locking {
  readonly invocation: Invocation;
  /** The lock requests sent so far. All except `pending` have been granted. */
  readonly asked: Set<Ask>;
  pending: Ask | undefined;
  wait: Wait | undefined;
  readonly held: Set<Key>;
  cancelTimeout: Cancel | undefined;
  cancelRenewal: Cancel | undefined;
  /** The request number of the latest lookup of the run's idempotency key. */
  recall: number | undefined;
}

export class RunLocks {
  readonly #options: RunLocksOptions;
  readonly #byRun = new Map<InvocationId, Locking>();
  /** Waiting runs, keyed by the number of their pending lock request. A run is added at its first renewal. */
  readonly #blocked = new Map<number, Locking>();

  constructor(options: RunLocksOptions) {
    this.#options = options;
  }

  /** Whether the run holds locks, or waits for some. */
  has(invocation: InvocationId): boolean {
    return this.#byRun.has(invocation);
  }

  /** One of the keys whose locks the run holds. */
  firstHeldBy(invocation: InvocationId): Key | undefined {
    return this.#byRun.get(invocation)?.held.values().map(shownKeyOf).next().value;
  }

  /** Whether the run holds the lock of this key, as far as this scheduler knows. */
  holds(invocation: InvocationId, key: Key): boolean {
    return this.#byRun.get(invocation)?.held.has(lockOf(key)) === true;
  }

  /**
   * Acquires the locks on the keys, from one owner at a time. The run keeps the locks that it already holds,
   * unless it waits too long for the others. In that case it releases everything and requests all locks in
   * order, which prevents a deadlock. `then` receives the durable versions of all the run's keys and, with
   * `readsEarly`, any newer values that are not yet durable.
   */
  take(
    invocation: Invocation,
    keys: ReadonlySet<Key>,
    readsEarly: boolean,
    then: (versions: Dependencies, early: EarlyValues) => void,
  ): void {
    this.#take(invocation, { keys, readsEarly, givesWay: !this.has(invocation.id) }, then);
  }

  /**
   * With `givesWay`, the run does not wait behind a run that cannot restart while it claims other keys, which
   * that run may need next. A run that has kept its locks has sent a request that relies on them.
   */
  #take(
    invocation: Invocation,
    wanted: {
      readonly keys: ReadonlySet<Key>;
      readonly readsEarly: boolean;
      readonly givesWay: boolean;
    },
    then: (versions: Dependencies, early: EarlyValues) => void,
  ): void {
    const { keys, readsEarly } = wanted;
    const givesWay = wanted.givesWay && keys.size > 1;
    const locking = this.#lockingOf(invocation);
    const again = [...locking.asked];
    const added = this.#asksFor(locking, keys, {
      ...(readsEarly && { readsEarly }),
      ...(givesWay && { givesWay }),
    });
    const askAgain = (): void => {
      this.release(invocation.id);
      this.take(invocation, keys, readsEarly, then);
    };
    // Take no other lock until the blocking lock is free. Otherwise its holder would collide with this run
    // again at every key.
    const giveWay = (key: Key): void => {
      this.release(invocation.id);
      this.take(invocation, new Set([key]), false, () =>
        this.#take(invocation, { keys, readsEarly: false, givesWay: true }, then),
      );
    };
    locking.wait = { mayYield: true, onVictim: giveWay };
    const bePatientFor = (delayMs: number): void => {
      locking.cancelTimeout?.();
      if (again.length === 0) return;
      locking.cancelTimeout = this.#options.ports.timers.after(delayMs, askAgain);
    };
    bePatientFor(LOCK_EXTENSION_MS);
    const onAdded = (some: Granted): void => {
      // Request the held locks again, because one may have expired and gone to another run.
      bePatientFor(LOCK_TTL_MS);
      this.#askInTurn(locking, again, some, ({ versions, early }) => {
        locking.cancelTimeout?.();
        this.#endWait(locking);
        then(versions, readsEarly ? early : new Map());
      });
    };
    const onTaken = givesWay ? ({ key }: Conflict) => giveWay(key) : undefined;
    this.#askInTurn(locking, added, nothingGranted(), onAdded, onTaken);
  }

  /**
   * Acquires additional locks for a run that cannot restart and must therefore keep the locks that it holds.
   * `then` receives the versions of the new keys.
   */
  add(
    invocation: Invocation,
    keys: ReadonlySet<Key>,
    then: (versions: Dependencies) => void,
    onDeadlock: (key: Key) => void,
  ): void {
    const locking = this.#lockingOf(invocation);
    locking.wait = { mayYield: false, onVictim: (key) => onDeadlock(shownKeyOf(key)) };
    const asks = this.#asksFor(locking, keys, { cannotYield: true });
    this.#askInTurn(locking, asks, nothingGranted(), ({ versions }) => {
      this.#endWait(locking);
      then(versions);
    });
  }

  onBlocked({ request, key, behind, activity, isHolder }: MessageOf<'scheduler.blocked'>): void {
    const { advice } = this.#options;
    if (isHolder === true) {
      const holder = this.#byRun
        .values()
        .find(({ asked }) => asked.values().some(({ message }) => message.request === request));
      if (holder !== undefined) advice.factsOf(holder.invocation).awaited = key;
      return;
    }
    const locking = this.#blocked.get(request);
    const { wait, pending } = locking ?? {};
    if (locking === undefined || wait === undefined || pending?.message.request !== request) return;
    if (activity !== undefined) advice.factsOf(locking.invocation).blocker = { key, activity };
    const self = { holder: pending.message.invocation, mayYield: wait.mayYield };
    const { path, isVictim } = pathBehind(self, behind);
    if (isVictim && wait.wasVictim === true) {
      wait.onVictim(key);
      return;
    }
    const hasPathChanged = path.length !== wait.path?.length;
    wait.path = path;
    wait.wasVictim = isVictim;
    if (hasPathChanged) this.#renew(locking, pending);
  }

  /** Acquires the locks on the keys only if they are free. Otherwise `then` receives the conflict. */
  takeIfFree(
    invocation: Invocation,
    keys: ReadonlySet<Key>,
    then: (conflict?: Conflict) => void,
  ): void {
    const locking = this.#lockingOf(invocation);
    const asks = this.#asksFor(locking, keys, { ifFree: true });
    this.#askInTurn(locking, asks, nothingGranted(), () => then(), then);
  }

  /** Cancels the run's pending lock request. The run keeps the locks that it already holds. */
  stopAsking(invocation: InvocationId): void {
    const locking = this.#byRun.get(invocation);
    if (locking?.pending === undefined) return;
    const { pending, held, asked } = locking;
    locking.pending = undefined;
    locking.wait = undefined;
    locking.cancelTimeout?.();
    this.#options.requests.cancel(pending.message.request);
    if (pending.message.keys.every((key) => held.has(key))) return;
    asked.delete(pending);
    this.#unlock(pending);
    if (asked.size === 0) this.release(invocation);
  }

  /** Releases the run's locks and cancels its pending request. */
  release(invocation: InvocationId): void {
    const locking = this.#byRun.get(invocation);
    if (locking === undefined) return;
    const { requests } = this.#options;
    this.#byRun.delete(invocation);
    locking.cancelRenewal?.();
    locking.cancelTimeout?.();
    if (locking.recall !== undefined) requests.cancel(locking.recall);
    for (const ask of locking.asked) this.#unlock(ask);
  }

  close(): void {
    for (const { cancelRenewal, cancelTimeout } of this.#byRun.values()) {
      cancelRenewal?.();
      cancelTimeout?.();
    }
  }

  #lockingOf(invocation: Invocation): Locking {
    const known = this.#byRun.get(invocation.id);
    if (known !== undefined) return known;
    const locking: Locking = {
      invocation,
      asked: new Set(),
      pending: undefined,
      wait: undefined,
      held: new Set(),
      cancelTimeout: undefined,
      cancelRenewal: undefined,
      recall: undefined,
    };
    this.#byRun.set(invocation.id, locking);
    this.#renewLater(locking);
    return locking;
  }

  /** Builds one lock request per owner for the keys that the run does not hold yet, sorted by owner. */
  #asksFor(
    { invocation, held }: Locking,
    keys: ReadonlySet<Key>,
    manner: Pick<Ask['message'], 'ifFree' | 'readsEarly' | 'cannotYield' | 'givesWay'>,
  ): readonly Ask[] {
    const { ring, requests } = this.#options;
    const missing = new Set(keys.values().map(lockOf)).difference(held);
    const byOwner = Map.groupBy(missing, (key) => ownerOfRead(ring, key));
    const sender = { from: SCHEDULER, invocation: lockHolderOf(invocation), ...manner };
    return [...byOwner]
      .toSorted(([a], [b]) => compareTexts(a, b))
      .map(([owner, owned]) => {
        const shared = owned.filter((key) => this.#options.shared.has(invocation, key));
        const asked = { ...sender, keys: owned, ...(shared.length > 0 && { shared }) };
        return {
          owner,
          message: { type: 'storage.lock', request: requests.nextNumber(), ...asked },
        };
      });
  }

  /**
   * Sends the lock requests one at a time. Resending a request renews its locks and returns the current
   * versions.
   */
  #askInTurn(
    locking: Locking,
    asks: readonly Ask[],
    granted: Granted,
    then: (granted: Granted) => void,
    onTaken?: (conflict: Conflict) => void,
  ): void {
    const left = asks.values();
    const askNext = (): void => {
      const ask = left.next().value;
      locking.pending = ask;
      if (ask === undefined) {
        then(granted);
        return;
      }
      locking.asked.add(ask);
      this.#options.requests.send(storageAddress(ask.owner), ask.message, (reply) => {
        if (reply.type !== 'storage.write-result') return;
        const { failure } = reply;
        this.#blocked.delete(ask.message.request);
        if (failure !== undefined && isConflict(failure)) {
          // This includes locks that had expired. The run finds out at its next validation.
          for (const key of ask.message.keys) locking.held.delete(key);
          locking.asked.delete(ask);
          if (onTaken !== undefined) {
            locking.pending = undefined;
            onTaken(failure);
            return;
          }
        } else for (const key of ask.message.keys) locking.held.add(key);
        for (const [key, version] of reply.versions) granted.versions.set(key, version);
        for (const [key, value] of reply.early ?? []) granted.early.set(key, value);
        askNext();
      });
    };
    askNext();
  }

  #unlock({ owner, message: { request: lock, from } }: Ask): void {
    this.#blocked.delete(lock);
    this.#options.requests.cancel(lock);
    this.#options.ports.transport.send(storageAddress(owner), {
      type: 'storage.unlock',
      lock,
      from,
    });
  }

  #renewLater(locking: Locking): void {
    const { timers } = this.#options.ports;
    locking.cancelRenewal = timers.after(LOCK_RENEWAL_MS, () => {
      this.#renewLater(locking);
      const { wait, pending } = locking;
      if (wait !== undefined && pending !== undefined) {
        wait.path ??= [{ holder: pending.message.invocation, mayYield: wait.mayYield }];
        this.#blocked.set(pending.message.request, locking);
      }
      this.#renew(locking);
      if (this.#byRun.get(locking.invocation.id) === locking) this.#recall(locking);
    });
  }

  #renew(locking: Locking, except?: Ask): void {
    const waiters = locking.wait?.path;
    const activity = this.#options.advice.activityOf(locking.invocation);
    for (const ask of [...locking.asked]) {
      const message = {
        ...ask.message,
        ...(waiters && { waiters }),
        ...(activity !== undefined && { activity }),
      };
      if (ask !== except) this.#options.ports.transport.send(storageAddress(ask.owner), message);
    }
  }

  /**
   * Ends the wait, and clears the wait-for path from the run's locks so that they no longer report it as
   * waiting.
   */
  #endWait(locking: Locking): void {
    const hasReportedWait = locking.wait?.path !== undefined;
    locking.wait = undefined;
    if (hasReportedWait) this.#renew(locking);
  }

  #recall(locking: Locking): void {
    const { ring, requests, hasOtherMachines, onAnswered } = this.#options;
    const { invocation } = locking;
    const { identity } = invocation.request;
    // Once the run has called `cloud.commit()`, no other try of the request can finish.
    if (
      identity === undefined ||
      !hasOtherMachines ||
      invocation.externalEffects.commit !== undefined
    )
      return;
    const { key } = identity;
    if (locking.recall !== undefined) requests.cancel(locking.recall);
    const request = requests.nextNumber();
    locking.recall = request;
    requests.send(
      storageAddress(ring.ownerOf('user', key)),
      { type: 'storage.recall', request, from: SCHEDULER, key, invocation: invocation.id },
      (reply) => {
        const found = reply.type === 'storage.recall-result' ? reply.found : undefined;
        // If a different request used this idempotency key, the run's commit will be refused later.
        if (found !== undefined && differingParts(found.identity, identity).length === 0)
          onAnswered(invocation, found.answer);
      },
    );
  }
}
