/**
 * Finds sub-DAG nodes with surprising behavior: the node's timeout does not count the sub-DAG's waits, or the
 * shape of its result varies between runs (docs/reference/flows.md#warnings).
 */
import type { DagName, NodeId } from '../base/ids.ts';
import { isErrorEdge } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { DagEdge, SubDagNode } from './dag.ts';
import { listText, type NodeWarning } from './edge-warnings.ts';
import { NEVER } from './formulas.ts';
import { PossibleRuns } from './possible-runs.ts';
import type { DagOf, SignatureOf } from './signature.ts';
import { hasWaits } from './waits.ts';

/**
 * Whether exactly one sink succeeds in some runs, and several in others. True if the work limit was reached.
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
  return (several !== NEVER && some !== several) || formulas.isExhausted;
}

function isResultUsed({ repeat }: SubDagNode, outgoing: readonly DagEdge[]): boolean {
  const onward = outgoing.filter((edge) => !isErrorEdge(edge));
  return (
    repeat !== undefined ||
    onward.length === 0 ||
    onward.some(({ parameter, when }) => (parameter ?? when) !== undefined)
  );
}

/** The facts about a DAG that matter to the nodes that run it. */
interface SubDagTraits {
  readonly waits: boolean;
  /** Its sinks, if its result has two shapes. */
  readonly varyingSinks: readonly NodeId[] | undefined;
}

export const subDagTraitsOf = (
  dag: DagShape,
  signatureOf: SignatureOf,
  dagOf: DagOf,
): SubDagTraits => ({
  waits: hasWaits(dag, dagOf),
  varyingSinks: hasTwoShapes(dag, signatureOf) ? sinksOf(dag) : undefined,
});

/** @param traitsOf returns `undefined` for a sub-DAG that should not be checked */
export function subDagWarningsOf(
  { nodes, edges }: DagShape,
  traitsOf: (name: DagName) => SubDagTraits | undefined,
): readonly NodeWarning[] {
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  return nodes.flatMap((node) => {
    if (node.dag === undefined) return [];
    const { id, dag: name, timeoutMs } = node;
    const { waits = false, varyingSinks: sinks } = traitsOf(name) ?? {};
    const ofTimeout = `does not count the waits in the DAG ${name}, and restarts after each wait. To limit a wait,`;
    return [
      waits &&
        timeoutMs !== undefined && {
          detail: `"timeoutMs" of ${id} ${ofTimeout} set "timeoutMs" inside its "wait".`,
          plain: `The timeout of ${id} ${ofTimeout} give the wait a timeout of its own.`,
        },
      sinks !== undefined &&
        isResultUsed(node, outgoing.get(id) ?? []) && {
          detail:
            `The result of ${id} has two possible shapes. If only one of the sinks ` +
            `${listText(sinks)} of the DAG ${name} succeeds, the result is that sink's ` +
            'value. If several succeed, it is an object keyed by their names. Connect them ' +
            'to a single final node.',
        },
    ].flatMap((words) => (words === false ? [] : { node: id, ...words }));
  });
}
