/**
 * Finds the nodes whose sub-DAG does not do what they suggest: its time-out leaves its waits out, or its
 * result changes its shape from run to run (docs/flows.md#warnings).
 */
import type { DagName } from '../base/ids.ts';
import { isErrorEdge } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { DagEdge, SubDagNode } from './dag.ts';
import { listText, type NodeWarning } from './edge-warnings.ts';
import { NEVER } from './formulas.ts';
import { PossibleRuns } from './possible-runs.ts';
import type { DagOf, SignatureOf } from './signature.ts';
import { hasWaits } from './waits.ts';

/** Whether exactly one sink succeeds in some runs, and several in others. True if too hard to tell. */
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

/** The answer remembers each sub-DAG, so it holds only until a definition changes. */
export function subDagWarnings(
  signatureOf: SignatureOf,
  dagOf: DagOf,
): (dag: DagShape, isAsked?: (subDag: DagName) => boolean) => readonly NodeWarning[] {
  const known = new Map<DagShape, { readonly waits: boolean; readonly varies: boolean }>();
  const textsOf = (node: SubDagNode, outgoing: readonly DagEdge[]): readonly string[] => {
    const { id, dag: name, timeoutMs } = node;
    const inner = dagOf(name);
    if (inner === undefined) return [];
    const { waits, varies } = known.get(inner) ?? {
      waits: hasWaits(inner, dagOf),
      varies: hasTwoShapes(inner, signatureOf),
    };
    known.set(inner, { waits, varies });
    return [
      waits &&
        timeoutMs !== undefined &&
        `"timeoutMs" of ${id} does not count the waits in the DAG ${name}, and begins anew after each. To limit a wait, set "timeoutMs" inside its "wait".`,
      varies &&
        isResultUsed(node, outgoing) &&
        `The result of ${id} has two shapes. Of the sinks ${listText(sinksOf(inner))} of the DAG ${name}, one gives its own result if it succeeds alone, and several give an object by their names. Lead them into one last node.`,
    ].filter((text) => text !== false);
  };
  return ({ nodes, edges }, isAsked = () => true) => {
    const asked = nodes.flatMap((node) =>
      node.dag !== undefined && isAsked(node.dag) ? node : [],
    );
    const outgoing = Map.groupBy(asked.length === 0 ? [] : edges, ({ from }) => from);
    return asked.flatMap((node) =>
      textsOf(node, outgoing.get(node.id) ?? []).map((detail) => ({ node: node.id, detail })),
    );
  };
}
