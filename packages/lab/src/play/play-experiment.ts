/**
 * The entry points of the Lab's engine. Both reject with an error that names the cause if the experiment
 * cannot be played.
 */
import {
  type Experiment,
  type PlayOptions,
  type PlayResult,
  scheduleLines,
} from '@stormglass/contract/lab';
import { Director, parseStep } from './director.ts';
import type { LabCode, LabSession, SessionOptions } from './lab-session.ts';
import { type Program, programOf } from './program.ts';
import { Stage } from './stage.ts';

/** A search opens thousands of sessions of one experiment. */
const programs = new WeakMap<Experiment, Program>();

export async function openDirector(
  experiment: Experiment,
  code: LabCode,
  isTraced: boolean,
): Promise<Director> {
  const program = programs.get(experiment) ?? programOf(experiment, code);
  programs.set(experiment, program);
  const stage = new Stage(program, code);
  try {
    await stage.open(isTraced);
  } catch (error) {
    stage.close();
    throw error;
  }
  return new Director(stage);
}

/** Stops before the first step, whatever the schedule says. The experiment must not be modified later. */
export const openSession = (
  experiment: Experiment,
  code: LabCode,
  { isTraced = true }: SessionOptions = {},
): Promise<LabSession> => openDirector(experiment, code, isTraced);

/** Plays the whole schedule. The same experiment always gives the same result. */
export async function playExperiment(
  experiment: Experiment,
  code: LabCode,
  { cues = [], furtherSteps = 0, isRanked }: PlayOptions = {},
): Promise<PlayResult> {
  const lines = scheduleLines(experiment.schedule);
  const moves = lines.map(parseStep);
  const director = await openDirector(experiment, code, true);
  try {
    for (const [index, line] of lines.entries()) await director.take(line, moves.slice(index + 1));
    await director.follow(cues);
    for (let count = 0; count < furtherSteps; count += 1) {
      const line = director.nextLine(isRanked);
      if (line === undefined) break;
      await director.take(line);
    }
    return director.result();
  } finally {
    director.close();
  }
}
