/** The graph and code of an experiment, without the fields that would only lengthen its link. */
import type { DagBody, FunctionArtifact, FunctionDetail } from '@stormglass/contract';
import type { ExperimentInput } from '@stormglass/contract/lab';

type Field = 'name' | 'source' | 'language' | 'timeoutMs' | 'files' | 'env' | 'parameters';
type Setting = 'onFailure' | 'export' | 'form' | 'runsAs' | 'project';

/** A function as the Lab needs it. The Lab cannot build, so one that imports brings its artifact. */
export type BuiltFunction = Pick<FunctionDetail, Field | Setting> & {
  readonly artifact?: FunctionArtifact | undefined;
};

interface Callees {
  readonly functions: readonly BuiltFunction[];
  readonly subDags: ReadonlyMap<string, DagBody>;
}

/**
 * The Lab chooses the level of every run, except that of a handler whose DAG has its own. `consistency` also
 * tells a saved test whether the DAG now has another level since.
 */
const labDagOf = (
  name: string,
  { nodes, edges, layout, timeoutMs, onFailure, consistency }: DagBody,
) => ({
  name,
  nodes,
  edges,
  layout,
  timeoutMs,
  ...(onFailure && { onFailure }),
  ...(consistency && { consistency }),
});

export const labFunctionOf = ({
  name,
  source,
  language,
  timeoutMs,
  files,
  env,
  artifact,
  ...how
}: BuiltFunction) => ({
  name,
  source,
  language,
  timeoutMs,
  ...(files && { files }),
  ...(env && { env }),
  ...(artifact && { artifact }),
  ...(how.onFailure && { onFailure: how.onFailure }),
  ...(how.export && { export: how.export }),
  ...(how.form && { form: how.form }),
  ...(how.runsAs === 'ports' && { form: 'ports' as const }),
  // The Lab reads the ports from the source, which may have JSX, enums and aliases in a project.
  ...(artifact &&
    how.project && { project: { aliases: how.project.aliases, jsx: how.project.jsx } }),
  ...(artifact && how.runsAs && { runsAs: how.runsAs, parameters: how.parameters }),
});

export const programOf = (
  dagName: string,
  graph: DagBody,
  { functions, subDags }: Callees,
): ExperimentInput => ({
  stormglass: 1,
  dag: labDagOf(dagName, graph),
  dags: Array.from(subDags, ([name, body]) => labDagOf(name, body)).filter(
    ({ name }) => name !== dagName,
  ),
  functions: functions.map((built) => labFunctionOf(built)),
});
