/**
 * Validates this node's part of the ranges that a commit has read, and keeps validated writers out of the
 * ranges that other runs have locked (docs/internals/protocol.md#phantoms).
 */
import {
  type Capsule,
  type Key,
  rangeLockOf,
  rangeOfName,
  type ReadRange,
  shownKeyOf,
  type VectorClock,
} from '@stormglass/core';
import { nodesOfSpace } from '../../messaging/position-scans.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Conflict } from '../../protocol/values/conflict.ts';
import type { KeyLocks } from '../admission/key-locks.ts';
import { mayTouch, type RangeChanges } from '../indexes/range-changes.ts';
import { NEVER, type Period } from '../values/version-periods.ts';

/** The fields of a conflict that range validation determines. */
export type Phantom = Pick<Conflict, 'key' | 'because' | 'rangeLocks'>;

interface RangeValidationParts {
  readonly ring: Ownership;
  readonly locks: KeyLocks;
  readonly changes: RangeChanges;
}

export class RangeValidation {
  readonly #parts: RangeValidationParts;

  constructor(parts: RangeValidationParts) {
    this.#parts = parts;
  }

  /**
   * The second round of validation, for a range that the commit read. The commit's own prepared writes are
   * ignored.
   */
  checkRead(name: Key, version: VectorClock, commit: string | undefined): Phantom | undefined {
    const { changes } = this.#parts;
    const range = rangeOfName(name);
    if (range === undefined) return { key: '', because: 'changed' };
    const moved = changes.movedSince(range, version);
    if (moved !== undefined)
      return this.#phantom(range, moved === 'unknown' ? shownKeyOf(name) : moved.key, 'changed');
    const key = changes.pendingIn(range)[0]?.key ?? changes.preparedIn(range, commit)[0];
    return key === undefined ? undefined : this.#phantom(range, key, 'prepared');
  }

  periodOf(name: Key, version: VectorClock): Period {
    const range = rangeOfName(name);
    return range === undefined ? NEVER : this.#parts.changes.periodOf(range, version);
  }

  /** The keys whose pending or prepared writes may affect the ranges among these names. */
  keysInFlux(names: readonly Key[]): Key[] {
    const { changes } = this.#parts;
    return names.flatMap((name) => {
      const range = rangeOfName(name);
      if (range === undefined) return [];
      return [...changes.pendingIn(range).map(({ key }) => key), ...changes.preparedIn(range)];
    });
  }

  /** The first round of validation, for a written key. The key must be in memory. */
  checkWrite(key: Key, write: Capsule, holder: string): Phantom | undefined {
    const { locks, changes } = this.#parts;
    for (const name of locks.ranges) {
      const range = locks.isHeldAgainst(name, holder) ? rangeOfName(name) : undefined;
      if (range !== undefined && mayTouch(range, key, changes.heldOf(key), [write]))
        return this.#phantom(range, key, 'locked');
    }
    return undefined;
  }

  #phantom(range: ReadRange, key: Key, because: Phantom['because']): Phantom {
    const rangeLocks = nodesOfSpace(this.#parts.ring, range.space).map((node) =>
      rangeLockOf(range, node),
    );
    return { key, because, rangeLocks };
  }
}
