/**
 * A node's outputs. The format has conditions on edges; the editor shows the edges of one node that share
 * `when` and `value` as leaving one output. Pure.
 */
import { type DagEdge, type DagNode, isErrorEdge, type NodeId } from '@stormglass/core';
import { OUTPUT_KINDS, outputKindOf, shortExpression } from '../text/conditions.ts';
import { declaredWhensOf, passesQuestion, QUESTION, waitOutcomeOf } from '../text/wait-outcomes.ts';

export type Output = Pick<DagEdge, 'when' | 'value'>;

const outputOf = ({ when, value }: Output) => ({
  ...(when === undefined ? {} : { when }),
  ...(value === undefined ? {} : { value }),
});

/** The id of the output that every node has: its whole result, whenever it succeeds. */
export const RESULT_PORT = 'result:';

/** Has no quotes, because React Flow puts the id of a handle into a selector. */
export const outputId = (output: Output): string =>
  (output.when ?? output.value) === undefined
    ? RESULT_PORT
    : RESULT_PORT + new URLSearchParams(outputOf(output)).toString();

export function outputOfId(id: string): Output {
  const fields = new URLSearchParams(id.slice(RESULT_PORT.length));
  return outputOf({
    when: fields.get('when') ?? undefined,
    value: fields.get('value') ?? undefined,
  });
}

/** The output in a few words, as in `total > 500 → items`. */
const outputText = ({ when, value }: Output): string =>
  shortExpression([when, value].filter((part) => part !== undefined).join(' → ')) || 'result';

const isCondition = (output: Output): boolean => outputKindOf(output) === 'when';

const isAnswer = (node: DagNode | undefined, output: Output): boolean =>
  passesQuestion(node) && output.when !== undefined && !isErrorEdge(output);

type Leaving = Output & Pick<DagEdge, 'parameter'>;

/** The output that an edge leaves. A wait's answers pass on the question, which their dashed lines omit. */
export const outputOfEdge = (node: DagNode | undefined, edge: Leaving): Output =>
  outputOf(
    isAnswer(node, edge) && (edge.parameter ?? edge.value) === undefined
      ? { when: edge.when, value: QUESTION }
      : edge,
  );

/** The edge that leaves an output. A dashed one names a value only if that tells its output apart. */
export function edgeFrom(
  node: DagNode | undefined,
  ends: DagEdge,
  { when, value }: Output,
): DagEdge {
  const isImplied = when === undefined || (isAnswer(node, { when }) && value === QUESTION);
  return {
    ...ends,
    ...outputOf(ends.parameter === undefined && isImplied ? { when } : { when, value }),
  };
}

/** The outputs that a wait has by its declared answer. */
export const declaredOutputsOf = (node: DagNode | undefined): readonly Output[] =>
  declaredWhensOf(node).map((when) => ({ when, value: QUESTION }));

/** The conditions that count in a run. Of the outputs without an edge, only a condition does: for `else`. */
export const whensAmong = (
  added: readonly Output[] = [],
  edges: readonly Output[] = [],
): string[] => [
  ...new Set([...added.filter(isCondition), ...edges].flatMap(({ when }) => when ?? [])),
];

/** The words on an output: `Yes`, `total > 500` or `seats`. */
export function labelAmong(
  node: DagNode | undefined,
  output: Output,
  whens: readonly string[],
): string {
  const { when, value } = output;
  const outcome = waitOutcomeOf(node, when, whens)?.label;
  if (!isAnswer(node, output))
    return outcome === undefined ? outputText(output) : outputText({ when: outcome, value });
  const label = outcome ?? outputText({ when });
  return value === QUESTION ? label : `${label} → ${outputText({ value })}`;
}

/**
 * The plain result, a wait's answers, the outputs that were added, and those that the edges leave. A
 * wait with a condition does not offer its plain result, which would also continue after a No.
 */
export function outputsAmong(
  node: DagNode | undefined,
  added: readonly Output[] = [],
  edges: readonly Leaving[] = [],
): Output[] {
  const own = [...added, ...edges].map((one) => outputOfEdge(node, one));
  const whens = passesQuestion(node) ? whensAmong(added, edges) : [];
  // A stored `else` or another spelling stands for the answer that it means.
  const declared = declaredOutputsOf(node).map((answer) => {
    const label = labelAmong(node, answer, whens);
    return own.find((one) => labelAmong(node, one, whens) === label) ?? answer;
  });
  const distinct = new Map([{}, ...declared, ...own].map((one) => [outputId(one), one]));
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

export const nodeIn = ({ nodes }: WithOutputs, node: NodeId): DagNode | undefined =>
  nodes.find(({ id }) => id === node);

const edgesFrom = ({ edges }: WithOutputs, node: NodeId): readonly DagEdge[] =>
  edges.filter(({ from }) => from === node);

export const outputsOf = (document: WithOutputs, node: NodeId): readonly Output[] =>
  outputsAmong(nodeIn(document, node), document.outputs?.get(node), edgesFrom(document, node));

const whensOf = (document: WithOutputs, node: NodeId): readonly string[] =>
  whensAmong(document.outputs?.get(node), edgesFrom(document, node));

export const outputLabel = (document: WithOutputs, node: NodeId, output: Output): string =>
  labelAmong(nodeIn(document, node), output, whensOf(document, node));

/**
 * The edges as the server must get them. It knows only the conditions that have an edge, so beside one
 * without, `else` is written out. It would otherwise also be taken when that condition holds.
 */
export function edgesToSave(document: WithOutputs): readonly DagEdge[] {
  const { edges, outputs } = document;
  return edges.map((edge) => {
    if (outputs?.has(edge.from) !== true || outputKindOf(edge) !== 'else') return edge;
    const conditions = whensOf(document, edge.from).filter((when) => isCondition({ when }));
    const hasEdge = (when: string) =>
      edges.some((other) => other.from === edge.from && other.when === when);
    return conditions.every(hasEdge) ? edge : { ...edge, when: `!(${conditions.join(' || ')})` };
  });
}

/** The edges that leave one output. */
export function edgesOfOutput(
  document: WithOutputs,
  node: NodeId,
  output: Output,
): readonly DagEdge[] {
  const [source, id] = [nodeIn(document, node), outputId(output)];
  return edgesFrom(document, node).filter((edge) => outputId(outputOfEdge(source, edge)) === id);
}
