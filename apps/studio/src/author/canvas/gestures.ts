/** The edits that gestures on the canvas make, each with its undo label. `adding.ts` has those that add. */
import { type DagEdge, isTimeoutEdge, type NodeId, type NodePlace } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { START } from '../../base/blocks/drawing.ts';
import { continues, type Outcome } from '../../base/blocks/outcomes.ts';
import type { Command } from '../../base/document/command.ts';
import { getDocument, performGesture } from '../../base/document/document-store.ts';
import type { LinkSource, LinkTarget } from '../../base/document/lines.ts';
import { outputId } from '../../base/document/outputs.ts';
import { clearSelection, selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { waitsForValue } from '../../base/text/wait-outcomes.ts';
import { edit, removeCards } from '../edits/actions.ts';
import { reorderCommands } from '../drawing/card-edits.ts';
import { acceptCommands, connectCommands, removeLineCommands } from '../drawing/line-edits.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { announce, interact, showNote } from './interaction-store.ts';
import { nameOf, wayOf } from './links.ts';
import { moveCommand } from './placement.ts';
import type { Scene } from './scene.ts';
import { sceneNow } from './scene-store.ts';

/** Draws a line, in place of the one that the drag has moved. That keeps its `required`. */
export function drawLink(
  backend: Backend,
  source: LinkSource,
  target: LinkTarget,
  moved?: string,
): void {
  const [before, { node, parameter }] = [sceneNow(backend), target];
  const old = before.input.sketch.drawing.lines.find(({ key }) => key === moved);
  const isSame = old?.from === source.node && outputId(old.output) === outputId(source);
  if (isSame && old.to === node && old.port === parameter) return;
  const required = old?.edges[0]?.required;
  const label = old ? 'Move a connection' : `Connect ${nameOf(source.node)} to ${node}`;
  const refusal = edit(backend, label, (sketch) => {
    const cut = old ? removeLineCommands(sketch, new Set([old.key])) : [];
    const drawn = connectCommands(sketch.after(cut), wayOf(source), node, parameter);
    if (typeof drawn === 'string') return drawn;
    const asBefore = (command: Command): Command =>
      command.type === 'connect' && required !== undefined
        ? { ...command, edge: { ...command.edge, required } }
        : command;
    const commands = [...cut, ...drawn.map(asBefore)];
    const after = sketch.after(commands);
    if (after.document === sketch.document) return 'That line already exists.';
    return commands;
  });
  if (refusal !== undefined) showNote(refusal);
  else
    announce(
      `Connected ${nameOf(source.node)} to ${parameter === undefined ? '' : `${parameter} of `}${node}.`,
    );
}

/** It is also `undefined` if an undo has taken the outcome away. */
export function selectedOutcome(backend: Backend): Outcome | undefined {
  const { selectedNode, output } = selectionStore.getState();
  return getSketch(backend)
    .card(selectedNode)
    ?.outcomes.find(({ id }) => id === output);
}

export function acceptOutcome(card: NodeId, outcome: Outcome): void {
  const { label, end } = outcome;
  const outcomeText = end === 'ignored' ? 'is ignored' : 'ends here';
  performGesture(
    `Let ${card} ${continues(outcome) ? 'continue' : 'end'} at ${label}`,
    ...acceptCommands(card, outcome),
  );
  announce(`${label} of ${card} ${continues(outcome) ? `${end} with null` : outcomeText}.`);
}

/** An outcome that its card always has loses only its lines. */
export function removeOutcome(
  backend: Backend,
  node: NodeId,
  { id, label, output }: Outcome,
): void {
  const [subject, before] = [`the outcome ${label} of ${node}`, getDocument()];
  edit(backend, `Delete ${subject}`, (sketch) => {
    const lines = sketch.drawing.lines.filter(
      (line) => line.from === node && outputId(line.output) === id,
    );
    const cut = removeLineCommands(sketch, new Set(lines.map(({ key }) => key)));
    const isOwn = isTimeoutEdge(output) && waitsForValue(sketch.card(node)?.node);
    return isOwn ? cut : [...cut, { type: 'set-output', node, before: output }];
  });
  selectNode(node);
  showNote(
    getDocument() === before
      ? `${node} always has ${label}.`
      : `Deleted ${subject}. Undo brings it back.`,
  );
}

export function moveTo(scene: Scene, places: ReadonlyMap<string, NodePlace>): void {
  const [first] = places.keys();
  if (first === undefined) return;
  const name = places.size === 1 ? `Move ${nameOf(first)}` : `Move ${places.size} nodes`;
  performGesture(name, moveCommand(scene, places));
}

/** Moves a block up or down in the row of its box. */
export function moveInBox(backend: Backend, id: NodeId, by: number): void {
  edit(backend, `Move ${id}`, (sketch) => {
    const row = sketch.card(sketch.card(id)?.box)?.row ?? [];
    return reorderCommands(sketch, id, row.findIndex((one) => one.id === id) + by);
  });
}

/** The lines around a deleted card are joined. */
export async function removeSelected(
  backend: Backend,
  selected: ReadonlySet<NodeId>,
  lines: ReadonlySet<string>,
  verb: 'Delete' | 'Cut' = 'Delete',
): Promise<void> {
  const [nodes, before] = [selected.difference(new Set([START])), sceneNow(backend)];
  if (nodes.size + lines.size === 0) {
    if (selected.size > 0) showNote('Every DAG has a start. Its panel removes a trigger.');
    return;
  }
  const [only] = nodes;
  const ofLines = lines.size === 1 ? 'a connection' : `${lines.size} connections`;
  const subject = nodes.size > 1 ? `${nodes.size} nodes` : (only ?? ofLines);
  const refusal = await removeCards(backend, `${verb} ${subject}`, nodes, lines);
  if (refusal !== undefined) return showNote(refusal);
  if (getDocument() === before.input.sketch.document)
    return showNote('A node without another line stays connected to the start.');
  clearSelection();
  showNote(`${verb === 'Cut' ? 'Cut' : 'Deleted'} ${subject}. Undo brings it back.`);
}

/** Removes the lines into the cards. */
export function disconnectInputs(backend: Backend, nodes: ReadonlySet<NodeId>): void {
  const lines = getSketch(backend).drawing.lines.filter(
    ({ to, edges }) => nodes.has(to) && edges.length > 0,
  );
  if (lines.length === 0) return;
  const [only] = nodes;
  const subject = nodes.size === 1 ? only : `${nodes.size} nodes`;
  edit(backend, `Disconnect ${subject}`, (sketch) =>
    removeLineCommands(sketch, new Set(lines.map(({ key }) => key))),
  );
  showNote(`Disconnected ${subject}. Undo brings it back.`);
}

export function groupSelected(backend: Backend): void {
  const sketch = getSketch(backend);
  const cards = [...selectionStore.getState().nodes].flatMap((id) => sketch.card(id) ?? []);
  if (cards.filter(({ box }) => box === undefined).length < 2)
    showNote('Select at least two nodes first.');
  else interact({ kind: 'grouping', ids: new Set(cards.flatMap(({ nodes }) => nodes)) });
}

/** A block in a box has the tries of its box, and a wait has none. */
export function askForTries(backend: Backend): void {
  const sketch = getSketch(backend);
  const nodes = [...selectionStore.getState().nodes]
    .flatMap((id) => sketch.card(sketch.card(id)?.box ?? id) ?? [])
    .flatMap(({ kind, node }) => (kind === 'wait' ? [] : node));
  if (nodes.length === 0) showNote('A wait cannot be retried.');
  else interact({ kind: 'setting-tries', nodes: [...new Set(nodes)] });
}

/** The panel then offers to repeat the nodes that the edge would close into a loop. */
export function repeatAlong(backEdge: DagEdge): void {
  selectNode(backEdge.from);
  interact({ kind: 'repeating', node: backEdge.from, backEdge });
}
