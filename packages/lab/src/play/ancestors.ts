/**
 * The calls whose session a call continues for certain.
 */
import { type DagEdge, topNodeOf } from '@stormglass/core';
import { nodeAndAncestors } from '@stormglass/simulator';

export type Calls = Pick<ReadonlySet<string>, 'has'>;

/** The call itself, and all calls of upstream nodes. Nested calls of one node may be concurrent. */
export function callAndAncestors(path: string, edges: readonly DagEdge[]): Calls {
  const top = topNodeOf(path);
  const nodes = nodeAndAncestors(top, edges);
  return {
    has: (other) => other === path || (topNodeOf(other) !== top && nodes.has(topNodeOf(other))),
  };
}
