/**
 * Plays an experiment's schedule, lets the seed finish it, and judges that interleaving.
 */
import { type Experiment, type JudgedSchedule, scheduleLines } from '@stormglass/contract/lab';
import { parseStep } from '../play/director.ts';
import { openDirector } from '../play/play-experiment.ts';
import { judge, type RuleCode, ruleOf } from './judge.ts';
import { PlayedInterleaving } from './played-interleaving.ts';

/** Plays the schedule, and lets the seed choose the remaining steps. */
export async function playToEnd(
  experiment: Experiment,
  code: RuleCode,
): Promise<{ readonly interleaving: PlayedInterleaving; readonly steps: JudgedSchedule['steps'] }> {
  const lines = scheduleLines(experiment.schedule);
  const moves = lines.map(parseStep);
  const director = await openDirector(experiment, code, false);
  try {
    const interleaving = new PlayedInterleaving(experiment, director.observe());
    for (let index = 0; ; index += 1) {
      const line = lines[index] ?? (interleaving.end.isOver ? undefined : director.nextLine());
      if (line === undefined) break;
      interleaving.add(await director.take(line, moves.slice(index + 1)), director.observe());
    }
    return { interleaving, steps: director.result().steps };
  } finally {
    director.close();
  }
}

export async function judgeSchedule(
  experiment: Experiment,
  code: RuleCode,
): Promise<JudgedSchedule> {
  const rule = experiment.rule && ruleOf(experiment, code);
  const { interleaving, steps } = await playToEnd(experiment, code);
  return {
    steps,
    unfinishedReason: interleaving.unfinishedReason,
    verdict: rule && judge(rule, interleaving),
  };
}
