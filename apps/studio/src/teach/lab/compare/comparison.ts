/** Plays an experiment's schedule at two levels. */
import type { Experiment, PlayOptions, PlayResult } from '@stormglass/contract/lab';
import type { ConsistencyLevel } from '@stormglass/core';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { otherLevelOf } from '../play/use-played.ts';
import {
  type Both,
  type Difference,
  differencesOf,
  factsOf,
  mapBoth,
  type StepFacts,
} from './differences.ts';

export interface Side {
  readonly level: ConsistencyLevel;
  readonly play: PlayResult;
  readonly steps: readonly StepFacts[];
}

export interface Comparison {
  readonly experiment: Experiment;
  readonly sides: Both<Side>;
  readonly differences: readonly Difference[];
}

/** Bounds a program that never ends. */
const FURTHER_STEPS_MAX = 500;

const levelsOf = (experiment: Experiment): Both<ConsistencyLevel> => [
  otherLevelOf(experiment),
  experiment.level,
];

export const sideOf = (level: ConsistencyLevel, play: PlayResult): Side => ({
  level,
  play,
  steps: factsOf(play),
});

async function playSide(
  experiment: Experiment,
  level: ConsistencyLevel,
  options?: PlayOptions,
): Promise<Side> {
  const played = await simulator.play({ ...experiment, level }, options);
  if (!played.ok) throw new Error(played.failure.detail);
  return sideOf(level, played.value);
}

export const comparisonOf = (experiment: Experiment, sides: Both<Side>): Comparison => ({
  experiment,
  sides,
  differences: differencesOf(mapBoth(sides, ({ steps }) => steps)),
});

/** Rejects with a message for the user. */
export async function compare(experiment: Experiment): Promise<Comparison> {
  const [left, right] = levelsOf(experiment);
  return comparisonOf(experiment, [
    await playSide(experiment, left),
    await playSide(experiment, right),
  ]);
}

const scheduleOf = ({ steps }: Side): string => steps.map(({ line }) => line).join('\n');

/** Extends the schedule in the order of `seed` until both sides have ended. */
export async function compareToEnd(
  experiment: Experiment,
  seed = experiment.seed,
  isRanked = false,
): Promise<Comparison> {
  const options = { furtherSteps: FURTHER_STEPS_MAX, isRanked };
  const [leftLevel, rightLevel] = levelsOf(experiment);
  const right = await playSide({ ...experiment, seed }, rightLevel, options);
  const left = await playSide(
    { ...experiment, seed, schedule: scheduleOf(right) },
    leftLevel,
    options,
  );
  const extended = { ...experiment, schedule: scheduleOf(left) };
  const drawn = comparisonOf(extended, [left, right]);
  // Another seed may change the functions' random numbers, so a difference is confirmed without it.
  return left.steps.length === right.steps.length && drawn.differences.length === 0
    ? drawn
    : compare(extended);
}
