/**
 * Finds sub-DAG nodes with surprising behavior: the node's timeout does not count the sub-DAG's waits, or the
 * shape of its result varies between runs (docs/guides/flows.md#warnings).
 */
import type { DagName } from '../base/ids.ts';
import { isErrorEdge } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { DagEdge, SubDagNode } from './dag.ts';
import { listText, type NodeWarning } from './edge-warnings.ts';
import { NEVER } from './formulas.ts';
import { PossibleRuns } from './possible-runs.ts';
import type { DagOf, SignatureOf } from './signature.ts';

/**
 * Whether exactly one sink succeeds in some runs, and several in others.
 */
function hasTwoShapes(dag: DagShape, signatureOf: SignatureOf): boolean {
  const sinks = sinksOf(dag);
  if (sinks.length < 2) return false;
  const possible = new PossibleRuns(dag, signatureOf);
  const { formulas } = possible;
  let [some, several] = [NEVER, NEVER];
  for (const sink of sinks) {
    const succeeds = possible.succeeds(sink);
    several = formulas.or(several, formulas.and(some, succeeds));
    some = formulas.or(some, succeeds);
  }
  return several !== NEVER && some !== several && !formulas.isExhausted;
}

function isResultUsed({ repeat }: SubDagNode, outgoing: readonly DagEdge[]): boolean {
  const onward = outgoing.filter((edge) => !isErrorEdge(edge));
  return (
    repeat !== undefined || onward.some(({ parameter, when }) => (parameter ?? when) !== undefined)
  );
}

/** The nodes whose edges or rounds would get a sink's value in one run, and an object in another. */
export function twoShapesOf(
  { nodes, edges }: DagShape,
  signatureOf: SignatureOf,
  dagOf: DagOf,
): readonly NodeWarning[] {
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const known = new Map<DagName, boolean>();
  return nodes.flatMap((node) => {
    if (node.dag === undefined) return [];
    const inner = dagOf(node.dag);
    if (inner === undefined || !isResultUsed(node, outgoing.get(node.id) ?? [])) return [];
    known.set(node.dag, known.get(node.dag) ?? hasTwoShapes(inner, signatureOf));
    const detail =
      `The result of ${node.id} has two possible shapes. If only one of the sinks ` +
      `${listText(sinksOf(inner))} of the DAG ${node.dag} succeeds, the result is that sink's ` +
      'value. If several succeed, it is an object keyed by their names.';
    return known.get(node.dag) === true ? { node: node.id, detail } : [];
  });
}

/** @param waits whether a sub-DAG has a wait; `false` for one that should not be checked */
export const subDagWarningsOf = (
  { nodes }: DagShape,
  waits: (name: DagName) => boolean,
): readonly NodeWarning[] =>
  nodes.flatMap(({ id, dag, timeoutMs }) => {
    if (dag === undefined || timeoutMs === undefined || !waits(dag)) return [];
    const words = `does not count the waits in the DAG ${dag}, and restarts after each wait. To limit a wait,`;
    return {
      node: id,
      detail: `"timeoutMs" of ${id} ${words} set "timeoutMs" inside its "wait".`,
      plain: `The timeout of ${id} ${words} give the wait a timeout of its own.`,
    };
  });
