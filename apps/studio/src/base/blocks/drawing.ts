/**
 * A DAG as its author sees it: one start, cards, and lines that say "after". The edges that only bring the
 * fields of chips are no lines, and the three nodes of a *For each* are one card. Pure.
 */
import type { DagEdge, DagNode, NodeId, SignatureOf } from '@stormglass/core';
import { isStartNode } from '../document/block-functions.ts';
import { isFieldEdge, Precedence } from '../document/field-edges.ts';
import { isChip, isFieldChip, originOf, type FormValue } from '../document/form-values.ts';
import { type Form, type FormBlock, type RowForm, storedFormOf } from '../document/forms.ts';
import { type Output, outputId, outputOfEdge } from '../document/outputs.ts';
import { hiddenEdgesOf } from './hidden-edges.ts';
import { type Outcome, outcomesOf } from './outcomes.ts';
import { hasOwnCode, type Program } from './program.ts';
import { definitionOf } from './kinds/table.ts';

/** The id of the start's card. No node can have it. */
export const START = '@start';

export type CardKind = FormBlock | 'wait' | 'function' | 'dag';

export interface Card {
  /** The name of the card, of its fields' source, and of the node that its lines leave. */
  readonly id: NodeId;
  readonly kind: CardKind;
  /** The node with its options, such as tries. Of a box and the blocks in it, that with `each`. */
  readonly node: DagNode;
  /** The node into which its lines lead. */
  readonly entry: NodeId;
  /** All of its stored nodes. None for a block in a box. */
  readonly nodes: readonly NodeId[];
  /** Absent if it has ports instead: a function, a sub-DAG or a wait. */
  readonly form: Form | undefined;
  /** The blocks of a *For each*, or the one function or sub-DAG that it holds. */
  readonly row: readonly Card[];
  /** The *For each* that holds it. */
  readonly box: NodeId | undefined;
  /** Its ways out. A plain one has no label, and a *Respond* has none at all. */
  readonly outcomes: readonly Outcome[];
  /** False for a grey card. */
  readonly isReached: boolean;
}

/** False for a card whose result says nothing new. */
export function hasFields({ form, box }: Card): boolean {
  if (form === undefined) return true;
  const effects = definitionOf(form).effects(form);
  // What an item sees of a merged key depends on the items beside it.
  return effects.hasFields && (box === undefined || effects.merges === undefined);
}

export interface Line {
  /** Unique, and the same for as long as the line has the same ends. */
  readonly key: string;
  /** A card or `START`. */
  readonly from: string;
  readonly output: Output;
  readonly to: NodeId;
  /** The port that it fills, on a card with ports. */
  readonly port: string | undefined;
  /** Its stored edges. None if it only shows that a card hangs on the start. */
  readonly edges: readonly DagEdge[];
}

export interface Start {
  /** The node `request`, which gives a request's fields. It has the start's place. */
  readonly receiver: DagNode | undefined;
  /** The node that gives the request's query and headers, while a chip uses them. */
  readonly parts: DagNode | undefined;
}

export interface Drawing {
  readonly start: Start;
  /** Without the blocks in boxes. */
  readonly cards: readonly Card[];
  readonly lines: readonly Line[];
  /** Each card by its id, also those in boxes. */
  readonly cardById: ReadonlyMap<string, Card>;
  /** The id of the card, or `START`, of each stored node. */
  readonly ownerOf: ReadonlyMap<NodeId, string>;
  /** The edges into ports that are drawn as a chip alone, since other lines imply them. */
  readonly portChips: ReadonlySet<DagEdge>;
  readonly hasBlocks: boolean;
  /** Which stored nodes come before which, by lines. */
  readonly precedence: Precedence;
}

export interface Drawn extends Program {
  readonly outputs?: ReadonlyMap<NodeId, readonly Output[]> | undefined;
  /** The nodes that hang on no start while they have no line. */
  readonly loose?: readonly NodeId[] | undefined;
}

const nodeOfChip = (value: FormValue): NodeId | undefined =>
  isChip(value) && isFieldChip(value) ? originOf(value).node : undefined;

type Bare = Omit<Card, 'outcomes' | 'isReached'>;

function plainCard(node: DagNode): Bare {
  const { id } = node;
  const card = { id, node, entry: id, nodes: [id], row: [], box: undefined };
  if (node.function === undefined)
    return { ...card, kind: node.dag === undefined ? 'wait' : 'dag', form: undefined };
  const stored = storedFormOf(node);
  if (stored !== undefined && stored.block !== 'each') {
    const { from: _from, ofCaller: _ofCaller, catchesFields: _catches, ...form } = stored;
    if (form.block !== 'row' && form.block !== 'count' && form.block !== 'parts')
      return { ...card, kind: form.block, form };
  }
  return { ...card, kind: 'function', form: undefined };
}

/** `undefined` unless the node counts for a whole *For each*. */
function boxOf(count: DagNode, drawn: Drawn): Bare | undefined {
  const form = storedFormOf(count);
  if (form?.block !== 'count') return undefined;
  const [list, node] = [form.items, form.results].map((value) =>
    drawn.nodes.find(({ id }) => id === nodeOfChip(value)),
  );
  const [filter, played] = [storedFormOf(list), storedFormOf(node)];
  if (list === undefined || node === undefined || filter?.block !== 'each') return undefined;
  const inner = { node, entry: node.id, nodes: [], row: [], box: count.id };
  const cardOf = ({ id, firstId: _firstId, ...rowForm }: RowForm): Bare => ({
    ...inner,
    id,
    kind: rowForm.block,
    form: rowForm,
  });
  const row =
    played?.block === 'row'
      ? played.row.map(cardOf)
      : [{ ...plainCard(node), nodes: [], box: count.id }];
  const { from: _from, ofCaller: _ofCaller, mayFail: _mayFail, ...shown } = filter;
  return {
    ...{ id: count.id, kind: 'each', node, entry: list.id, box: undefined },
    nodes: [list.id, node.id, count.id],
    form: shown,
    row: row.map((one) => ({ ...one, outcomes: [], isReached: true })),
  };
}

function startOf(drawn: Drawn): Start {
  const fed = new Set(drawn.edges.map(({ to }) => to));
  const first = drawn.nodes.filter(({ id }) => !fed.has(id));
  return {
    receiver: first.find((node) => isStartNode(node) && !hasOwnCode(node, drawn)),
    parts: first.find((node) => storedFormOf(node)?.block === 'parts'),
  };
}

/** The edges of one output between two cards are one line for each port, or else one to the card. */
function linesOf(
  edges: readonly DagEdge[],
  cards: ReadonlyMap<string, Bare>,
  ownerOf: ReadonlyMap<NodeId, string>,
  nodes: ReadonlyMap<NodeId, DagNode>,
): Line[] {
  const groups = Map.groupBy(edges, ({ from, to, when }) => JSON.stringify([from, to, when]));
  return [...groups.values()].flatMap((group) => {
    const [from = '', to = ''] = [group[0]?.from, group[0]?.to].map((id) => ownerOf.get(id ?? ''));
    const card = cards.get(to);
    const hasPorts = card?.kind === 'function' || card?.kind === 'dag';
    const filling = group.filter(({ parameter }) => hasPorts && parameter !== undefined);
    const rest = group.filter((edge) => !filling.includes(edge));
    const parts =
      filling.length === 0 ? [rest] : filling.map((one, at) => [one, ...(at === 0 ? rest : [])]);
    return parts.flatMap((own): Line | [] => {
      const [edge] = own;
      if (edge === undefined) return [];
      const port = hasPorts ? edge.parameter : undefined;
      const plain = own.find(({ parameter }) => parameter === port) ?? { when: edge.when };
      const output = outputOfEdge(nodes.get(edge.from), plain);
      const key = `${to}:${port ?? ''}:${from}:${outputId(output)}`;
      return { key, from, output, to, port, edges: own };
    });
  });
}

function reachedCards(lines: readonly Line[]): ReadonlySet<string> {
  const leaving = Map.groupBy(lines, ({ from }) => from);
  const reached = new Set([START]);
  for (const id of reached) for (const { to } of leaving.get(id) ?? []) reached.add(to);
  return reached;
}

export function drawingOf(drawn: Drawn, signatureOf?: SignatureOf): Drawing {
  const start = startOf(drawn);
  const nodes = new Map(drawn.nodes.map((node) => [node.id, node]));
  const boxes = new Map(
    drawn.nodes.flatMap((node) => boxOf(node, drawn) ?? []).map((one) => [one.id, one]),
  );
  const ownerOf = new Map<NodeId, string>([
    ...drawn.nodes.map(({ id }) => [id, id] as const),
    ...[...boxes.values()].flatMap((box) => box.nodes.map((id) => [id, box.id] as const)),
    ...[start.receiver, start.parts].flatMap((node) => (node ? [[node.id, START] as const] : [])),
  ]);
  const bare = new Map(
    drawn.nodes
      .filter(({ id }) => ownerOf.get(id) === id)
      .map((node) => [node.id, boxes.get(node.id) ?? plainCard(node)]),
  );
  const hasBlocks =
    start.receiver !== undefined ||
    [...bare.values()].some(({ kind }) => !['function', 'dag', 'wait'].includes(kind));
  const precedence = new Precedence(drawn);
  const between = drawn.edges.filter(
    (edge) => !isFieldEdge(edge, nodes) && ownerOf.get(edge.from) !== ownerOf.get(edge.to),
  );
  const implied = between.filter(
    (edge) => (hasBlocks || edge.required === false) && precedence.isImplied(edge),
  );
  const portChips = hiddenEdgesOf(drawn, precedence, implied, signatureOf);
  const stored = linesOf(
    between.filter((edge) => !portChips.has(edge)),
    bare,
    ownerOf,
    nodes,
  );
  const fed = new Set([...stored.map(({ to }) => to), ...(drawn.loose ?? [])]);
  const hanging = [...bare.keys()]
    .filter((id) => !fed.has(id))
    .map((to) => ({
      key: `${to}::${START}`,
      from: START,
      output: {},
      to,
      port: undefined,
      edges: [],
    }));
  const lines = [...hanging, ...stored];
  const [reached, leaving] = [reachedCards(lines), Map.groupBy(lines, ({ from }) => from)];
  const cards = [...bare.values()].map((card): Card => {
    const isReached = reached.has(card.id);
    return {
      ...card,
      isReached,
      row: card.row.map((one) => ({ ...one, isReached })),
      outcomes: outcomesOf(card, leaving.get(card.id) ?? [], drawn),
    };
  });
  const cardById = new Map(
    cards.flatMap((card) => [card, ...card.row]).map((one) => [one.id, one]),
  );
  return { start, cards, lines, cardById, ownerOf, portChips, hasBlocks, precedence };
}
