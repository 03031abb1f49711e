/**
 * Validation at a key's owner: compares the versions that a validated commit has seen with the owner's
 * current versions (docs/internals/commits.md#validation). The first round is part of a prepare or of a
 * single-step commit.
 */
import {
  type Capsule,
  clocksEqual,
  type Dependencies,
  type Failure,
  type InvocationId,
  isRangeName,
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
import type { WriteAdmission } from '../admission/write-admission.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { Expiries } from '../values/expiries.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { Phantom, RangeValidation } from './range-validation.ts';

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
    const { locks, admission } = this.#parts;
    if (ifVersion !== undefined) this.#expireIfDue(key);
    const stale = ifVersion && this.#checkRead(key, ifVersion);
    if (stale !== undefined) return stale;
    if (admission.isValidated(key)) return this.#conflict(key, 'prepared');
    const holder = locks.holderOf(key) ?? validatedBy;
    if (holder !== validatedBy) return this.#conflict(key, 'locked');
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
  onValidate(
    { reads, commit }: MessageOf<'storage.validate'>,
    reply: (failure?: Failure) => void,
  ): void {
    this.withCurrent([...reads.keys()], () => {
      const conflict = this.checkReads(reads, commit);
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
    const { from, request, invocation, keys: names, ifFree, readsEarly, waiters } = message;
    const { locks, admission, values, ports } = this.#parts;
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
      const isSaving = keys.some((key) => values.groupCommit.pending(userKeyOf(key)) !== undefined);
      if (isSaving && earlyValues() === undefined) values.groupCommit.afterUnsaved(answer);
      else answer();
    };
    // Wait for the end of the event-loop turn, because a prepared write is released just before it is joined,
    // in the same turn.
    const onHeld = (): void =>
      admission.whenReleased(keys, () => ports.timers.atTurnEnd(afterSaves));
    const asked = { id: `${from} ${request}`, holder: invocation, keys: names, waiters, onHeld };
    if (ifFree !== true) {
      locks.lock(asked);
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
