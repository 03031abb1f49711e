import { hasFields } from '../fields.ts';

/**
 * Formats 9 to 19 stored a flow's nodes as `flowNodes` or `waitNodes`, and required edges as `requiredEdges`,
 * so that a release which would have run the DAG wrongly found none in the registry.
 */
export function migrateRenamedDagFields(dag: unknown): unknown {
  if (!hasFields(dag)) return dag;
  if ((dag['flowNodes'] ?? dag['waitNodes'] ?? dag['requiredEdges']) === undefined) return dag;
  const { flowNodes, waitNodes, requiredEdges, ...rest } = dag;
  return {
    ...rest,
    nodes: waitNodes ?? flowNodes ?? dag['nodes'],
    edges: requiredEdges ?? dag['edges'],
  };
}
