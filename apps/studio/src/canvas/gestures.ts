/**
 * The edits that canvas gestures make to the document, each with its undo label.
 */
import type { DagEdge, FunctionName, NodeId, NodePlace } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { getDocument, performGesture } from '../document/document-store.ts';
import { edgeKey, type EdgeKey } from '../document/document.ts';
import { clearSelection, selectNode } from '../document/selection-store.ts';
import { unusedNodeId } from '../document/unused-node-id.ts';
import { functionStoreOf } from '../document/function-store.ts';
import { announce, type LinkEnd, showNote } from './interaction-store.ts';
import { freeShift, onGrid } from './placement.ts';

function edgeTo(
  backend: Backend,
  link: LinkEnd,
  id: NodeId,
  functionName: FunctionName,
): DagEdge | undefined {
  if (link.kind === 'parameter') return { from: id, to: link.node, parameter: link.parameter };
  const [parameter] =
    functionStoreOf(backend).getState().functions?.get(functionName)?.parameters ?? [];
  return parameter === undefined ? undefined : { from: link.node, to: id, parameter };
}

/** `place` is where the top left corner should be; the node steps aside when something is there. */
export function addFunctionNode(
  backend: Backend,
  functionName: FunctionName,
  place: NodePlace,
  link?: LinkEnd,
): NodeId {
  const id = unusedNodeId(getDocument(), functionName);
  const wanted = onGrid(place);
  const edge = link === undefined ? undefined : edgeTo(backend, link, id, functionName);
  performGesture(
    `Add ${id}`,
    {
      type: 'add-node',
      id,
      function: functionName,
      place: freeShift(getDocument(), [wanted])(wanted),
    },
    ...(edge === undefined ? [] : [{ type: 'connect' as const, edge }]),
  );
  selectNode(id);
  announce(edge === undefined ? `Added ${id}.` : `Added ${id}, connected.`);
  return id;
}

export function connectPorts(edge: DagEdge): void {
  performGesture(`Connect ${edge.from} to ${edge.to}`, { type: 'connect', edge });
  announce(`Connected ${edge.from} to ${edge.parameter} of ${edge.to}.`);
}

export function moveTo(places: readonly (readonly [NodeId, NodePlace])[], label?: string): void {
  const [first] = places;
  if (first === undefined) return;
  const name = places.length === 1 ? `Move ${first[0]}` : `Move ${places.length} nodes`;
  performGesture(label ?? name, { type: 'move-nodes', places });
}

export function removeSelected(nodes: ReadonlySet<NodeId>, edges: ReadonlySet<EdgeKey>): void {
  if (nodes.size + edges.size === 0) return;
  const [onlyNode] = nodes;
  const label =
    nodes.size === 0
      ? `Delete ${edges.size === 1 ? 'a connection' : `${edges.size} connections`}`
      : nodes.size === 1
        ? `Delete ${onlyNode}`
        : `Delete ${nodes.size} nodes`;
  performGesture(label, { type: 'remove', nodes: [...nodes], edges: [...edges] });
  clearSelection();
  showNote(`${label}. Undo brings it back.`);
}

/** Removes the incoming edges of the nodes. */
export function disconnectInputs(nodes: ReadonlySet<NodeId>): void {
  const edges = getDocument().edges.filter((edge) => nodes.has(edge.to));
  if (edges.length === 0) return;
  const [only] = nodes;
  const label = nodes.size === 1 ? `Disconnect ${only}` : `Disconnect ${nodes.size} nodes`;
  performGesture(label, { type: 'remove', nodes: [], edges: edges.map(edgeKey) });
  showNote(`${label}. Undo brings it back.`);
}
