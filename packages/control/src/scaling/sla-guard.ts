/**
 * Decides which SLAs refuse calls. Refusing calls causes the objective to be met again, so meeting it is not
 * enough to lift the limit. The limit stays until no call exceeds the rate, or until it is time to try
 * without it.
 */
import type { Objective } from '@stormglass/contract';
import { areEqualObjectives } from './objectives.ts';

/** How long an objective must be met before the first try without the limit. Each failed try doubles this. */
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

  /** Returns the SLAs that must now refuse calls above their rate. */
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
