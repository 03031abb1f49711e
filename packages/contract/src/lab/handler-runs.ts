/**
 * The runs of `onFailure` that an experiment may come to.
 */
import { type Experiment, type LabRun, MAIN_RUN } from './experiment.ts';

type Plan = Pick<Experiment, 'dag' | 'dags' | 'functions' | 'runs'>;

const SUFFIX = '-onFailure';

/** Within the 64 characters of a run's name. */
export const handlerNameOf = (run: string): string => run.slice(0, 64 - SUFFIX.length) + SUFFIX;

export function onFailureOfRun(
  { dag, dags, functions }: Plan,
  run: Pick<LabRun, 'dag' | 'function'>,
): Experiment['dag']['onFailure'] {
  return run.dag === undefined
    ? functions.find(({ name }) => name === run.function)?.onFailure
    : [dag, ...dags].find(({ name }) => name === run.dag)?.onFailure;
}

/** One for each run whose handler the experiment has. It `continues` that run, whose end gives its inputs. */
export function handlerRunsOf(plan: Plan): LabRun[] {
  const main: LabRun = { name: MAIN_RUN, dag: plan.dag.name, arguments: {} };
  return [main, ...plan.runs].flatMap((run) => {
    const { dag, function: alone } = onFailureOfRun(plan, run) ?? {};
    const ownDag = [plan.dag, ...plan.dags].find(({ name }) => name === dag);
    if (ownDag === undefined && plan.functions.every(({ name }) => name !== alone)) return [];
    const level = ownDag?.consistency ?? run.level;
    const name = handlerNameOf(run.name);
    return { name, dag, function: alone, arguments: {}, level, continues: run.name };
  });
}
