/** The differences between two versions of a DAG. Pure. */
import type { DagDetail } from '@stormglass/contract';
import {
  calleeOf,
  canonicalJson,
  compareTexts,
  type DagEdge,
  type DagNode,
  type FunctionName,
  intentOf,
  isCornerName,
  isNoteName,
  settingLinesOf,
} from '@stormglass/core';

export type Change = 'same' | 'added' | 'removed' | 'changed';

interface NodeChange {
  /** As the later version has it, unless it was removed. */
  readonly node: DagNode;
  readonly change: Change;
  /** The node's function, or `old → new` if it was replaced. */
  readonly note: string;
}

/** The nodes and edges of both versions. */
export interface DagChanges {
  readonly nodes: readonly NodeChange[];
  readonly edges: readonly (DagEdge & { readonly change: Change })[];
  /** The places of the later version. */
  readonly layout: DagDetail['layout'];
}

export const edgeText = ({ from, to, parameter, when, value, required }: DagEdge): string =>
  [
    parameter === undefined ? `${from} → ${to}` : `${from} → ${to}.${parameter}`,
    ...(when === undefined ? [] : [`when ${when}`]),
    ...(value === undefined ? [] : [`with ${value}`]),
    ...(required === undefined ? [] : [required ? '(required)' : '(not required)']),
  ].join(' ');

const calleeText = (node: DagNode): string =>
  node.dag === undefined ? calleeOf(node) : `the DAG ${node.dag}`;

/** A line for each field of the node beside its id and what it calls. */
function optionLines({ id, function: _function, dag: _dag, ...options }: DagNode): string[] {
  return Object.entries(options).flatMap(([field, value]) =>
    value === undefined ? [] : `node ${id} has ${field} ${canonicalJson(value)}`,
  );
}

/** `edited` names the functions whose code has changed. */
export function dagChangesOf(
  before: DagDetail,
  after: DagDetail,
  edited: readonly FunctionName[],
): DagChanges {
  const earlier = new Set(before.nodes.map(({ id }) => id));
  const later = new Map(after.nodes.map((node) => [node.id, node]));
  const earlierEdges = new Set(before.edges.map(edgeText));
  const laterEdges = new Set(after.edges.map(edgeText));
  return {
    layout: after.layout,
    nodes: [
      ...before.nodes.map((node): NodeChange => {
        const [next, note] = [later.get(node.id), calleeText(node)];
        if (next === undefined) return { node, change: 'removed', note };
        if (calleeText(next) !== note)
          return { node: next, change: 'changed', note: `${note} → ${calleeText(next)}` };
        const isEdited = node.dag === undefined && edited.includes(calleeOf(node));
        const isChanged = isEdited || canonicalJson(node) !== canonicalJson(next);
        return { node: next, change: isChanged ? 'changed' : 'same', note };
      }),
      ...after.nodes
        .filter(({ id }) => !earlier.has(id))
        .map((node): NodeChange => ({ node, change: 'added', note: calleeText(node) })),
    ],
    edges: [
      ...before.edges.map(
        (edge) =>
          ({ ...edge, change: laterEdges.has(edgeText(edge)) ? 'same' : 'removed' }) as const,
      ),
      ...after.edges
        .filter((edge) => !earlierEdges.has(edgeText(edge)))
        .map((edge) => ({ ...edge, change: 'added' }) as const),
    ],
  };
}

/** One fact a line, sorted, so that a diff shows no change where only the order differs. */
export function dagText(dag: DagDetail): string {
  const { nodes, edges, consistency, timeoutMs, layout = {} } = dag;
  return [
    consistency === undefined ? [] : [`level ${consistency}`],
    timeoutMs === undefined ? [] : [`timeout ${timeoutMs} ms`],
    settingLinesOf(dag),
    nodes.flatMap((node) => [`node ${node.id} calls ${calleeText(node)}`, ...optionLines(node)]),
    edges.map((edge) => `edge ${edgeText(edge)}`),
    Object.entries(layout).map(([id, { x, y }]) =>
      intentOf(id) !== undefined
        ? `intended ${id.slice(1)}`
        : `${isNoteName(id) || isCornerName(id) ? `note ${JSON.stringify(id)}` : `place ${id}`} at ${x}, ${y}`,
    ),
  ]
    .flatMap((lines) => lines.toSorted(compareTexts))
    .join('\n');
}
