/**
 * A free node id made from a function's name: `square`, then `square2`, `square3`.
 */
import type { NodeId } from '@stormglass/core';
import type { DagDocument } from './document.ts';
import { storedFormOf } from './forms.ts';

const ID_LENGTH_MAX = 64;

/** Those of the nodes, and of the blocks in boxes. */
export const takenIds = ({ nodes }: Pick<DagDocument, 'nodes'>): ReadonlySet<NodeId> =>
  new Set(
    nodes.flatMap((node) => {
      const form = storedFormOf(node);
      return [node, ...(form?.block === 'row' ? form.row : [])].map(({ id }) => id);
    }),
  );

export function unusedNodeId(document: DagDocument, base: string): NodeId {
  const taken = takenIds(document);
  if (!taken.has(base)) return base;
  for (let count = 2; ; count++) {
    const suffix = String(count);
    const id = base.slice(0, ID_LENGTH_MAX - suffix.length) + suffix;
    if (!taken.has(id)) return id;
  }
}
