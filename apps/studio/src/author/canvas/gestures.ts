/**
 * The edits that canvas gestures make to the document, each with its undo label.
 */
import { type DagEdge, freeNoteId, type NodeId, type NodePlace, NOTES_MAX } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { applyGesture, type Command } from '../../base/document/command.ts';
import { getCallees } from '../../base/document/callee-store.ts';
import type { CalleeName } from '../../base/document/callees.ts';
import { getDocument, performGesture } from '../../base/document/document-store.ts';
import { edgeKey, type EdgeKey } from '../../base/document/document.ts';
import {
  drawCommands,
  edgeBetween,
  isDashed,
  linesOf,
  type LinkSource,
  type LinkTarget,
} from '../../base/document/lines.ts';
import {
  nodeIn,
  type Output,
  outputId,
  outputLabel,
  outputOfEdge,
} from '../../base/document/outputs.ts';
import { clearSelection, selectNode, selectOutput } from '../../base/document/selection-store.ts';
import { type Drop, dropOf, onlyPortOf, portsOf } from './drop.ts';
import { insertionInto } from './insertion.ts';
import { announce, interact, type LinkEnd, showNote } from './interaction-store.ts';
import { newNode } from './new-node.ts';
import { freeShift, onGrid } from './placement.ts';
import { whileBusy } from '../../base/ui/busy.ts';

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
  const isOutcome = link?.kind === 'result' && link.when !== undefined;
  const end =
    callee.preset && !isOutcome
      ? ({ kind: 'parameter', node: id, parameter: callee.preset.port } as const)
      : undefined;
  const drop = link && dropOf(document, getCallees(backend), link, { node: id, end });
  const isClear = drop?.targets.length === 1;
  const lines = isClear ? linesOf(document, drop.source, drop.targets[0]) : [];
  performGesture(`Add ${id}`, ...commands, ...drawCommands(lines));
  selectNode(id);
  announce(isClear ? `Added ${id}, connected.` : `Added ${id}.`);
  if (drop !== undefined && !isClear) askForPortOfNew(id, drop.source);
  return id;
}

/** The popover hangs on the node, which must be drawn first. */
function askForPortOfNew(node: NodeId, source: LinkSource, moved?: EdgeKey): void {
  requestAnimationFrame(() => interact({ kind: 'choosing-port', node, source, moved }));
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
  const [document, callees] = [documentAfter(commands), getCallees(backend)];
  const parameter = node.preset ? node.preset.port : onlyPortOf(document, callees, id);
  performGesture(
    `Insert ${id}`,
    ...commands,
    ...insertionInto(document, edge, { id, place, parameter }),
  );
  if (parameter === undefined && !isDashed(edge) && portsOf(document, callees, id).length > 0) {
    const source = { node: edge.from, ...outputOfEdge(nodeIn(document, edge.from), edge) };
    askForPortOfNew(id, source, edgeKey(edgeBetween(document, source, { node: id, parameter })));
  }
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

/** Draws the lines of one drag, in place of the edge that it has moved. That keeps its `required`. */
export function drawLink(source: LinkSource, target: LinkTarget, moved?: EdgeKey): void {
  const [document, old] = [getDocument(), edgeWithKey(moved)];
  const { node, parameter } = target;
  const lines = linesOf(document, source, target).map((line) =>
    old?.required !== undefined && isDashed(line) === isDashed(old)
      ? { ...line, required: old.required }
      : line,
  );
  const isKept = moved === undefined || lines.some((line) => edgeKey(line) === moved);
  performGesture(
    isKept ? `Connect ${source.node} to ${node}` : 'Move a connection',
    { type: 'remove', nodes: [], edges: isKept ? [] : [moved] },
    ...drawCommands(lines),
  );
  if (getDocument() !== document)
    announce(
      `Connected ${source.node} to ${parameter === undefined ? '' : `${parameter} of `}${node}.`,
    );
  else if (moved === undefined) showNote('That line is there already.');
}

/** Puts a field into a block's text or object. That code loads when it is first needed. */
export const dropField = (backend: Backend, source: LinkSource, target: LinkTarget): void =>
  void whileBusy(
    import('./block-edits.ts').then((edits) => edits.putField(backend, source, target)),
  );

export function finishDrop(backend: Backend, drop: Drop, moved?: EdgeKey): void {
  const { source, targets, use } = drop;
  const [target, other] = targets;
  const port = use === 'either' ? target.parameter : undefined;
  if (other !== undefined || port !== undefined)
    interact({ kind: 'choosing-port', node: target.node, source, moved, port });
  else if (use === undefined) drawLink(source, target, moved);
  else dropField(backend, source, target);
}

/** Adds an output, or changes `before`, and selects it. */
export function putOutput(node: NodeId, before: Output | undefined, typed: Output): void {
  const label = `${before === undefined ? 'Add' : 'Change'} an output of ${node}`;
  const after = before === undefined ? outputOfEdge(nodeIn(getDocument(), node), typed) : typed;
  performGesture(label, { type: 'set-output', node, before, after });
  selectOutput(node, outputId(after));
  announce(`Output ${outputLabel(getDocument(), node, after)} of ${node}.`);
}

export function removeOutput(node: NodeId, before: Output): void {
  const label = `Delete the output ${outputLabel(getDocument(), node, before)} of ${node}`;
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
