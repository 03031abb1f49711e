/**
 * A node's outputs. The format has conditions on edges; the editor shows the edges of one node that share
 * `when` and `value` as leaving one output. Pure.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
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

/** The plain result, the outputs that were added, and those that the edges leave. */
export function outputsAmong(
  added: readonly Output[] = [],
  edges: readonly Output[] = [],
): Output[] {
  const distinct = new Map([{}, ...added, ...edges].map((one) => [outputId(one), outputOf(one)]));
  const rank = (output: Output) => OUTPUT_KINDS.indexOf(outputKindOf(output));
  return [...distinct.values()].toSorted((a, b) => rank(a) - rank(b));
}

export interface WithOutputs {
  readonly edges: readonly DagEdge[];
  /** Outputs that were added in this browser. One without an edge means nothing, and is not saved. */
  readonly outputs?: ReadonlyMap<NodeId, readonly Output[]> | undefined;
}

export const outputsOf = ({ edges, outputs }: WithOutputs, node: NodeId): readonly Output[] =>
  outputsAmong(
    outputs?.get(node),
    edges.filter(({ from }) => from === node),
  );

export const leaves = (edge: DagEdge, node: NodeId, output: Output): boolean =>
  edge.from === node && edge.when === output.when && edge.value === output.value;
