/**
 * The consistency levels at which `stormglass races` plays a function or a DAG, and where they come from. A
 * server runs a target at the level of the trigger that starts it, so the search does too.
 */
import { type Experiment, type LabRun, type RunTarget, targetName } from '@stormglass/contract/lab';
import { levelWords } from '@stormglass/contract/text/level-words';
import { type ConsistencyLevel, DEFAULT_LEVEL, levelOfDagRun } from '@stormglass/core';
import type { Folder } from './folder-program.ts';
import { Refusal } from './race-request.ts';

/** One level of a target. This is a row of `levels` in the output of `--json`. */
export interface LevelOrigin {
  /** Such as `functions/buy` or `dags/order`. */
  readonly target: string;
  readonly level: ConsistencyLevel;
  readonly from: 'option' | 'trigger' | 'dag' | 'function' | 'file' | 'default';
  /** Present if `from` is `trigger`. */
  readonly trigger?: string;
}

export const targetPath = (target: RunTarget): string =>
  `${target.dag === undefined ? 'functions' : 'dags'}/${targetName(target)}`;

/** The level that the target states, or that a DAG has from its functions. */
export function statedLevelOf(
  { functions, dags }: Folder,
  { dag, function: name = '' }: RunTarget,
): ConsistencyLevel | undefined {
  if (dag === undefined) return functions.get(name)?.consistency;
  const dagOf = (one: string) => {
    const body = dags.get(one);
    return body && { ...body, name: one };
  };
  const own = dagOf(dag);
  if (own === undefined || own.consistency !== undefined) return own?.consistency;
  const level = levelOfDagRun(undefined, own, {
    dag: dagOf,
    function: (one) => functions.get(one),
  });
  if (!level.ok) throw new Refusal(level.failure);
  return level.value === DEFAULT_LEVEL ? undefined : level.value;
}

export const triggersOfTarget = (folder: Folder, target: RunTarget) =>
  folder.triggers.filter(
    ({ dag, function: name }) => dag === target.dag && name === target.function,
  );

/** One for each enabled trigger of the target. */
export const triggerLevels = (folder: Folder, target: RunTarget): LevelOrigin[] =>
  triggersOfTarget(folder, target).map(({ name, consistency }) => ({
    target: targetPath(target),
    level: consistency ?? statedLevelOf(folder, target) ?? DEFAULT_LEVEL,
    from: 'trigger',
    trigger: name,
  }));

/** The places in which to state the level of the target's runs. */
export function placesOfLevel(folder: Folder, target: RunTarget): string[] {
  const files = triggersOfTarget(folder, target).map(({ name }) => `triggers/${name}.json`);
  if (files.length > 0) return files;
  return target.dag === undefined
    ? [`functions.${targetName(target)} of stormglass.json`]
    : [`dags/${target.dag}.json`];
}

export function levelOriginText({ target, level, from, trigger }: LevelOrigin): string {
  const reason = {
    option: 'as --level says',
    trigger: `as triggers/${trigger} runs it`,
    dag: 'as its consistency says',
    function: 'as its consistency says',
    file: 'as the saved test says, since it has no trigger',
    default: 'the default of a server',
  }[from];
  return `${target} is played at ${levelWords(level)}, ${reason}.`;
}

type Run = Pick<LabRun, 'dag' | 'function' | 'arguments' | 'level'>;

/**
 * The experiment once for each combination of its runs' levels. Two runs of one target may come through
 * different triggers. Among more runs, those of one target share a level, or the combinations would be too
 * many.
 *
 * @param levelsOf is empty for a run that keeps the level that the experiment gives it
 */
export function atEachLevel(
  experiment: Experiment,
  levelsOf: (run: RunTarget) => readonly ConsistencyLevel[],
): Experiment[] {
  const runs: Run[] = [
    { dag: experiment.dag.name, arguments: experiment.arguments },
    ...experiment.runs,
  ];
  let combinations: (readonly ConsistencyLevel[])[] = [[]];
  for (const [index, run] of runs.entries()) {
    const offered = [...new Set(levelsOf(run))];
    const first = runs.findIndex((other) => targetPath(other) === targetPath(run));
    combinations = combinations.flatMap((chosen) => {
      if (offered.length === 0) return [[...chosen, run.level ?? experiment.level]];
      const levels = runs.length > 2 && first < index ? chosen.slice(first, first + 1) : offered;
      return levels.map((level) => [...chosen, level]);
    });
  }
  // Swapping the levels of two equal runs gives the same search.
  const distinct = Map.groupBy(combinations, (levels) =>
    runs
      .map((run, at) => JSON.stringify([targetPath(run), run.arguments, levels[at]]))
      .toSorted()
      .join(),
  );
  return Array.from(distinct.values(), ([[level = experiment.level, ...others] = []]) => ({
    ...experiment,
    level,
    runs: experiment.runs.map(({ level: _level, ...run }, at) =>
      others[at] === level ? run : { ...run, level: others[at] },
    ),
  }));
}
