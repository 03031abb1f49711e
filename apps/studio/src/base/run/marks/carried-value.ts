/** The value that an edge carried in a run. Pure. */
import type { NodeRun } from '@stormglass/contract';
import { type DagEdge, isErrorEdge } from '@stormglass/core';
import { takesEdge } from '../../text/flow-texts.ts';

/**
 * JSON text, which the trace may have cut. `undefined` if the edge was not taken, or has no parameter.
 *
 * @param index the edge's position among those of the DAG
 */
export function carriedBy(
  edge: DagEdge,
  index: number,
  source: NodeRun | undefined,
  target: NodeRun | undefined,
): string | undefined {
  const trigger = target?.triggeredBy.find(({ from }) => from === source?.node);
  if (edge.parameter === undefined || trigger === undefined || !takesEdge(trigger, index))
    return undefined;
  if (edge.value === undefined && !isErrorEdge(edge)) return source?.result;
  // A part of a result, or an error, is recorded only as the argument that it became.
  return new Map(Object.entries(target?.arguments ?? {})).get(edge.parameter);
}
