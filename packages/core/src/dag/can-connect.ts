/**
 * Whether an edge may be added to a DAG, and the reason to show if not.
 */
import type { NodeId } from '../base/ids.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagEdge, Parameter } from './dag.ts';
import { findPath, loopText } from './find-cycles.ts';
import { type DagOf, type FunctionOf, type SignatureOf, signaturesOf } from './signature.ts';

export type ConnectAnswer =
  | { readonly ok: true }
  | {
      readonly ok: false;
      readonly reason: string;
      /** The loop that the edge would close: its nodes in order, beginning where the edge begins. */
      readonly cycle?: readonly NodeId[] | undefined;
    };

export function canConnect(
  dag: DagShape,
  functionOf: FunctionOf,
  edge: DagEdge,
  dagOf?: DagOf,
): ConnectAnswer {
  const missing = [edge.from, edge.to].find((id) => dag.nodes.every((node) => node.id !== id));
  if (missing !== undefined) return refuse(`There is no ${missing} here.`);
  if (edge.from === edge.to) {
    return { ...refuse('A function cannot wait for itself.'), cycle: [edge.from] };
  }
  const path = findPath(dag, edge.to, edge.from);
  if (path !== undefined) {
    const cycle = [edge.from, ...path.slice(0, -1)];
    return { ...refuse(`This would close a loop: ${loopText(cycle)}.`), cycle };
  }
  return canBind(dag, signaturesOf(functionOf, dagOf), edge);
}

function canBind(dag: DagShape, signatureOf: SignatureOf, edge: DagEdge): ConnectAnswer {
  const { from, to, parameter, when, value } = edge;
  const alike = dag.edges.filter((other) => other.to === to && other.parameter === parameter);
  if (alike.some((other) => other.from === from && other.when === when && other.value === value)) {
    return refuse('Already linked.');
  }
  if (parameter === undefined) return { ok: true };
  const target = dag.nodes.find((node) => node.id === to);
  const parameters = target && signatureOf(target)?.parameters;
  const [bound] = alike;
  if (bound !== undefined && [edge, ...dag.edges].every((one) => one.when === undefined)) {
    return refuse(`${argumentText(parameters, parameter)} already comes from ${bound.from}.`);
  }
  if (parameters !== undefined && !parameters.some((known) => known.name === parameter)) {
    return refuse(`${to} has no argument ${parameter}.`);
  }
  return { ok: true };
}

const refuse = (reason: string) => ({ ok: false, reason }) as const;

function argumentText(parameters: readonly Parameter[] | undefined, name: string): string {
  const at = parameters?.findIndex((parameter) => parameter.name === name) ?? -1;
  return at < 0 ? `Argument ${name}` : `Argument ${at + 1}`;
}
