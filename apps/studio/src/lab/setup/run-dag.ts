/** The DAG of a run of an experiment. A function alone is one node with the function's name. Pure. */
import type { Experiment, LabDag, LabRun } from '@stormglass/contract/lab';

export type RunTarget = Pick<LabRun, 'dag' | 'function'>;

/** Without a target it is the main run's. */
export function dagOfRun(
  { dag, dags }: Pick<Experiment, 'dag' | 'dags'>,
  target: RunTarget = {},
): LabDag {
  const name = target.dag === undefined ? target.function : undefined;
  if (name !== undefined) return { ...dag, name, nodes: [{ id: name, function: name }], edges: [] };
  return [dag, ...dags].find((one) => one.name === target.dag) ?? dag;
}
