/**
 * Checks the conditions on a wait's result when a DAG is saved, and whether anything reads
 * its answer (docs/guides/waits.md#answers).
 */
import { isErrorEdge, isTimeoutEdge, parseCondition } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { DagEdge, DagNode, DagProblem } from './dag.ts';
import {
  answerFieldOf,
  type AnswerSubject,
  answerValuesOf,
  schemaErrorOfCondition,
} from './declared-answer.ts';
import type { NodeWarning } from './edge-warnings.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { NEVER } from './formulas.ts';
import { PossibleRuns } from './possible-runs.ts';
import type { DagOf, SignatureOf } from './signature.ts';
import { resultPathsIn } from './wait-answers.ts';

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
 * Finds the waits after which the DAG goes on in the same way for every declared answer, so that No would do
 * what Yes does.
 * @param dag is valid
 */
export function unreadAnswersOf(
  dag: DagShape,
  signatureOf: SignatureOf,
  dagOf: DagOf,
): readonly NodeWarning[] {
  const edgesFrom = Map.groupBy(dag.edges, ({ from }) => from);
  const waitOf = waitsBehind(dag, dagOf);
  let possible: PossibleRuns | undefined;
  // An edge may bring a value to a node that runs only if the wait times out or fails.
  const leadsOn = (edge: DagEdge): boolean => {
    possible ??= new PossibleRuns(dag, signatureOf);
    const { formulas } = possible;
    const taken = possible.taken(edge);
    const isExcluded = taken !== NEVER && formulas.and(taken, possible.runs(edge.to)) === NEVER;
    return !isExcluded || formulas.isExhausted;
  };
  return dag.nodes.flatMap((node) => {
    const { id } = node;
    const answer = waitOf(node)?.answer;
    const onward = edgesFrom.get(id)?.filter((edge) => !isErrorEdge(edge) && !isTimeoutEdge(edge));
    if (answer === undefined || answerValuesOf(answer).length < 2 || !onward?.length) return [];
    const field = answerFieldOf(answer);
    const reads = (text: string | undefined, isOfList: boolean): boolean =>
      text !== undefined &&
      resultPathsIn(text).some((path) => (path[isOfList ? 1 : 0] ?? field) === field);
    const isList = node.each !== undefined;
    const isRead =
      reads(node.repeat?.while, false) ||
      onward.some(
        ({ when, parameter, value = 'result' }) =>
          reads(when, isList) || (parameter !== undefined && reads(value, isList)),
      );
    const next = isRead ? undefined : onward.find(leadsOn);
    if (next === undefined) return [];
    const detail = `Nothing reads the answer of ${id}, so ${next.to} runs after every answer.`;
    return { node: id, detail };
  });
}
