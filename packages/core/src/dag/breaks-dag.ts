/**
 * Whether a DAG stops working when the parameters of one of its functions or sub-DAGs change.
 */
import type { DagShape } from './dag-shape.ts';
import { parameterOf } from './parameter-of.ts';
import { hasDefault, portsNamedBy, type Signature, type SignatureOf } from './signature.ts';

/**
 * True if a parameter that an edge or a node refers to is removed, or if previously valid arguments would be
 * refused.
 */
export function breaksDag(dag: DagShape, before: SignatureOf, after: SignatureOf): boolean {
  let edgesInto: ReadonlyMap<string, DagShape['edges']> | undefined;
  const changes = new Map<Signature, ReturnType<typeof changeOf>>();
  return dag.nodes.some((node) => {
    const [old, next] = [before(node), after(node)];
    if (old === undefined || next === undefined || old === next) return false;
    edgesInto ??= Map.groupBy(dag.edges, (edge) => edge.to);
    const connected = new Set(edgesInto.get(node.id)?.flatMap((edge) => edge.parameter ?? []));
    const named = [...connected, ...portsNamedBy(node).map(([, port]) => port)];
    const fits = (signature: Signature): boolean =>
      named.every((name) => parameterOf(signature, name) !== undefined);
    if (!fits(next)) return true;
    // The DAG was already broken, and this change repairs it.
    if (!fits(old)) return false;
    const change = changes.get(old) ?? changeOf(old, next);
    changes.set(old, change);
    const isFilled = (name: string): boolean => connected.has(name) || hasDefault(node, name);
    return change.hasLostParameter || !change.newlyRequired.every(isFilled);
  });
}

const changeOf = (old: Signature, next: Signature) => ({
  hasLostParameter: old.parameters.some(({ name }) => parameterOf(next, name) === undefined),
  newlyRequired: next.parameters
    .filter(({ name, required }) => required && parameterOf(old, name)?.required !== true)
    .map(({ name }) => name),
});
