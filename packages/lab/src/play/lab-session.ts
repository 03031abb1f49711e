/**
 * The interface of the Lab's engine. `play-experiment.ts` has its two entry points:
 *
 *     playExperiment(experiment, code, options?): Promise<PlayResult>    plays the whole schedule
 *     openSession(experiment, code, options?): Promise<LabSession>       stops before the first step
 *
 * Both reject with an error that names the cause if the experiment cannot be played.
 */
import type {
  Grain,
  LabChoice,
  LabFunction,
  LabStep,
  Observation,
  PlayResult,
} from '@stormglass/contract/lab';
import type { FunctionDefinition, Result } from '@stormglass/core';
import type { Clock, FunctionHost, Random } from '@stormglass/runtime';

/** Runs users' code. Pass `{ defineFunction, PageFunctions }` from `@stormglass/functions/page`. */
export interface LabCode {
  readonly defineFunction: (
    source: LabFunction & { readonly version: number },
  ) => Result<FunctionDefinition>;
  readonly PageFunctions: new () => SessionFunctions;
}

/** The user code of one session. */
export interface SessionFunctions {
  createHost(ports: {
    readonly clock: Clock;
    readonly random: Random;
    readonly tellsLines: boolean;
    readonly onDateRead: () => void;
    readonly draw: (call: string, index: number, seeded: number) => number;
  }): FunctionHost;
  /** Runs user code until every call has finished or waits. */
  untilQuiet(): Promise<void>;
  close(): void;
}

export interface SessionOptions {
  /** Whether events are recorded; true by default. A search is faster without them. */
  readonly isTraced?: boolean;
}

/** One interleaving of an experiment. It only goes forward: to take a step back, open another session. */
export interface LabSession {
  /**
   * The branches of a search from here, in a stable order; none at the end of an interleaving. A step whose
   * order cannot matter is the only choice, so that it adds no interleavings. Faults are never offered.
   */
  choices(grain: Grain): readonly LabChoice[];
  /** Plays any line of the notation. A line means the same at both grains. */
  take(line: string): Promise<LabStep>;
  /** A snapshot that later steps do not change. Its values are shared and must not be modified. */
  observe(): Observation;
  result(): PlayResult;
  close(): void;
}
