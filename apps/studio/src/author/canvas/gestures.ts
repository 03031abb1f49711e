/**
 * The edits that canvas gestures make to the document, each with its undo label.
 */
import {
  calleeOf,
  type DagEdge,
  freeNoteId,
  type NodeId,
  type NodePlace,
  NOTES_MAX,
} from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import type { Command } from '../../base/document/command.ts';
import { getCallees } from '../../base/document/callee-store.ts';
import { calleeKey, type CalleeName } from '../../base/document/callees.ts';
import { getDocument, performGesture } from '../../base/document/document-store.ts';
import { edgeKey, type EdgeKey } from '../../base/document/document.ts';
import { type Output, outputId, outputText } from '../../base/document/outputs.ts';
import { clearSelection, selectNode, selectOutput } from '../../base/document/selection-store.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';
import { insertionInto } from './insertion.ts';
import { announce, interact, type LinkEnd, showNote } from './interaction-store.ts';
import { linkEdge } from './link-edge.ts';
import { freeShift, onGrid } from './placement.ts';

/** Connects an edge that no other one rivals. If its node only comes after, it is required. */
const connectFirst = (edge: DagEdge): Command => ({
  type: 'connect',
  edge: edge.parameter === undefined ? { ...edge, required: true } : edge,
});

/** A new node takes the link in its first parameter. If it has none, it comes after. */
function edgeTo(backend: Backend, link: LinkEnd, id: NodeId, callee: CalleeName): DagEdge {
  if (link.kind === 'parameter') return linkEdge({ node: id }, link);
  const [parameter] = getCallees(backend)?.get(calleeKey(callee))?.parameters ?? [];
  return linkEdge(link, { node: id, parameter });
}

/** `place` is where the top left corner should be; the node steps aside when something is there. */
export function addNodeOf(
  backend: Backend,
  callee: CalleeName,
  place: NodePlace,
  link?: LinkEnd,
): NodeId {
  const id = unusedNodeId(getDocument(), calleeOf({ id: '', ...callee }));
  const wanted = onGrid(place);
  const edge = link === undefined ? undefined : edgeTo(backend, link, id, callee);
  performGesture(
    `Add ${id}`,
    {
      type: 'add-node',
      id,
      ...callee,
      place: freeShift(getDocument(), [wanted])(wanted),
    },
    ...(edge === undefined ? [] : [connectFirst(edge)]),
  );
  selectNode(id);
  announce(edge === undefined ? `Added ${id}.` : `Added ${id}, connected.`);
  return id;
}

export const edgeWithKey = (key: EdgeKey | undefined): DagEdge | undefined =>
  getDocument().edges.find((edge) => edgeKey(edge) === key);

/** Inserts a node without edges into an edge, or a new node if only a callee is given. */
export function insertNode(
  backend: Backend,
  node: CalleeName & { readonly id?: NodeId },
  wanted: NodePlace,
  edge: DagEdge,
): NodeId {
  const id = node.id ?? unusedNodeId(getDocument(), calleeOf({ ...node, id: '' }));
  const [parameter] = getCallees(backend)?.get(calleeKey(node))?.parameters ?? [];
  const place = onGrid(wanted);
  performGesture(
    `Insert ${id}`,
    ...(node.id === undefined ? [{ ...node, type: 'add-node', id, place } as const] : []),
    ...insertionInto(getDocument(), edge, { id, place, parameter }),
  );
  selectNode(id);
  showNote(`Inserted ${id} between ${edge.from} and ${edge.to}.`);
  return id;
}

/** Opens the field of a new note. */
export function startNote(place: NodePlace): void {
  const { notes = [] } = getDocument();
  if (notes.length >= NOTES_MAX) showNote(`A DAG has at most ${NOTES_MAX} notes.`);
  else
    interact({ kind: 'writing-note', note: { id: freeNoteId(notes), text: '', ...onGrid(place) } });
}

/** If the rules cannot be loaded the edge says nothing, and publishing warns where that matters. */
const loadAfterEdge = () => import('./after-edge.ts').catch(() => undefined);

async function connectFurther(edge: DagEdge): Promise<void> {
  const rules = await loadAfterEdge();
  connectBy(edge, rules?.afterEdgeCommands(getDocument(), edge) ?? [{ type: 'connect', edge }]);
}

export function connectPorts(edge: DagEdge): void {
  const isAfter = ({ to, parameter }: DagEdge) => to === edge.to && parameter === undefined;
  if (isAfter(edge) && getDocument().edges.some(isAfter)) void connectFurther(edge);
  else {
    if (isAfter(edge)) void loadAfterEdge();
    connectBy(edge, [connectFirst(edge)]);
  }
}

function connectBy(edge: DagEdge, commands: readonly Command[]): void {
  performGesture(`Connect ${edge.from} to ${edge.to}`, ...commands);
  announce(
    edge.parameter === undefined
      ? `${edge.to} comes after ${edge.from}.`
      : `Connected ${edge.from} to ${edge.parameter} of ${edge.to}.`,
  );
}

/** Adds an output, or changes `before`, and selects it. */
export function putOutput(node: NodeId, before: Output | undefined, after: Output): void {
  const label = `${before === undefined ? 'Add' : 'Change'} an output of ${node}`;
  performGesture(label, { type: 'set-output', node, before, after });
  selectOutput(node, outputId(after));
  announce(`Output ${outputText(after)} of ${node}.`);
}

export function removeOutput(node: NodeId, before: Output): void {
  const label = `Delete the output ${outputText(before)} of ${node}`;
  performGesture(label, { type: 'set-output', node, before });
  selectNode(node);
  showNote(`${label}. Undo brings it back.`);
}

export function moveTo(
  places: readonly (readonly [NodeId, NodePlace])[],
  others: typeof places = [],
): void {
  const [first] = places;
  if (first === undefined) return;
  const name = places.length === 1 ? `Move ${first[0]}` : `Move ${places.length} nodes`;
  performGesture(name, { type: 'move-nodes', places: [...places, ...others] });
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
