/**
 * An anomaly schedule, and helpers that derive its verdict from an outcome.
 */
import type { WorkerId } from '@stormglass/core';
import type { ClockError } from '../world/sim-clock.ts';
import type { Outcome } from './outcome.ts';

/**
 * `x`: the anomaly occurs; `ok`: it does not; `both kept`: nothing is lost, side by side; `UNAV`: the read is
 * refused; `ok (restart)`: it does not, because the DAG was run again.
 */
export type Verdict = 'x' | 'ok' | 'both kept' | 'UNAV' | 'ok (restart)';

/** `none`: the anomaly concerns sibling merges, which the level does not have. */
export type ModelVerdict = Verdict | 'none';

export interface Anomaly {
  /** The number in docs/reference/levels.md, such as `S4b`. */
  readonly number: string;
  readonly name: string;
  /**
   * The verdicts in our own model of Cloudburst's protocols LWW, DSRR, DSC, and DSC with a cut check.
   * They correspond to `lww`, `repeatable-read`, `causal` and `causal-cut`.
   */
  readonly modelled: readonly [ModelVerdict, ModelVerdict, ModelVerdict, ModelVerdict];
  /** Why our verdicts differ, if they do. */
  readonly differs?: string | undefined;
  /** In the notation of `schedule.ts`. */
  readonly schedule: string;
  readonly clocks?: Readonly<Record<WorkerId, Partial<ClockError>>> | undefined;
  readonly verdict: (outcome: Outcome) => Verdict;
}

/** `x` if the run was answered and `isAnomalous`; otherwise how it was avoided. */
export const ofRun =
  (run: string, isAnomalous: (outcome: Outcome) => boolean) =>
  (outcome: Outcome): Verdict => {
    const failure = outcome.failure(run);
    if (failure === 'unavailable' || failure === 'serialization-failure') return 'UNAV';
    if (failure !== undefined) throw new Error(`${run} failed: ${failure}`);
    if (isAnomalous(outcome)) return 'x';
    return outcome.attempts(run) > 1 ? 'ok (restart)' : 'ok';
  };

/** Whether the run read exactly these values of the key. */
export const saw =
  (run: string, key: string, ...values: readonly unknown[]) =>
  (outcome: Outcome): boolean =>
    JSON.stringify(outcome.saw(run, key)) === JSON.stringify(values);

export const lastSeen = (outcome: Outcome, run: string, key: string): unknown =>
  outcome.saw(run, key).at(-1);

/** `both kept` if the run's last read of siblings returned both values; otherwise `x`. */
export const keptBoth = (run: string, key: string, both: readonly unknown[]) => {
  return (outcome: Outcome): Verdict =>
    JSON.stringify(lastSeen(outcome, run, key)) === JSON.stringify(both) ? 'both kept' : 'x';
};

/** `ok (restart)` if the run started again, and the outcome is that of one run after the other. */
export const unlessRestarted =
  (run: string, isSerial: (outcome: Outcome) => boolean, otherwise: Anomaly['verdict']) =>
  (outcome: Outcome): Verdict =>
    outcome.attempts(run) > 1 && isSerial(outcome) ? 'ok (restart)' : otherwise(outcome);
