/** The graph and code of an experiment, without the fields that would only lengthen its link. */
import type { DagBody } from '@stormglass/contract';
import type { ExperimentInput } from '@stormglass/contract/lab';
import type { RunnableFunction } from './with-artifact.ts';

export const programOf = (
  dagName: string,
  { nodes, edges, layout, timeoutMs: dagTimeoutMs }: DagBody,
  functions: readonly RunnableFunction[],
): ExperimentInput => ({
  stormglass: 1,
  dag: { name: dagName, nodes, edges, layout, timeoutMs: dagTimeoutMs },
  functions: functions.map(({ name, source, language, timeoutMs, files, env, artifact }) => ({
    name,
    source,
    language,
    timeoutMs,
    ...(files && { files }),
    ...(env && { env }),
    ...(artifact && { artifact }),
  })),
});
