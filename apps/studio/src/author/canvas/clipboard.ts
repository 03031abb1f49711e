/**
 * Nodes as text: a copy is a DAG as `PUT /dags/<name>` takes it, so it can go into a chat, a file, another
 * studio, and back. Pure.
 */
import { type DagEdge, freeNoteId, type NodeId, type NodePlace } from '@stormglass/core';
import type { Callees } from '../../base/document/callees.ts';
import { applyGesture, type Command } from '../../base/document/command.ts';
import { type DagDocument, EMPTY_DOCUMENT, toDagBody } from '../../base/document/document.ts';
import { isFieldEdge } from '../../base/document/field-edges.ts';
import { formCommand } from '../../base/document/following.ts';
import { renameInForm } from '../../base/document/form-renames.ts';
import { storedFormOf } from '../../base/document/forms.ts';
import { takenIds, unusedNodeId } from '../../base/document/unused-node-id.ts';
import { refusalOf } from './connection-rule.ts';
import { movedNote } from './note-geometry.ts';
import { freeShift } from './placement.ts';

/** The given nodes, the connections among them, and their places. */
export function partOf(document: DagDocument, ids: ReadonlySet<NodeId>): DagDocument {
  return {
    ...EMPTY_DOCUMENT,
    nodes: document.nodes.filter(({ id }) => ids.has(id)),
    edges: document.edges.filter(({ from, to }) => ids.has(from) && ids.has(to)),
    places: new Map([...document.places].filter(([id]) => ids.has(id))),
    ...(document.intents && { intents: document.intents.filter(({ node }) => ids.has(node)) }),
  };
}

export const copiedText = (part: DagDocument): string =>
  JSON.stringify(toDagBody(part), undefined, 2);

export interface Paste {
  /** Empty where there is nothing to paste. */
  readonly commands: readonly Command[];
  /** The new nodes. */
  readonly ids: readonly NodeId[];
  /** The number of connections that did not fit. */
  readonly leftOut: number;
}

/**
 * The commands that add a copied part under unused ids, at a free place. Invalid connections, which
 * hand-written text may have, are left out.
 */
export function pasteOf(
  document: DagDocument,
  part: DagDocument,
  callees: Callees | undefined,
): Paste {
  const shift = freeShift(document, [...part.places.values()]);
  const names = new Map<NodeId, NodeId>();
  const commands: Command[] = [];
  let after = document;
  const perform = (command: Command): void => {
    commands.push(command);
    after = applyGesture(after, { label: '', commands: [command] });
  };
  for (const node of part.nodes) {
    const id = unusedNodeId(after, node.id);
    const place: NodePlace = part.places.get(node.id) ?? { x: 0, y: 0 };
    names.set(node.id, id);
    perform({ ...node, type: 'add-node', id, place: shift(place) });
  }
  for (const id of takenIds(part).difference(new Set(names.keys()))) {
    const free = unusedNodeId(document, id);
    names.set(id, free === id || !takenIds(after).has(free) ? free : unusedNodeId(after, id));
  }
  const rename = (id: NodeId) => names.get(id) ?? id;
  const ids = part.nodes.map(({ id }) => rename(id));
  for (const node of part.nodes) {
    const form = storedFormOf(node);
    if (form) perform(formCommand({ ...node, id: rename(node.id) }, renameInForm(form, rename)));
  }
  // The edges of chips follow from the forms.
  const nodes = new Map(part.nodes.map((node) => [node.id, node]));
  const lines = part.edges.filter((edge) => !isFieldEdge(edge, nodes));
  // A block that was copied out of a drawing would otherwise run at once.
  for (const node of document.nodes.length === 0 ? [] : part.nodes)
    if (storedFormOf(node) !== undefined && lines.every(({ to }) => to !== node.id))
      perform({ type: 'set-loose', node: rename(node.id), isLoose: true });
  for (const intent of part.intents ?? [])
    perform({
      ...intent,
      type: 'set-intent',
      node: rename(intent.node),
      subject: intent.kind === 'ends' ? intent.subject : rename(intent.subject),
      isIntended: true,
    });
  const edges = lines.map((edge) => ({
    ...edge,
    from: names.get(edge.from) ?? edge.from,
    to: names.get(edge.to) ?? edge.to,
  }));
  // Conditions are tried first, since they allow joins. The edges are added in their own order.
  const fitting: DagEdge[] = [];
  for (const edge of edges.toSorted(
    (a, b) => Number(a.when === undefined) - Number(b.when === undefined),
  )) {
    const tried = { ...after, edges: [...after.edges, ...fitting] };
    if (refusalOf(tried, callees, edge) === undefined) fitting.push(edge);
  }
  for (const edge of edges) if (fitting.includes(edge)) perform({ type: 'connect', edge });
  for (const note of part.notes ?? [])
    perform({
      ...movedNote(note, shift({ x: 0, y: 0 })),
      type: 'set-note',
      id: freeNoteId(after.notes ?? []),
    });
  const { consistency, timeoutMs } = part;
  // On an empty canvas the paste is the whole DAG.
  if (document.nodes.length === 0 && names.size > 0)
    perform({ type: 'configure', consistency, timeoutMs });
  return { commands, ids, leftOut: edges.length - fitting.length };
}
