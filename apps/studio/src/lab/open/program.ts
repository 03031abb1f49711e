/** The graph and code of an experiment, without the fields that would only lengthen its link. */
import type { DagBody, FunctionDetail } from '@stormglass/contract';
import type { ExperimentInput } from '@stormglass/contract/lab';

export const programOf = (
  dagName: string,
  { nodes, edges, layout, timeoutMs: dagTimeoutMs }: DagBody,
  functions: readonly FunctionDetail[],
): ExperimentInput => ({
  stormglass: 1,
  dag: { name: dagName, nodes, edges, layout, timeoutMs: dagTimeoutMs },
  functions: functions.map(({ name, source, language, timeoutMs }) => ({
    name,
    source,
    language,
    timeoutMs,
  })),
});
