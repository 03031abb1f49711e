/**
 * Experiments for tests of the Lab, and the page's function host to play them with.
 */
import { experiment, type Experiment, type ExperimentInput } from '@stormglass/contract/lab';
import { defineFunction, loadRule, PageFunctions } from '@stormglass/functions/page';
import type { RuleCode } from '../rules/judge.ts';

export const code: RuleCode = { defineFunction, loadRule, PageFunctions };

/** Loaded at run time, because the server is no dependency of the simulator. */
export async function loadTimeline(): Promise<Experiment> {
  const path = '../../../../apps/server/src/spaces/examples/timeline/timeline-experiment.ts';
  const { timelineExperiment } = await import(new URL(path, import.meta.url).href);
  return experiment.parse(await timelineExperiment());
}

/**
 * @param sources node → its function, without `export default async`
 * @param edges such as `a>b`; the parameter is named after the upstream node
 */
export const experimentOf = (
  sources: Readonly<Record<string, string>>,
  edges: readonly string[] = [],
  rest: Partial<ExperimentInput> = {},
): Experiment =>
  experiment.parse({
    stormglass: 1,
    dag: {
      name: 'test',
      nodes: Object.keys(sources).map((id) => ({ id, function: id })),
      edges: edges
        .map((edge) => edge.split('>'))
        .map(([from, to]) => ({ from, to, parameter: from })),
    },
    functions: Object.entries(sources).map(([name, source]) => ({
      name,
      source: `export default async ${source}`,
    })),
    ...rest,
  });
