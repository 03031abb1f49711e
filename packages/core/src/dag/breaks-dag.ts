/**
 * Whether a DAG stops working when the parameters of one of its functions change.
 */
import type { FunctionDefinition } from './dag.ts';
import type { DagShape } from './dag-shape.ts';
import { parameterOf } from './parameter-of.ts';

type Signature = Pick<FunctionDefinition, 'name' | 'parameters'>;

/** True where an edge loses its parameter, or arguments that fitted before would be refused. */
export function breaksDag(dag: DagShape, before: Signature, after: Signature): boolean {
  const nodes = dag.nodes.filter((node) => node.function === after.name);
  if (nodes.length === 0) return false;
  const edgesInto = Map.groupBy(dag.edges, (edge) => edge.to);
  const hasLostParameter = before.parameters.some(
    ({ name }) => parameterOf(after, name) === undefined,
  );
  const newlyRequired = after.parameters.filter(
    ({ name, required }) => required && parameterOf(before, name)?.required !== true,
  );
  return nodes.some(({ id }) => {
    const connected = new Set(edgesInto.get(id)?.map((edge) => edge.parameter));
    const fits = (signature: Signature): boolean =>
      connected.values().every((name) => parameterOf(signature, name) !== undefined);
    if (!fits(after)) return true;
    // The DAG was already broken, and this change repairs it.
    if (!fits(before)) return false;
    return hasLostParameter || newlyRequired.some(({ name }) => !connected.has(name));
  });
}
