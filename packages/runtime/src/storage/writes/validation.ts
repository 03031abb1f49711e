/**
 * Validation at a key's owner: compares the versions that a validated commit has seen with the owner's
 * current versions (docs/internals/commits.md#validation). The first round is part of a prepare or of a
 * single-step commit.
 */
import {
  type Capsule,
  clocksEqual,
  covers,
  type Dependencies,
  type Failure,
  type InvocationId,
  isRangeName,
  joinCopies,
  type Key,
  lockOf,
  nextExpiryMs,
  shownKeyOf,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { WriteCondition } from '../../protocol/to-storage.ts';
import type { Conflict } from '../../protocol/values/conflict.ts';
import {
  type EarlyValue,
  type EarlyValues,
  mayBeReadEarly,
} from '../../protocol/values/early-values.ts';
import type { KeyLocks } from '../admission/key-locks.ts';
import type { MergeRequest } from '../admission/storage-requests.ts';
import { isApplied, type WriteAdmission } from '../admission/write-admission.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { Expiries } from '../values/expiries.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { Phantom, RangeValidation } from './range-validation.ts';
import { NEVER, type Period } from '../values/version-periods.ts';

interface ValidationParts {
  readonly ports: Ports;
  readonly values: NodeValues;
  readonly admission: WriteAdmission;
  readonly expiries: Expiries;
  readonly replication: Replication;
  readonly locks: KeyLocks;
  readonly ranges: RangeValidation;
}

const userKeyOf = (key: Key): string => storeKeyOf('user', key);

export const withoutRanges = (names: Iterable<Key>): Key[] =>
  [...names].filter((name) => !isRangeName(name));

/** Whether a put or a delete would not replace all of the register's writes, because it has not seen them. */
function leavesSibling(held: Capsule | undefined, write: Capsule): boolean {
  if (held?.kind !== 'register' || write.kind !== 'register') return false;
  const after = joinCopies(held, write);
  return after.kind === 'register' && after.writes.length > write.writes.length;
}

export class Validation {
  readonly #parts: ValidationParts;
  /** For each value that a validated commit has added to a batch, the run that made the commit. */
  readonly #writtenBy = new WeakMap<Capsule, InvocationId>();

  constructor(parts: ValidationParts) {
    this.#parts = parts;
  }

  /** The first round, for one written key. The key must be in memory. */
  checkWrite(
    key: Key,
    condition: WriteCondition | undefined,
    write: Capsule | undefined,
  ): Conflict | undefined {
    if (condition?.validatedBy === undefined) return undefined;
    const { validatedBy, ifVersion } = condition;
    const { locks, admission, values } = this.#parts;
    if (condition.isBlind === true && write !== undefined) {
      const held = values.heldOf(key);
      if (isApplied(held, write)) return undefined;
      if (condition.isFinal !== true && leavesSibling(held, write))
        return this.#conflict(key, 'changed');
    }
    if (ifVersion !== undefined) this.#expireIfDue(key);
    const stale = ifVersion && this.#checkRead(key, ifVersion);
    if (stale !== undefined) return stale;
    if (admission.isValidated(key)) return this.#conflict(key, 'prepared');
    if (locks.isHeldAgainst(key, validatedBy)) return this.#conflict(key, 'locked');
    if (write === undefined || condition.isFinal === true) return undefined;
    return this.#conflictOfPhantom(this.#parts.ranges.checkWrite(key, write, validatedBy));
  }

  /**
   * The second round, for the keys that were only read. The keys must be in memory.
   * @param commit the commit being validated, whose own prepared writes are ignored
   */
  checkReads(reads: Dependencies | undefined, commit?: string): Conflict | undefined {
    for (const [key, version] of reads ?? []) {
      const conflict = isRangeName(key)
        ? this.#conflictOfPhantom(this.#parts.ranges.checkRead(key, version, commit))
        : this.#checkRead(key, version);
      if (conflict !== undefined) return conflict;
    }
    return undefined;
  }

  /**
   * Returns a conflict if the key's version, including pending writes, differs from `version`. The key must
   * be in memory.
   */
  checkVersion(key: Key, version: VectorClock): Conflict | undefined {
    if (clocksEqual(versionOf(this.#parts.values.heldOf(key)), version)) return undefined;
    return this.#conflict(key, this.#isDurable(key, version) ? 'prepared' : 'changed');
  }

  /**
   * Handles `storage.validate`. A version that was read early passes only once it is durable, so that nothing
   * depends on a version that is later lost.
   */
  onValidate(message: MessageOf<'storage.validate'>, reply: (failure?: Failure) => void): void {
    // A key at rest passes now, as it would at another owner, even if the others have to wait.
    const reads = new Map<Key, VectorClock>();
    for (const [key, version] of message.reads)
      if (!this.#isAtRest(key, version)) reads.set(key, version);
    if (reads.size === 0) {
      reply();
      return;
    }
    this.withCurrent([...reads.keys()], () => {
      const conflict = this.checkReads(reads, message.commit);
      const unsaved = reads
        .entries()
        .find(([key, version]) => !isRangeName(key) && !this.#isDurable(key, version));
      if (conflict !== undefined || unsaved === undefined) reply(conflict);
      else
        this.#parts.values.groupCommit.afterUnsaved((refused) =>
          reply(refused && this.#conflict(unsaved[0], 'changed')),
        );
    });
  }

  /**
   * Handles `storage.validate` with `withinUs`. Replies with the period in which all these versions were
   * current, and with the durable versions of the keys. If that period ended too long ago, the run will
   * restart, so the reply waits until the writes that are pending now are durable.
   */
  onLookBack(
    { reads: all, withinUs = 0 }: MessageOf<'storage.validate'>,
    reply: (fields: Pick<MessageOf<'storage.write-result'>, 'versions' | 'ages'>) => void,
  ): void {
    const { values, ports, ranges } = this.#parts;
    const reads = new Map<Key, VectorClock>();
    // The keys at rest are current now, which may be earlier than the reply.
    const atRest = { fromUs: -Infinity, untilUs: Infinity };
    const arrivedUs = ports.clock.nowUs();
    for (const [key, version] of all) {
      if (this.#isAtRest(key, version)) {
        atRest.fromUs = Math.max(atRest.fromUs, values.periods.changedUs(key));
        atRest.untilUs = arrivedUs;
      } else reads.set(key, version);
    }
    const keys = withoutRanges(reads.keys());
    const stale = (): [Key, VectorClock][] =>
      keys.flatMap((key) => {
        const version = this.#durableVersionOf(key);
        return clocksEqual(version, reads.get(key) ?? version) ? [] : [[key, version]];
      });
    this.withCurrent(keys, () => {
      const nowUs = ports.clock.nowUs();
      let [fromUs, untilUs] = [atRest.fromUs, Math.min(atRest.untilUs, nowUs)];
      for (const [name, version] of reads) {
        const period = isRangeName(name)
          ? ranges.periodOf(name, version)
          : this.#periodOf(name, version);
        fromUs = Math.max(fromUs, period.fromUs);
        untilUs = Math.min(untilUs, period.untilUs);
      }
      if (fromUs < untilUs && nowUs - untilUs < withinUs)
        reply({ versions: stale(), ages: { fromUs: nowUs - fromUs, untilUs: nowUs - untilUs } });
      else
        values.groupCommit.afterUnsaved(() =>
          this.withCurrent(keys, () => reply({ versions: stale() })),
        );
    });
  }

  #periodOf(key: Key, version: VectorClock): Period {
    const { values, admission, replication } = this.#parts;
    // A replica acknowledges a write before the owner sees it, so the owner's times would be too late.
    if (replication.owned.has(key) || !covers(this.#durableVersionOf(key), version)) return NEVER;
    if (!clocksEqual(versionOf(values.heldOf(key)), version))
      return values.periods.of(key, version);
    if (this.#isDue(key)) return NEVER;
    return { fromUs: values.periods.changedUs(key), untilUs: admission.firstPreparedUs(key) };
  }

  /**
   * The common case of the second round: the key is in memory with this version, and has no pending or
   * prepared write, no expiry and no replica. False says nothing about the outcome.
   */
  #isAtRest(key: Key, version: VectorClock): boolean {
    const { values, admission, replication } = this.#parts;
    if (isRangeName(key) || replication.owned.has(key)) return false;
    const storeKey = userKeyOf(key);
    return (
      values.durable.isLasting(storeKey, version) &&
      values.groupCommit.pending(storeKey) === undefined &&
      admission.firstPreparedUs(key) === Infinity
    );
  }

  /**
   * Call when a merge has been added to the next batch. A validated commit then no longer needs its locks,
   * because anything that builds on it goes into the same batch or a later batch, and is refused if this
   * batch is refused.
   */
  onJoined({ holder, invocation, writes, reads }: MergeRequest): void {
    if (holder === undefined || invocation === undefined) return;
    const { values, locks } = this.#parts;
    for (const [key] of writes) {
      const pending = values.groupCommit.pending(userKeyOf(key));
      if (pending !== undefined) this.#writtenBy.set(pending, invocation);
      locks.releaseEarly(holder, key);
    }
    for (const name of reads?.keys() ?? []) locks.releaseEarly(holder, lockOf(name));
  }

  /**
   * Handles `storage.lock`. Replies with the keys' durable versions once the run holds the locks, and all
   * earlier writes are either durable or included in the reply as early values.
   */
  onLock(
    message: MessageOf<'storage.lock'>,
    reply: (
      failure: Failure | undefined,
      versions: [Key, VectorClock][],
      early?: EarlyValues,
    ) => void,
  ): void {
    const {
      from,
      request,
      invocation,
      keys: names,
      ifFree,
      cannotYield,
      givesWay,
      readsEarly,
      waiters,
      activity,
    } = message;
    const { locks, admission, values, ports, ranges, replication } = this.#parts;
    const keys = withoutRanges(names);
    const earlyValues = (): EarlyValues | undefined => readsEarly && this.#earlyValuesOf(keys);
    const answer = (): void =>
      this.withCurrent(keys, () =>
        reply(
          undefined,
          keys.map((key) => [key, this.#durableVersionOf(key)]),
          earlyValues(),
        ),
      );
    const afterSaves = (): void => {
      const isPending = (key: Key): boolean =>
        values.groupCommit.pending(userKeyOf(key)) !== undefined;
      const isSaving = keys.some(isPending) && earlyValues() === undefined;
      if (isSaving || ranges.keysInFlux(names).some(isPending))
        values.groupCommit.afterUnsaved(answer);
      else answer();
    };
    // Wait for the end of the event-loop turn, because a prepared write is released just before it is joined,
    // in the same turn.
    const afterPrepared = (): void =>
      admission.whenReleased([...keys, ...ranges.keysInFlux(names)], () =>
        ports.timers.atTurnEnd(afterSaves),
      );
    // A replica knows nothing of locks, and would go on accepting merges.
    const onHeld = (): void => replication.owned.recallForLock(keys, afterPrepared);
    const [id, shared] = [`${from} ${request}`, message.shared && new Set(message.shared)];
    const asked = { id, holder: invocation, keys: names, shared, activity, waiters, onHeld };
    const awaited = activity === undefined ? undefined : locks.awaitedKeyOf(id);
    if (awaited !== undefined)
      ports.transport.send(from, {
        type: 'scheduler.blocked',
        request,
        key: awaited,
        behind: [],
        isHolder: true,
      });
    const unyielding = givesWay && locks.refuseBehindUnyielding(asked);
    if (unyielding !== undefined) {
      this.withCurrent([unyielding], () =>
        reply({ ...this.#conflict(shownKeyOf(unyielding), 'locked'), key: unyielding }, []),
      );
      return;
    }
    if (ifFree !== true) {
      locks.lock({ ...asked, cannotYield });
      const blocker = waiters && locks.blockerOf(asked.id);
      if (blocker) ports.transport.send(from, { type: 'scheduler.blocked', request, ...blocker });
      return;
    }
    const taken = locks.lockIfFree(asked);
    if (taken !== undefined)
      this.withCurrent([taken], () => reply(this.#conflict(shownKeyOf(taken), 'locked'), []));
  }

  /**
   * Runs `then` when the keys are in memory, include every write that their replicas have acknowledged, and
   * have had their expired values deleted. Range names are ignored.
   */
  withCurrent(names: readonly Key[], then: () => void): void {
    const keys = withoutRanges(names);
    const { replication, values } = this.#parts;
    const load = (): void =>
      values.durable.withLoaded(keys.map(userKeyOf), () => {
        for (const key of keys) this.#expireIfDue(key);
        then();
      });
    let left = 1;
    const onCollected = (): void => {
      left -= 1;
      if (left === 0) load();
    };
    for (const key of keys) {
      if (!replication.owned.has(key)) continue;
      left += 1;
      replication.owned.collect(key, onCollected);
    }
    onCollected();
  }

  /** Deletes an expired value. The tombstone takes effect immediately, as a pending write. */
  #expireIfDue(key: Key): void {
    if (this.#isDue(key)) this.#parts.expiries.expire(userKeyOf(key), () => undefined);
  }

  #checkRead(key: Key, version: VectorClock): Conflict | undefined {
    const stale = this.checkVersion(key, version);
    if (stale !== undefined) return stale;
    // Treat an expired value as about to be written, because its delete may have been deferred.
    const isWritten = this.#parts.admission.promisedOf(key).length > 0 || this.#isDue(key);
    return isWritten ? this.#conflict(key, 'prepared') : undefined;
  }

  /**
   * The keys' pending values. Returns `undefined` if there are none, or if any of them may not be read early.
   */
  #earlyValuesOf(keys: readonly Key[]): EarlyValues | undefined {
    const early = new Map<Key, EarlyValue>();
    for (const key of keys) {
      const capsule = this.#parts.values.groupCommit.pending(userKeyOf(key));
      if (capsule === undefined) continue;
      const invocation = this.#writtenBy.get(capsule);
      if (invocation === undefined) return undefined;
      early.set(key, { capsule, invocation });
    }
    return early.size > 0 && mayBeReadEarly(early) ? early : undefined;
  }

  #isDurable(key: Key, version: VectorClock): boolean {
    return clocksEqual(this.#durableVersionOf(key), version);
  }

  #isDue(key: Key): boolean {
    const dueMs = nextExpiryMs(this.#parts.values.heldOf(key));
    return dueMs < Infinity && dueMs <= this.#parts.ports.clock.wallMs();
  }

  /**
   * The key's durable version. A pending write may still be lost, so no later attempt may be required to read
   * its version.
   */
  #durableVersionOf(key: Key): VectorClock {
    return versionOf(this.#parts.values.durable.get(userKeyOf(key)));
  }

  #conflictOfPhantom(phantom: Phantom | undefined): Conflict | undefined {
    return phantom && { ...this.#conflict(phantom.key, phantom.because), ...phantom };
  }

  #conflict(key: Key, because: Conflict['because']): Conflict {
    const found = this.#durableVersionOf(key);
    return {
      type: 'serialization-failure',
      detail: 'The commit was refused.',
      key,
      because,
      found,
    };
  }
}
