/** The runs of an experiment and their DAGs. A function alone is one node with the function's name. Pure. */
import { type Experiment, type LabDag, type LabRun, MAIN_RUN } from './experiment.ts';
import { handlerRunsOf } from './handler-runs.ts';

export type RunTarget = Pick<LabRun, 'dag' | 'function'>;

/** Without a target it is the main run's. */
export function dagOfRun(
  { dag, dags }: Pick<Experiment, 'dag' | 'dags'>,
  target: RunTarget = {},
): LabDag {
  const name = target.dag === undefined ? target.function : undefined;
  if (name !== undefined)
    return { ...dag, name, nodes: [{ id: name, function: name }], edges: [], onFailure: undefined };
  return [dag, ...dags].find((one) => one.name === target.dag) ?? dag;
}

export const targetName = (target: RunTarget): string => target.dag ?? target.function ?? '';

/** Unlike the name, it tells a DAG from a function of the same name. */
export const targetTitle = (target: RunTarget): string =>
  `${target.dag === undefined ? 'Function' : 'DAG'} ${targetName(target)}`;

export function unusedRunName({ runs }: Pick<Experiment, 'runs'>): string {
  const names = new Set(runs.map(({ name }) => name));
  let number = runs.length + 2;
  while (names.has(`run${number}`)) number += 1;
  return `run${number}`;
}

/** The main run once more, with the same inputs. */
export const secondRun = (experiment: Experiment): LabRun => ({
  name: unusedRunName({ runs: [] }),
  dag: experiment.dag.name,
  arguments: experiment.arguments,
});

/** The main run, then the others. */
export const allRuns = (experiment: Experiment): LabRun[] => [
  {
    name: MAIN_RUN,
    dag: experiment.dag.name,
    arguments: experiment.arguments,
    placement: experiment.placement,
  },
  ...experiment.runs,
];

/** Those, and the runs of `onFailure` that they may start. */
export const playedRuns = (experiment: Experiment): LabRun[] => [
  ...allRuns(experiment),
  ...handlerRunsOf(experiment),
];
