/**
 * Checks the conditions on a wait's result when a DAG is saved, and reports errors and warnings
 * (docs/guides/waits.md#answers).
 */
import { isTimeoutEdge, parseCondition } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { DagEdge, DagNode, DagProblem } from './dag.ts';
import { type AnswerSubject, schemaErrorOfCondition } from './declared-answer.ts';
import { edgeText, type NodeWarning } from './edge-warnings.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import type { DagOf } from './signature.ts';
import { takenEdges } from './taken-edges.ts';
import { namesField } from './wait-answers.ts';

/** The wait that gives the result of one call of this node: the node, or the only sink of its sub-DAG. */
function waitBehind(node: DagNode | undefined, dagOf: DagOf, depth = 0): DagNode['wait'] {
  const inner =
    node?.dag === undefined || depth > FLOW_LIMITS.nestingMax ? undefined : dagOf(node.dag);
  if (inner?.nodes.some(({ wait, dag }) => (wait ?? dag) !== undefined) !== true) return node?.wait;
  const [sink, second] = sinksOf(inner);
  const only = second === undefined ? inner.nodes.find(({ id }) => id === sink) : undefined;
  return only?.each === undefined ? waitBehind(only, dagOf, depth + 1) : undefined;
}

function waitsBehind({ nodes }: DagShape, dagOf: DagOf) {
  const bySubDag = new Map<string, DagNode['wait']>();
  for (const node of nodes)
    if (node.dag !== undefined && !bySubDag.has(node.dag))
      bySubDag.set(node.dag, waitBehind(node, dagOf));
  return (node: DagNode) => (node.dag === undefined ? node.wait : bySubDag.get(node.dag));
}

function schemaErrorIn(text: string | undefined, subject: AnswerSubject, isTested: boolean) {
  const parsed = text === undefined ? undefined : parseCondition(text);
  return parsed?.ok === true && parsed.condition.about === 'result'
    ? schemaErrorOfCondition(parsed.condition.expression, subject, isTested)
    : undefined;
}

function timeoutEdgeError({ id, wait, each }: DagNode): string | undefined {
  const remedy = "To match a call that timed out, write `error.type == 'timeout'`";
  if (wait === undefined)
    return `Only a wait can have a \`timeout\` edge, and ${id} is not a wait. ${remedy}`;
  return each === undefined
    ? undefined
    : `${id} has a wait for each item, so it cannot have a \`timeout\` edge. ${remedy}`;
}

export function waitProblems(dag: DagShape, dagOf: DagOf): readonly DagProblem[] {
  const nodes = new Map(dag.nodes.map((node) => [node.id, node]));
  const waitOf = waitsBehind(dag, dagOf);
  const problems: DagProblem[] = [];
  const add = (
    place: { readonly edge: number } | { readonly node: string },
    field: 'when' | 'value' | 'while',
    reason: string | undefined,
  ): void => {
    if (reason !== undefined)
      problems.push({ type: 'invalid-condition', ...place, field, reason, at: 0 });
  };
  for (const node of dag.nodes) {
    const answer = waitOf(node)?.answer;
    const subject = answer && { answer, isList: false, isTimedOut: false };
    add({ node: node.id }, 'while', subject && schemaErrorIn(node.repeat?.while, subject, true));
  }
  for (const [edge, fields] of dag.edges.entries()) {
    const node = nodes.get(fields.from);
    if (node === undefined) continue;
    const isTimedOut = isTimeoutEdge(fields);
    if (isTimedOut) add({ edge }, 'when', timeoutEdgeError(node));
    const answer = waitOf(node)?.answer;
    // A failed item has its error in place of its result.
    if (answer === undefined || node.continueOnError === true) continue;
    const subject = { answer, isList: node.each !== undefined, isTimedOut };
    add({ edge }, 'when', schemaErrorIn(fields.when, subject, true));
    add({ edge }, 'value', schemaErrorIn(fields.value, subject, false));
  }
  return problems;
}

/**
 * Warns about waits without an `answer` whose timeout would be mistaken for an answer: the `null` result
 * takes an edge whose condition tests a field.
 * @param dag is valid
 */
export function timeoutWarningsOf(dag: DagShape, dagOf: DagOf): readonly NodeWarning[] {
  const edgesFrom = Map.groupBy(dag.edges, ({ from }) => from);
  const waitOf = waitsBehind(dag, dagOf);
  return dag.nodes.flatMap((node) => {
    const wait = waitOf(node);
    if (wait === undefined || wait.answer !== undefined) return [];
    const value = node.each === undefined ? 'null' : '[null]';
    const taken = takenEdges(edgesFrom.get(node.id) ?? [], {
      status: 'returned',
      value,
      isTimedOut: true,
    });
    const asking: DagEdge[] = taken.ok ? [...taken.value.keys()] : [];
    return asking
      .filter(({ when }) => when !== undefined && namesField(when))
      .map((edge) => {
        const finding = `If nobody answers ${node.id}, its result is null, and the edge ${edgeText(edge)} is taken.`;
        return {
          node: node.id,
          detail: `${finding} Declare the wait’s "answer", or give it an edge with "when": "timeout".`,
          plain: `${finding} Declare the wait’s answer, or give it an edge for its timeout.`,
        };
      });
  });
}
