/**
 * Runs the attempts of a convoy one after another, each with the values that the one before has left
 * (docs/internals/commits.md#convoys). Nothing here has to be right for safety: the scheduler learns which
 * versions an attempt has got, and storage validates those.
 */
import {
  type AttemptId,
  attemptIdOf,
  InFlightMap,
  type Session,
  writesToCommit,
} from '@stormglass/core';
import { LOCK_STALL_MS } from '../../limits.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import { type EarlyValues, mayBeReadEarly } from '../../protocol/values/early-values.ts';
import type { LocalAttempt } from './local-attempt.ts';

/** A successor may still be on its way when its predecessor ends. So many ends are kept for that. */
const ENDS_KEPT_MAX = 64;

type Begin = (values: EarlyValues | undefined) => void;

interface Waiting {
  readonly begin: Begin;
  readonly cancelTimeout: Cancel;
}

export class ConvoyTurns {
  readonly #timers: Timers;
  readonly #isUnderWay: (attempt: AttemptId) => boolean;
  /** Both by the predecessor. */
  readonly #waiting = new InFlightMap<AttemptId, Waiting>();
  readonly #left = new InFlightMap<AttemptId, EarlyValues>();
  #isClosed = false;

  constructor(timers: Timers, isUnderWay: (attempt: AttemptId) => boolean) {
    this.#timers = timers;
    this.#isUnderWay = isUnderWay;
  }

  close(): void {
    this.#isClosed = true;
    for (const { cancelTimeout } of this.#waiting.values()) cancelTimeout();
  }

  /**
   * Calls `begin` when the predecessor has ended, or at once if that is not under way here. The attempt may
   * need other keys, so after a long wait it begins without values.
   */
  after(predecessor: AttemptId, begin: Begin): void {
    if (!this.#isUnderWay(predecessor)) {
      const values = this.#left.get(predecessor);
      this.#left.delete(predecessor);
      begin(values);
      return;
    }
    const cancelTimeout = this.#timers.after(LOCK_STALL_MS, () => {
      this.#waiting.delete(predecessor);
      begin(undefined);
    });
    this.#waiting.set(predecessor, { begin, cancelTimeout });
  }

  onEnded({ start, early }: LocalAttempt): void {
    if (start.convoyKeys === undefined) return;
    const id = attemptIdOf(start.session);
    const next = this.#waiting.get(id);
    if (next !== undefined) {
      this.#waiting.delete(id);
      next.cancelTimeout();
      // The result leaves first, and other calls get their turn.
      this.#timers.atTurnEnd(() => {
        if (!this.#isClosed) next.begin(early);
      });
    } else if (early !== undefined) {
      this.#left.set(id, early);
      const [oldest = id] = this.#left.keys();
      if (this.#left.size > ENDS_KEPT_MAX) this.#left.delete(oldest);
    }
  }
}

/** The early values of the attempt's successor, when its only node has returned with this session. */
export function valuesLeftBy(
  { start, early }: LocalAttempt,
  session: Session,
): EarlyValues | undefined {
  const writes = writesToCommit(session);
  const values = new Map(early);
  for (const key of start.convoyKeys ?? []) {
    const capsule = writes.get(key);
    if (capsule !== undefined) values.set(key, { capsule, invocation: session.invocation });
  }
  return values.size > 0 && mayBeReadEarly(values) ? values : undefined;
}
