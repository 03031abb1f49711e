/**
 * Decides which SLAs refuse calls. Refusing makes an objective met again, so that alone cannot end it: the
 * limit stays until no call is above the rate, or until a try without it is due.
 */
import type { Objective } from '@stormglass/contract';
import { areEqualObjectives } from './objectives.ts';

/** How long an objective is met before the first try. Each try that fails doubles it. */
const HOLD_MS_MIN = 60_000;
const HOLD_MS_MAX = 8 * HOLD_MS_MIN;

interface Guarded {
  readonly objective: Objective;
  isLimited: boolean;
  missedAtMs: number;
  holdMs: number;
}

export interface SlaState {
  readonly of: string;
  readonly objective: Objective;
  readonly isMet: boolean;
  /** Whether calls were refused lately. */
  readonly hasRefused: boolean;
}

export class SlaGuard {
  #guarded = new Map<string, Guarded>();
  #machines = 0;

  /** Returns those whose calls above the rate are to be refused now. */
  limited(states: readonly SlaState[], machines: number, nowMs: number): readonly SlaState[] {
    const hasGrown = machines > this.#machines;
    this.#machines = machines;
    const next = new Map<string, Guarded>();
    for (const { of, objective, isMet, hasRefused } of states) {
      if (objective.rate === undefined) continue;
      const known = this.#guarded.get(of);
      const guarded = areEqualObjectives(objective, known?.objective) ? known : undefined;
      if (guarded === undefined) {
        if (!isMet)
          next.set(of, { objective, isLimited: true, missedAtMs: nowMs, holdMs: HOLD_MS_MIN });
        continue;
      }
      if (hasGrown) guarded.holdMs = HOLD_MS_MIN;
      if (isMet) guarded.isLimited &&= hasRefused && nowMs - guarded.missedAtMs < guarded.holdMs;
      else {
        if (!guarded.isLimited) guarded.holdMs = Math.min(2 * guarded.holdMs, HOLD_MS_MAX);
        Object.assign(guarded, { isLimited: true, missedAtMs: nowMs });
      }
      if (nowMs - guarded.missedAtMs < 2 * guarded.holdMs) next.set(of, guarded);
    }
    this.#guarded = next;
    return states.filter(({ of }) => next.get(of)?.isLimited === true);
  }
}
