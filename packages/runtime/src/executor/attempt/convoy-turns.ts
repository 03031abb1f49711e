/**
 * Runs the attempts of a convoy one after another, each with the values that the one before has left
 * (docs/internals/commits.md#convoys). Nothing here has to be right for safety: the scheduler learns which
 * versions an attempt has received, and storage validates those.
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

/** A successor may still be on its way when its predecessor ends. So many ends are kept for that. */
const ENDS_KEPT_MAX = 64;

type Begin = (values: EarlyValues | undefined) => void;

interface Waiting {
  readonly attempt: AttemptId;
  readonly begin: Begin;
  /** Ends a wait that has lasted too long altogether. */
  readonly cancelTimeout: Cancel;
  /** Ends the wait if the predecessor's own turn lasts too long. Absent while the predecessor waits too. */
  cancelTurnTimeout?: Cancel;
}

export class ConvoyTurns {
  readonly #timers: Timers;
  readonly #isInProgress: (attempt: AttemptId) => boolean;
  /** Both by the predecessor. */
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
   * Calls `begin` when the predecessor has ended, or immediately if that is not in progress here. Either
   * attempt may not need the convoy's keys, so after a long wait the attempt begins without values.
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

  #takeSuccessor(predecessor: AttemptId): Waiting | undefined {
    const next = this.#waiting.get(predecessor);
    if (next === undefined) return undefined;
    this.#waiting.delete(predecessor);
    this.#successors.delete(next.attempt);
    cancelTimeouts(next);
    return next;
  }

  /** Convoys have only short calls, so a long turn is a call that does something else, such as a refusal. */
  #limitTurn(attempt: AttemptId): void {
    const next = this.#waiting.get(attempt);
    if (next === undefined) return;
    next.cancelTurnTimeout = this.#timers.after(PREDICTED_HOLD_MS_MIN, () =>
      this.#dissolve(attempt),
    );
  }

  /** Begins all attempts behind this one, without values. In turn, each of them could take as long again. */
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
