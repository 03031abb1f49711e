/**
 * A node's outputs. The format has conditions on edges; the editor shows the edges of one node that share
 * `when` and `value` as leaving one output. Pure.
 */
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import { OUTPUT_KINDS, outputKindOf, shortExpression } from '../text/conditions.ts';

export type Output = Pick<DagEdge, 'when' | 'value'>;

export const outputOf = ({ when, value }: Output) => ({
  ...(when === undefined ? {} : { when }),
  ...(value === undefined ? {} : { value }),
});

/** The id of the output that every node has: its whole result, whenever it succeeds. */
export const RESULT_PORT = 'result:';

/** Has no quotes, because React Flow puts the id of a handle into a selector. */
export const outputId = (output: Output): string =>
  RESULT_PORT + new URLSearchParams(outputOf(output)).toString();

export function outputOfId(id: string): Output {
  const fields = new URLSearchParams(id.slice(RESULT_PORT.length));
  return outputOf({
    when: fields.get('when') ?? undefined,
    value: fields.get('value') ?? undefined,
  });
}

/** The output in a few words, as in `total > 500 → items`. */
export const outputText = ({ when, value }: Output): string =>
  shortExpression([when, value].filter((part) => part !== undefined).join(' → ')) || 'result';

const isCondition = (output: Output): boolean => outputKindOf(output) === 'when';

/**
 * The plain result, the outputs that were added, and those that the edges leave. A wait with a condition
 * does not offer its plain result, which would also go on after a No.
 */
export function outputsAmong(
  node: DagNode | undefined,
  added: readonly Output[] = [],
  edges: readonly Output[] = [],
): Output[] {
  const distinct = new Map([{}, ...added, ...edges].map((one) => [outputId(one), outputOf(one)]));
  const isAsking = node?.wait !== undefined && [...distinct.values()].some(isCondition);
  if (isAsking && edges.every((edge) => outputId(edge) !== RESULT_PORT))
    distinct.delete(RESULT_PORT);
  const rank = (output: Output) => OUTPUT_KINDS.indexOf(outputKindOf(output));
  return [...distinct.values()].toSorted((a, b) => rank(a) - rank(b));
}

export interface WithOutputs {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
  /** Outputs that were added in this browser. One without an edge is not saved. */
  readonly outputs?: ReadonlyMap<NodeId, readonly Output[]> | undefined;
}

export const outputsOf = (
  { nodes, edges, outputs }: WithOutputs,
  node: NodeId,
): readonly Output[] =>
  outputsAmong(
    nodes.find(({ id }) => id === node),
    outputs?.get(node),
    edges.filter(({ from }) => from === node),
  );

/** The output that a link leaves if the user has named only the node. */
export const firstOutputOf = (document: WithOutputs, node: NodeId): Output =>
  outputsOf(document, node)[0] ?? {};

/** Whether the output is one of a wait's answers, such as `ok`. */
export const isAnswer = (
  { nodes }: WithOutputs,
  source: Output & { readonly node: NodeId },
): boolean =>
  source.when !== undefined &&
  source.value === undefined &&
  nodes.some(({ id, wait }) => id === source.node && wait !== undefined);

/**
 * The edges as the server must get them. It knows only the conditions that have an edge, so beside one
 * without, `else` is written out. It would otherwise also be taken when that condition holds.
 */
export function edgesToSave(document: WithOutputs): readonly DagEdge[] {
  const { edges, outputs } = document;
  return edges.map((edge) => {
    if (outputs?.has(edge.from) !== true || outputKindOf(edge) !== 'else') return edge;
    const conditions = outputsOf(document, edge.from)
      .filter(isCondition)
      .map(({ when }) => when);
    const hasEdge = (when?: string) =>
      edges.some((one) => one.from === edge.from && one.when === when);
    return conditions.every(hasEdge) ? edge : { ...edge, when: `!(${conditions.join(' || ')})` };
  });
}

export const leaves = (edge: DagEdge, node: NodeId, output: Output): boolean =>
  edge.from === node && edge.when === output.when && edge.value === output.value;
