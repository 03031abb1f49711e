/**
 * The edits that canvas gestures make to the document, each with its undo label.
 */
import { type DagEdge, freeNoteId, type NodeId, type NodePlace, NOTES_MAX } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { applyGesture, type Command } from '../../base/document/command.ts';
import { getCallees } from '../../base/document/callee-store.ts';
import { calleeKey, type CalleeName } from '../../base/document/callees.ts';
import { getDocument, performGesture } from '../../base/document/document-store.ts';
import { type DagDocument, edgeKey, type EdgeKey } from '../../base/document/document.ts';
import {
  firstOutputOf,
  isAnswer,
  type Output,
  outputId,
  outputText,
} from '../../base/document/outputs.ts';
import { clearSelection, selectNode, selectOutput } from '../../base/document/selection-store.ts';
import { insertionInto } from './insertion.ts';
import { announce, interact, type LinkEnd, showNote } from './interaction-store.ts';
import { linkEdge } from './link-edge.ts';
import { newNode } from './new-node.ts';
import { freeShift, onGrid } from './placement.ts';

/** The node must not run without such an edge, unless it has an alternative. */
const isGate = (document: DagDocument, edge: DagEdge): boolean =>
  edge.parameter === undefined ||
  (edge.when !== 'else' &&
    edge.when !== 'timeout' &&
    isAnswer(document, { ...edge, node: edge.from }));

/** Connects an edge that no other one rivals. */
const connectFirst = (document: DagDocument, edge: DagEdge): Command => ({
  type: 'connect',
  edge: isGate(document, edge) ? { ...edge, required: true } : edge,
});

/** A new node takes the link in its first parameter. Without one, or behind an answer, it comes after. */
function edgeTo(
  document: DagDocument,
  link: LinkEnd,
  node: NodeId,
  first: string | undefined,
): DagEdge {
  if (link.kind === 'result')
    return linkEdge(link, { node, parameter: isAnswer(document, link) ? undefined : first });
  const source = { node, ...firstOutputOf(document, node) };
  return linkEdge(source, isAnswer(document, source) ? { ...link, parameter: undefined } : link);
}

const firstPortOf = (backend: Backend, callee: CalleeName): string | undefined =>
  getCallees(backend)?.get(calleeKey(callee))?.parameters[0];

const documentAfter = (commands: readonly Command[]) =>
  applyGesture(getDocument(), { label: '', commands });

/** `place` is where the top left corner should be; the node steps aside when something is there. */
export function addNodeOf(
  backend: Backend,
  callee: CalleeName,
  place: NodePlace,
  link?: LinkEnd,
): NodeId {
  const wanted = onGrid(place);
  const { id, commands } = newNode(
    getDocument(),
    callee,
    freeShift(getDocument(), [wanted])(wanted),
  );
  const document = documentAfter(commands);
  const edge = link && edgeTo(document, link, id, firstPortOf(backend, callee));
  performGesture(
    `Add ${id}`,
    ...commands,
    ...(edge === undefined ? [] : [connectFirst(document, edge)]),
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
  const place = onGrid(wanted);
  const { id, commands } =
    node.id === undefined ? newNode(getDocument(), node, place) : { id: node.id, commands: [] };
  const parameter = firstPortOf(backend, node);
  performGesture(
    `Insert ${id}`,
    ...commands,
    ...insertionInto(documentAfter(commands), edge, { id, place, parameter }),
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

async function connectFurther(edge: DagEdge, isRivalled: boolean): Promise<void> {
  const rules = await loadAfterEdge();
  const document = getDocument();
  const commands = isRivalled
    ? (rules?.afterEdgeCommands(document, edge) ?? [{ type: 'connect', edge }])
    : [connectFirst(document, edge)];
  connectBy(edge, [
    ...(rules?.newAlternatives(document, documentAfter(commands)) ?? []),
    ...commands,
  ]);
}

export function connectPorts(edge: DagEdge): void {
  const document = getDocument();
  const rivals = document.edges.filter(
    ({ to, parameter }) => to === edge.to && parameter === edge.parameter,
  );
  const hasGate = [edge, ...rivals].some((one) => isGate(document, one));
  const isRivalled = hasGate && rivals.length > 0;
  if (isRivalled || document.edges.filter(({ required }) => required === true).length > 1)
    void connectFurther(edge, isRivalled);
  else {
    if (hasGate) void loadAfterEdge();
    connectBy(edge, [connectFirst(document, edge)]);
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
