/**
 * Where each argument of a node came from. Pure.
 */
import type { NodeRun } from '@stormglass/contract';
import { type DagEdge, isErrorEdge, type NodeId } from '@stormglass/core';
import { takesEdge } from '../../base/text/flow-texts.ts';
import { prettyJson } from '../../base/text/sink-results.ts';

export interface ArgumentRow {
  readonly parameter: string;
  /** Pretty-printed JSON, cut by the server when long. */
  readonly text: string | undefined;
  readonly source: string;
  /** The node to go to, when it was another node's result. */
  readonly from: NodeId | undefined;
}

const sourceOf = (edge: DagEdge): string =>
  `${edge.value ?? (isErrorEdge(edge) ? 'error' : 'result')} of ${edge.from}`;

/**
 * Arguments that the run recorded; parameters that an edge feeds but nothing arrived at yet come after
 * them.
 * @param given the run's arguments for this node, if they are known
 */
export function argumentRowsOf(
  node: NodeId,
  run: Pick<NodeRun, 'arguments'> & Partial<Pick<NodeRun, 'triggeredBy'>>,
  edges: readonly DagEdge[],
  given?: Readonly<Record<string, unknown>>,
): readonly ArgumentRow[] {
  // Of several edges into one port, the first that is taken brings the value.
  const feeding = new Map<string, DagEdge>();
  for (const [index, edge] of edges.entries()) {
    if (edge.to !== node || edge.parameter === undefined || feeding.has(edge.parameter)) continue;
    const trigger = run.triggeredBy?.find(({ from }) => from === edge.from);
    if (trigger === undefined || takesEdge(trigger, index)) feeding.set(edge.parameter, edge);
  }
  const givenAs = (parameter: string): string =>
    given === undefined || Object.hasOwn(given, parameter)
      ? 'given to the run'
      : 'default in the DAG';
  const recorded = Object.entries(run.arguments ?? {}).map(([parameter, text]): ArgumentRow => {
    const edge = feeding.get(parameter);
    return {
      parameter,
      text: prettyJson(text),
      source: edge === undefined ? givenAs(parameter) : sourceOf(edge),
      from: edge?.from,
    };
  });
  const known = new Set(recorded.map((row) => row.parameter));
  const awaited = [...feeding]
    .filter(([parameter]) => !known.has(parameter))
    .map(([parameter, edge]): ArgumentRow => ({
      parameter,
      text: undefined,
      source: sourceOf(edge),
      from: edge.from,
    }));
  return [...recorded, ...awaited];
}
