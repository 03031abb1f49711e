/** The reasons why blocks cannot move into a sub-DAG. Pure. */
import type { DagNode, NodeId } from '@stormglass/core';
import { isStartNode } from '../../base/document/block-functions.ts';
import { isFieldChip, originOf } from '../../base/document/form-values.ts';
import { chipsInForm, storedFormOf } from '../../base/document/forms.ts';

/** A chip names its source, which must be in the same DAG. */
export function blockRefusal(
  nodes: readonly DagNode[],
  ids: ReadonlySet<NodeId>,
): string | undefined {
  for (const node of nodes) {
    const form = storedFormOf(node);
    if (form === undefined) continue;
    if (form.block === 'respond' && ids.has(node.id))
      return `Only the outer DAG responds to its caller. Leave ${node.id} out.`;
    const named = chipsInForm(form).map((chip) =>
      isFieldChip(chip) ? originOf(chip).node : '$link' in chip ? chip.$link : undefined,
    );
    const source = nodes.find(({ id }) => named.includes(id) && ids.has(id) !== ids.has(node.id));
    if (source === undefined) continue;
    const isStart = isStartNode(source) || storedFormOf(source)?.block === 'parts';
    return isStart
      ? `${node.id} uses a field of the request, which is not available in a sub-DAG. Leave ` +
          `${node.id} out.`
      : `${node.id} uses a field of ${source.id}, and fields cannot cross the boundary of a ` +
          'sub-DAG. Select both, or neither.';
  }
  return undefined;
}
