/**
 * Turns several nodes into one that runs them as a sub-DAG. It is refused unless, in every possible run,
 * the same nodes run with the same values. Pure.
 */
import {
  type DagEdge,
  type DagName,
  type DagNode,
  hasDefault,
  type NodeId,
  openPorts,
  parametersOfPorts,
  PossibleRuns,
  sinksOf,
  withAllBehind,
  withSubDags,
} from '@stormglass/core';
import { calleeKey, type Callees, type Dags, signatureIn } from '../../base/document/callees.ts';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';
import { edgesToSave } from '../../base/document/outputs.ts';
import { fieldId, type Texts } from '../../base/document/run-form-store.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { namesText } from '../../base/text/phrases.ts';
import { partOf } from '../canvas/clipboard.ts';
import { blockRefusal } from './block-refusal.ts';

export interface Grouping {
  readonly document: DagDocument;
  readonly ids: ReadonlySet<NodeId>;
  readonly callees: Callees | undefined;
  readonly dags: Dags | undefined;
  /** The texts of the DAG's input. */
  readonly texts: Texts;
}

/** The selected nodes with the edges among them, as they would be saved. */
export const groupOf = ({ document, ids }: Pick<Grouping, 'document' | 'ids'>): DagDocument =>
  partOf({ ...document, edges: edgesToSave(document) }, ids);

const signatureFor = (callees: Callees | undefined) => (node: DagNode) =>
  signatureIn(callees)(calleeKey(node));

/** The edges that are left outside, by the edge that each becomes. Those that become equal are one. */
function outerEdgesOf(edges: readonly DagEdge[], ids: ReadonlySet<NodeId>, group: NodeId) {
  const named = (node: NodeId) => (ids.has(node) ? group : node);
  const byKey = new Map<string, readonly [DagEdge, DagEdge]>();
  for (const edge of edges.filter(({ from, to }) => !ids.has(from) || !ids.has(to))) {
    const moved = { ...edge, from: named(edge.from), to: named(edge.to) };
    if (!byKey.has(edgeKey(moved))) byKey.set(edgeKey(moved), [moved, edge]);
  }
  return new Map(byKey.values());
}

/** A sub-DAG has one result, and one failure for all of its nodes. */
function exitRefusal(inner: DagDocument, exits: readonly DagEdge[]): string | undefined {
  const [exit] = exits;
  if (exit === undefined) return undefined;
  const special = exits.find((edge) => ['error', 'timeout'].includes(outputKindOf(edge)));
  if (special !== undefined)
    return `Only a result can leave a sub-DAG, and ${special.to} handles an error or a timeout of ${special.from}. Select ${special.to} too.`;
  const last = sinksOf(inner);
  const early = exits.find(({ from }) => !last.includes(from));
  if (early !== undefined)
    return `A sub-DAG passes on only the result of its last node, but ${early.to} follows ${early.from}. Select ${early.to} too, or leave ${early.from} out.`;
  return last.length > 1
    ? `A sub-DAG passes on one result, but these nodes end in ${namesText(last)}. Select the ` +
        'nodes after them too.'
    : undefined;
}

/** A sub-DAG has one port for all its open ports of one name, and none where an inner edge ends. */
function portRefusal(
  { callees, texts }: Grouping,
  inner: DagDocument,
  entries: readonly DagEdge[],
): string | undefined {
  const joining = entries.find(
    ({ to, parameter }) =>
      parameter !== undefined &&
      inner.edges.some((edge) => edge.to === to && edge.parameter === parameter),
  );
  if (joining !== undefined)
    return `${joining.parameter} of ${joining.to} gets a value from inside and from ${joining.from}. Select ${joining.from} too.`;
  const open = openPorts(inner, signatureFor(callees));
  function feedOf({ node, name }: (typeof open)[number]): string {
    const edges = entries.filter(({ to, parameter }) => to === node && parameter === name);
    const owner = inner.nodes.find(({ id }) => id === node);
    const input = [texts.get(fieldId(node, name))?.trim() ?? '', owner && hasDefault(owner, name)];
    return JSON.stringify(
      edges.length > 0 ? edges.map((edge) => edgeKey({ ...edge, to: '' })) : input,
    );
  }
  for (const [name, [first, ...others]] of Map.groupBy(open, (port) => port.name)) {
    const other = others.find((port) => first !== undefined && feedOf(port) !== feedOf(first));
    if (other !== undefined)
      return `${first?.node} and ${other.node} would share one port ${name}, but get different values. Rename one of the two parameters, or leave one node out.`;
  }
  return undefined;
}

/** A sub-DAG begins when all its edges are decided, so a node could move from before a wait to behind it. */
function waitRefusal({ document, ids, dags }: Grouping): string | undefined {
  const mayWait = ({ wait, dag }: DagNode): boolean =>
    wait !== undefined ||
    (dag !== undefined &&
      [...withSubDags([dag], (name) => dags?.get(name)).values()].some(({ nodes }) =>
        nodes.some((node) => node.wait !== undefined),
      ));
  for (const { id } of document.nodes.filter((node) => !ids.has(node.id) && mayWait(node))) {
    const behind = withAllBehind([id], document);
    const early = [...ids].find((node) => !behind.has(node));
    if (early !== undefined && !behind.isDisjointFrom(ids))
      return `${early} does not wait for ${id}, but would in the sub-DAG. Select ${id} too, or leave ${early} out.`;
  }
  return undefined;
}

/** Compares when each node runs today with when it would, over all outcomes of all nodes. */
function pathRefusal(
  { document, ids, callees }: Grouping,
  inner: DagDocument,
  edges: readonly DagEdge[],
): string | undefined {
  const signatureOf = signatureFor(callees);
  const today = new PossibleRuns({ nodes: document.nodes, edges }, signatureOf);
  const { formulas } = today;
  const group = { id: ':group', dag: '' };
  const moved = outerEdgesOf(edges, ids, group.id);
  const outer = new PossibleRuns(
    {
      nodes: [...document.nodes.filter(({ id }) => !ids.has(id)), group],
      edges: [...moved.keys()],
    },
    (node) =>
      node === group
        ? { parameters: parametersOfPorts(openPorts(inner, signatureOf)) }
        : signatureOf(node),
  );
  const inside = new PossibleRuns(inner, signatureOf);
  const met = (runs: PossibleRuns, node: NodeId) =>
    formulas.all(
      runs
        .needsOf(node)
        .map((need) => today.takesAny(need.edges.map((edge) => moved.get(edge) ?? edge))),
    );
  const begins = met(outer, group.id);
  const handlers = edges.filter(
    (edge) => !ids.has(edge.from) && ids.has(edge.to) && outputKindOf(edge) === 'error',
  );
  const changed = [
    ...[...ids].filter((id) => formulas.and(begins, met(inside, id)) !== today.runs(id)),
    // The sub-DAG's node has a result, and handles an error, whenever it runs.
    ...edges.flatMap(({ from, to }) =>
      ids.has(from) && !ids.has(to) && today.succeeds(from) !== begins ? to : [],
    ),
    ...handlers.flatMap((edge) =>
      formulas.and(today.taken(edge), begins) ===
      formulas.and(today.taken(edge), today.runs(edge.to))
        ? []
        : edge.to,
    ),
  ];
  if (formulas.isExhausted)
    return 'This DAG has too many paths to check that a sub-DAG would do the same.';
  return (
    changed[0] &&
    `A sub-DAG runs or is skipped as a whole, which would change when ${changed[0]} runs. Select the nodes of its condition too, or leave it out.`
  );
}

/** Why the nodes would behave differently as a sub-DAG, and what to do. */
export function groupRefusal(grouping: Grouping): string | undefined {
  const { document, ids } = grouping;
  const edges = edgesToSave(document);
  const inner = partOf({ ...document, edges }, ids);
  const exits = edges.filter(({ from, to }) => ids.has(from) && !ids.has(to));
  const entries = edges.filter(({ from, to }) => !ids.has(from) && ids.has(to));
  return (
    blockRefusal(document.nodes, ids) ??
    exitRefusal(inner, exits) ??
    portRefusal(grouping, inner, entries) ??
    waitRefusal(grouping) ??
    pathRefusal(grouping, inner, edges)
  );
}

/** The commands that put one node in place of the selected ones. */
export function groupCommands(
  { document, ids }: Pick<Grouping, 'document' | 'ids'>,
  node: Pick<DagNode, 'id' | 'repeat'> & { readonly dag: DagName },
): Command[] {
  const places = [...document.places].flatMap(([id, place]) => (ids.has(id) ? place : []));
  const [place = { x: 0, y: 0 }] = places.toSorted((a, b) => a.x - b.x || a.y - b.y);
  // The last node's outputs go with it, so its `else` is written out where a condition has no edge.
  const saved = edgesToSave(document);
  const edges = document.edges.map((edge, at) => (ids.has(edge.from) ? (saved[at] ?? edge) : edge));
  // All edges are drawn again, so that they keep their order: in a join the first counts.
  return [
    { type: 'remove', nodes: [...ids], edges: document.edges.map(edgeKey) },
    { type: 'add-node', ...node, place },
    ...[...outerEdgesOf(edges, ids, node.id).keys()].map((edge): Command => ({
      type: 'connect',
      edge,
    })),
  ];
}

/** The input, in which the new node has the texts of the selected ones. Theirs stay, for Undo. */
export function textsAfter({ texts, callees, ...selection }: Grouping, group: NodeId): Texts {
  const moved = openPorts(groupOf(selection), signatureFor(callees)).flatMap(({ node, name }) => {
    const text = texts.get(fieldId(node, name));
    return text === undefined ? [] : [[fieldId(group, name), text] as const];
  });
  return new Map([...texts, ...moved]);
}
