/** Divides a DAG into chains of nodes, so that parallel branches get a track each. Pure. */
import type { Timeline } from '@stormglass/contract';
import type { DagEdge } from '@stormglass/core';

export interface Branches {
  /** The node with which each track begins. */
  readonly names: readonly string[];
  readonly trackOf: ReadonlyMap<string, number>;
}

/** A node continues where one of its predecessors ends a track, and else begins a new one. */
export function branchesOf({ calls }: Timeline, edges: readonly DagEdge[]): Branches {
  const [names, ends]: [string[], string[]] = [[], []];
  const trackOf = new Map<string, number>();
  const inputs = Map.groupBy(edges, ({ to }) => to);
  for (const node of new Set(calls.map((call) => call.node))) {
    const continued = ends.findIndex((end) => inputs.get(node)?.some(({ from }) => from === end));
    const track = continued < 0 ? names.push(node) - 1 : continued;
    ends[track] = node;
    trackOf.set(node, track);
  }
  return { names: names.length === 0 ? [''] : names, trackOf };
}
