/**
 * Nodes as text: a copy is a DAG as `PUT /dags/<name>` takes it, so it can go into a chat, a file, another
 * studio, and back. Pure.
 */
import {
  type DagEdge,
  type DagNode,
  freeNoteId,
  hasDefault,
  type NodeId,
  type NodePlace,
  settingsOf,
} from '@stormglass/core';
import { type Card, drawingOf } from '../../base/blocks/drawing.ts';
import { seenPrefixOf, withNewSeenPrefix } from '../../base/document/box-nodes.ts';
import { calleeKey, type Callees } from '../../base/document/callees.ts';
import { applyGesture, type Command } from '../../base/document/command.ts';
import { type DagDocument, EMPTY_DOCUMENT, toDagBody } from '../../base/document/document.ts';
import { isFieldEdge } from '../../base/document/field-edges.ts';
import { withRenamedChips } from '../../base/document/form-renames.ts';
import { type Form, FORM_PORT, storedFormOf } from '../../base/document/forms.ts';
import { lostChipsOf, unfilledCommand } from '../../base/document/port-chips.ts';
import { idBeside, reservedIds, takenIds } from '../../base/document/unused-node-id.ts';
import { askLateCommands, hasCode, outerCard, setLoose } from '../drawing/line-edits.ts';
import { Sketch } from '../drawing/sketch.ts';
import { refusalOf } from './connection-rule.ts';
import { movedNote } from './note-geometry.ts';
import { freeShift } from './placement.ts';
import { rowCommands, rowOf } from '../drawing/form-edits.ts';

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

/** One block of a box is copied alone. Whatever else a box holds stands for the box. */
export function copiedCards(sketch: Sketch, ids: Iterable<string>): Card[] {
  const cards = [...ids].flatMap((id) => sketch.card(id) ?? []);
  if (cards.length === 1 && cards[0]?.form !== undefined) return cards;
  return [...new Set(cards.flatMap(({ id }) => outerCard(sketch, id) ?? []))];
}

/** A block of a box has no node, so its copy is a row of one. */
function innerCopyOf(card: Card): DagDocument {
  const { id, node } = card;
  const row = { block: 'row', row: rowOf(card).filter((step) => step.id === id) };
  return { ...EMPTY_DOCUMENT, nodes: [{ ...node, arguments: { [FORM_PORT]: row } }] };
}

/** A block that was copied from a box, with the name by which that box remembers its requests. */
export interface InnerBlock {
  readonly form: Form;
  readonly firstId: NodeId;
}

/** The block, if these nodes are the copy of one in a box. */
export function innerBlockOf(nodes: readonly DagNode[]): InnerBlock | undefined {
  const stored = nodes.length === 1 ? storedFormOf(nodes[0]) : undefined;
  const [only, second] = stored?.block === 'row' ? stored.row : [];
  if (only === undefined || second !== undefined) return undefined;
  const { id, firstId = id, ...form } = only;
  return { form, firstId };
}

/** Gives a pasted block the memory of its original, if that is no longer in the box. */
export function movedBlockCommands(
  sketch: Sketch,
  id: NodeId,
  firstId: NodeId,
): readonly Command[] {
  const card = sketch.card(id);
  if (card?.box === undefined) return [];
  const row = rowOf(card);
  if (row.some((step) => (step.firstId ?? step.id) === firstId)) return [];
  const moved = row.map((step) => (step.id === id ? { ...step, firstId } : step));
  const commands = rowCommands(sketch, card, moved);
  return typeof commands === 'string' ? [] : commands;
}

/** The node of the query and the headers comes with its chips. */
export function copyOf(sketch: Sketch, ids: Iterable<string>): DagDocument {
  const cards = copiedCards(sketch, ids);
  if (cards[0]?.box !== undefined) return innerCopyOf(cards[0]);
  const nodes = new Set(cards.flatMap((card) => card.nodes));
  const { parts } = sketch.drawing.start;
  if (parts && reservedIds(partOf(sketch.document, nodes)).has(parts.id)) nodes.add(parts.id);
  const part = partOf(sketch.document, nodes);
  // Without the lines between a chip and its source, its edge would be a line that nobody has drawn.
  const lost = lostChipsOf(sketch.drawing.portChips, part);
  return { ...part, edges: part.edges.filter((edge) => !lost.includes(edge)) };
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

/** A DAG has one start, so the nodes of the part's start stand for those that the document has. */
function sharedIdsOf(document: DagDocument, part: DagDocument): Map<NodeId, NodeId> {
  const [own, other] = [drawingOf(document).start, drawingOf(part).start];
  return new Map(
    (['receiver', 'parts'] as const).flatMap((kind) => {
      const [from, to] = [other[kind], own[kind]];
      return from && to ? [[from.id, to.id] as const] : [];
    }),
  );
}

/** Each new name differs from all that the document and the part have, or name in a chip. */
function newNamesOf(document: DagDocument, part: DagDocument): Map<NodeId, NodeId> {
  const names = new Map<NodeId, NodeId>();
  const here = reservedIds(document);
  const all = new Set([...here, ...reservedIds(part)]);
  for (const id of takenIds(part)) {
    const name = here.has(id) ? idBeside(all, id) : id;
    names.set(id, name);
    all.add(name);
  }
  // A start's node gives the chips of an earlier one their source again.
  const { receiver, parts } = drawingOf(part).start;
  for (const node of [receiver, parts])
    if (node && !takenIds(document).has(node.id)) names.set(node.id, node.id);
  return names;
}

/** The ports in which a function or a sub-DAG needs a value. */
function neededPortsOf(node: DagNode, callees: Callees | undefined): string[] {
  const { parameters = [], optional = [] } = callees?.get(calleeKey(node)) ?? {};
  return parameters.filter((port) => !optional.includes(port));
}

/** Among blocks, copied cards would otherwise run immediately, and on values of the caller. */
function apartCommands(sketch: Sketch, ids: readonly NodeId[]): Command[] {
  const { document, drawing, callees } = sketch;
  const cards = drawing.cards.filter(({ id }) => ids.includes(id));
  const isFirst = ({ id }: Card) =>
    drawing.lines.every(({ to, edges }) => to !== id || edges.length === 0);
  const open = cards
    .flatMap((card) => [card, ...card.row])
    .filter((card) => drawing.hasBlocks && hasCode(card))
    .flatMap(({ node }) =>
      neededPortsOf(node, callees)
        .filter((port) => !hasDefault(node, port))
        .filter(
          (port) => !document.edges.some((edge) => edge.to === node.id && edge.parameter === port),
        )
        .map((port) => ({ node: node.id, port })),
    );
  return [
    ...cards
      .filter((card) => isFirst(card) && drawing.hasBlocks)
      .map(({ id }) => setLoose(id, true)),
    ...(open.length === 0 ? [] : [unfilledCommand([...(document.unfilled ?? []), ...open])]),
  ];
}

/**
 * The commands that add a copied part under unused ids, at a free place. Invalid connections, which
 * hand-written text may have, are left out.
 * @param earlier the document's earlier states. A box that was cut from one of them keeps its memory
 */
export function pasteOf(
  document: DagDocument,
  part: DagDocument,
  callees: Callees | undefined,
  earlier: readonly DagDocument[] = [],
): Paste {
  const isMoved = (node: DagNode): boolean => {
    const has = ({ nodes }: DagDocument) =>
      nodes.some((one) => seenPrefixOf(one) === seenPrefixOf(node));
    return !has(document) && earlier.some(has);
  };
  const shift = freeShift(document, [...part.places.values()]);
  const [shared, names] = [sharedIdsOf(document, part), newNamesOf(document, part)];
  const rename = (id: NodeId) => shared.get(id) ?? names.get(id) ?? id;
  const commands: Command[] = [];
  let after = document;
  const perform = (command: Command): void => {
    commands.push(command);
    after = applyGesture(after, { label: '', commands: [command] });
  };
  const added = part.nodes.filter(({ id }) => !shared.has(id));
  for (const node of added) {
    const [id, place]: [NodeId, NodePlace] = [
      rename(node.id),
      part.places.get(node.id) ?? { x: 0, y: 0 },
    ];
    const renamed = withRenamedChips(node, rename);
    perform({
      ...(isMoved(node) ? renamed : withNewSeenPrefix(renamed)),
      type: 'add-node',
      id,
      place: shift(place),
    });
  }
  const ids = added.map(({ id }) => rename(id));
  // The edges of chips follow from the forms.
  const nodes = new Map(part.nodes.map((node) => [node.id, node]));
  const lines = part.edges.filter((edge) => !isFieldEdge(edge, nodes));
  for (const intent of part.intents ?? [])
    perform({
      ...intent,
      type: 'set-intent',
      node: rename(intent.node),
      subject: intent.kind === 'ends' ? intent.subject : rename(intent.subject),
      isIntended: true,
    });
  const edges = lines.map((edge) => ({ ...edge, from: rename(edge.from), to: rename(edge.to) }));
  // Conditions are tried first, since they allow joins. The edges are added in their own order.
  const fitting: DagEdge[] = [];
  for (const edge of edges.toSorted(
    (a, b) => Number(a.when === undefined) - Number(b.when === undefined),
  )) {
    const tried = { ...after, edges: [...after.edges, ...fitting] };
    if (refusalOf(tried, callees, edge) === undefined) fitting.push(edge);
  }
  for (const edge of edges) if (fitting.includes(edge)) perform({ type: 'connect', edge });
  for (const command of ids.flatMap((id) => askLateCommands(after, id))) perform(command);
  for (const note of part.notes ?? [])
    perform({
      ...movedNote(note, shift({ x: 0, y: 0 })),
      type: 'set-note',
      id: freeNoteId(after.notes ?? []),
    });
  const { consistency, timeoutMs } = part;
  // On an empty canvas the paste is the whole DAG.
  if (document.nodes.length === 0 && ids.length > 0)
    perform({ type: 'configure', consistency, timeoutMs, ...settingsOf(part) });
  else commands.push(...apartCommands(new Sketch(after, callees, undefined), ids));
  return { commands, ids, leftOut: edges.length - fitting.length };
}
