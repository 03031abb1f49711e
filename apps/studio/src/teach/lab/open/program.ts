/** The graph and code of an experiment, without the fields that would only lengthen its link. */
import type { DagBody } from '@stormglass/contract';
import type { ExperimentInput } from '@stormglass/contract/lab';
import type { Callees } from './load-callees.ts';

const labDagOf = (
  name: string,
  { nodes, edges, layout, timeoutMs, onFailure, edition }: DagBody,
) => ({
  name,
  nodes,
  edges,
  layout,
  timeoutMs,
  ...(onFailure && { onFailure }),
  ...(edition && { edition }),
});

/** The Lab chooses the level of every run, except that of a handler whose DAG has its own. */
function otherDagsOf(graph: DagBody, { functions, subDags }: Callees) {
  const handlers = [graph, ...subDags.values(), ...functions].map(
    ({ onFailure }) => onFailure?.dag,
  );
  return Array.from(subDags, ([name, body]) => ({
    ...labDagOf(name, body),
    ...(handlers.includes(name) && { consistency: body.consistency }),
  }));
}

export const programOf = (
  dagName: string,
  graph: DagBody,
  { functions, subDags }: Callees,
): ExperimentInput => ({
  stormglass: 1,
  dag: labDagOf(dagName, graph),
  dags: otherDagsOf(graph, { functions, subDags }).filter(({ name }) => name !== dagName),
  functions: functions.map(
    ({ name, source, language, timeoutMs, files, env, artifact, ...how }) => ({
      name,
      source,
      language,
      timeoutMs,
      ...(files && { files }),
      ...(env && { env }),
      ...(artifact && { artifact }),
      ...(how.onFailure && { onFailure: how.onFailure }),
      ...(how.edition && { edition: how.edition }),
      ...(how.export && { export: how.export }),
      ...(how.form && { form: how.form }),
      ...(how.runsAs === 'ports' && { form: 'ports' as const }),
      ...(artifact && how.runsAs && { runsAs: how.runsAs, parameters: how.parameters }),
    }),
  ),
});
