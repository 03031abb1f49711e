/**
 * Runs the attempts of a convoy one after another, each with the values that its predecessor left
 * (docs/internals/commits.md#convoys). Safety does not depend on this class: the scheduler learns which
 * versions an attempt received, and storage validates them.
 */
import {
  type AttemptId,
  attemptIdOf,
  InFlightMap,
  type Session,
  writesToCommit,
} from '@stormglass/core';
import { LOCK_STALL_MS, PREDICTED_HOLD_MS_MIN } from '../../limits.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import { type EarlyValues, mayBeReadEarly } from '../../protocol/values/early-values.ts';
import type { LocalAttempt } from './local-attempt.ts';

/**
 * A successor may still be in transit when its predecessor ends, so the values of this many ended attempts
 * are kept.
 */
const ENDS_KEPT_MAX = 64;

type Begin = (values: EarlyValues | undefined) => void;

interface Waiting {
  readonly attempt: AttemptId;
  readonly begin: Begin;
  /** Cancels the timer that limits the total wait. */
  readonly cancelTimeout: Cancel;
  /**
   * Cancels the timer that limits how long the predecessor may run. Absent while the predecessor is waiting
   * too.
   */
  cancelTurnTimeout?: Cancel;
}

export class ConvoyTurns {
  readonly #timers: Timers;
  readonly #isInProgress: (attempt: AttemptId) => boolean;
  /** Both maps are keyed by the predecessor. */
  readonly #waiting = new InFlightMap<AttemptId, Waiting>();
  readonly #left = new InFlightMap<AttemptId, EarlyValues>();
  /** The attempts that wait for a predecessor. */
  readonly #successors = new Set<AttemptId>();
  #isClosed = false;

  constructor(timers: Timers, isInProgress: (attempt: AttemptId) => boolean) {
    this.#timers = timers;
    this.#isInProgress = isInProgress;
  }

  close(): void {
    this.#isClosed = true;
    for (const waiting of this.#waiting.values()) cancelTimeouts(waiting);
  }

  /**
   * Calls `begin` when the predecessor has ended, or immediately if it is not in progress here. Either
   * attempt might not need the convoy's keys, so after a long wait the attempt begins without values.
   */
  after(predecessor: AttemptId, attempt: AttemptId, begin: Begin): void {
    if (!this.#isInProgress(predecessor)) {
      const values = this.#left.get(predecessor);
      this.#left.delete(predecessor);
      begin(values);
      return;
    }
    const cancelTimeout = this.#timers.after(LOCK_STALL_MS, () => this.#dissolve(predecessor));
    this.#waiting.set(predecessor, { attempt, begin, cancelTimeout });
    this.#successors.add(attempt);
    if (!this.#successors.has(predecessor)) this.#limitTurn(predecessor);
  }

  onEnded({ start, early }: LocalAttempt): void {
    if (start.convoyKeys === undefined) return;
    const id = attemptIdOf(start.session);
    const next = this.#takeSuccessor(id);
    if (next !== undefined) {
      this.#limitTurn(next.attempt);
      // Wait until the end of this event-loop turn, so that the result is sent first and other calls can run.
      this.#timers.atTurnEnd(() => {
        if (!this.#isClosed) next.begin(early);
      });
    } else if (early !== undefined) {
      this.#left.set(id, early);
      const [oldest = id] = this.#left.keys();
      if (this.#left.size > ENDS_KEPT_MAX) this.#left.delete(oldest);
    }
  }

  #takeSuccessor(predecessor: AttemptId): Waiting | undefined {
    const next = this.#waiting.get(predecessor);
    if (next === undefined) return undefined;
    this.#waiting.delete(predecessor);
    this.#successors.delete(next.attempt);
    cancelTimeouts(next);
    return next;
  }

  /**
   * Limits how long an attempt may delay its successor. Convoys contain only short calls, so a slow call is
   * doing something unusual, such as refusing its request.
   */
  #limitTurn(attempt: AttemptId): void {
    const next = this.#waiting.get(attempt);
    if (next === undefined) return;
    next.cancelTurnTimeout = this.#timers.after(PREDICTED_HOLD_MS_MIN, () =>
      this.#dissolve(attempt),
    );
  }

  /**
   * Begins all attempts behind this attempt, without values. If they kept running one after another, each
   * could be just as slow.
   */
  #dissolve(attempt: AttemptId): void {
    const released: Waiting[] = [];
    for (let next = this.#takeSuccessor(attempt); next; next = this.#takeSuccessor(next.attempt))
      released.push(next);
    for (const { begin } of released) begin(undefined);
  }
}

function cancelTimeouts({ cancelTimeout, cancelTurnTimeout }: Waiting): void {
  cancelTimeout();
  cancelTurnTimeout?.();
}

/**
 * The early values for the attempt's successor, given the session with which the attempt's only node
 * returned.
 */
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
