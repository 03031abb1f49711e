/** The result of comparing a replay with its recorded run. */
import type { EventRecord } from '@stormglass/contract';

export interface Divergence {
  /** Counted from 1. */
  readonly step: number;
  readonly reason: string;
  readonly key?: string | undefined;
  /** The recorded event that the replay lacks, if that is the difference. */
  readonly missing?: EventRecord;
}

export interface Comparison {
  readonly reads: number;
  /** The recorded reads that got the same version in the replay. */
  readonly sameReads: number;
  readonly divergence: Divergence | undefined;
  /** `seq` of a recorded event → the step that repeats it. */
  readonly steps: ReadonlyMap<number, number>;
}

export type ReplayReport =
  | ({ readonly kind: 'replayed'; readonly omittedAttempts: number } & Omit<Comparison, 'steps'>)
  /** Two runs together. `isReproduced`: the main run misses the other's write of the key, as it did then. */
  | {
      readonly kind: 'pair';
      readonly key: string;
      readonly other: string;
      readonly isReproduced: boolean;
      /** The server no longer has a value that a run read. */
      readonly hasStandIns: boolean;
      /** The server refused the main run's commit, and the Lab plays both runs at Causal. */
      readonly wasRefused: boolean;
    }
  /** The trace is incomplete, so the experiment has the run's program and inputs with today's data. */
  | { readonly kind: 'unrecorded'; readonly reason: string };
