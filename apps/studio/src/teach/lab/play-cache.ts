/** Remembers the latest plays of one experiment, so that undoing needs no simulation. */
import { type Experiment, type PlayResult, scheduleLines } from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import { shallow } from 'zustand/shallow';
import { simulator } from '../../base/backend/simulator/simulator.ts';

const PLAYS_MAX = 32;

const plays = new Map<string, Promise<Result<PlayResult>>>();
let cachedSetup: object | undefined;

/** The steps of the current interleaving that have not been undone. */
export const shownLines = ({ schedule, view }: Experiment): string[] =>
  scheduleLines(schedule).slice(0, view.step);

export function playLines(
  experiment: Experiment,
  lines: readonly string[],
  furtherSteps = 0,
): Promise<Result<PlayResult>> {
  const setup = { ...experiment, schedule: undefined, view: undefined, level: undefined };
  if (!shallow(setup, cachedSetup)) plays.clear();
  cachedSetup = setup;
  const schedule = lines.join('\n');
  const id = `${experiment.level} ${furtherSteps} ${schedule}`;
  const play =
    plays.get(id) ??
    simulator.play({ ...experiment, schedule }, { furtherSteps }).then((result) => {
      // An endless loop would take seconds to fail again. Other failures may pass.
      if (!result.ok && result.failure.type !== 'timeout') plays.delete(id);
      return result;
    });
  plays.delete(id);
  plays.set(id, play);
  for (const old of [...plays.keys()].slice(0, -PLAYS_MAX)) plays.delete(old);
  return play;
}

export const forgetPlays = (): void => plays.clear();
