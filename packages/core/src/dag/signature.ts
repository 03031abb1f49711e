/**
 * The ports of a node: the parameters of its function, or the open ports of its sub-DAG.
 */
import type { DagName, FunctionName, NodeId } from '../base/ids.ts';
import type { DagShape } from './dag-shape.ts';
import type { DagNode, FunctionDefinition, Parameter } from './dag.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { parameterOf } from './parameter-of.ts';

export type Signature = Pick<FunctionDefinition, 'parameters'>;

/** The parameters of a registered function, `undefined` when it is not registered. */
export type FunctionOf = (name: FunctionName) => Signature | undefined;
/** A registered DAG, `undefined` when it is not registered. */
export type DagOf = (name: DagName) => DagShape | undefined;
/** `undefined` if the node's function or DAG is not registered. */
export type SignatureOf = (node: DagNode) => Signature | undefined;

export const WAIT_SIGNATURE: Signature = {
  parameters: [
    { name: 'question', required: false },
    { name: 'until', required: false },
  ],
};

export const NO_DAGS = (): undefined => undefined;

/** A parameter that no edge leads into. It is not `required` if its node has a default for it. */
export interface OpenPort extends Parameter {
  readonly node: NodeId;
}

export const hasDefault = (node: DagNode, port: string): boolean =>
  node.arguments !== undefined && Object.hasOwn(node.arguments, port);

/** Whether the node is skipped without a value for this port. `undefined` if its function is not known. */
export function isPortNeeded(
  node: DagNode,
  port: string,
  signatureOf: SignatureOf,
): boolean | undefined {
  if (hasDefault(node, port)) return false;
  const signature = signatureOf(node);
  return signature && parameterOf(signature, port)?.required === true;
}

/** In the order of the nodes and their parameters. */
export function openPorts(dag: DagShape, signatureOf: SignatureOf): readonly OpenPort[] {
  const edgesInto = Map.groupBy(dag.edges, (edge) => edge.to);
  return dag.nodes.flatMap((node) => {
    const bound = new Set(edgesInto.get(node.id)?.map((edge) => edge.parameter));
    return (signatureOf(node)?.parameters ?? [])
      .filter(({ name }) => !bound.has(name))
      .map(({ name, required }) => ({
        node: node.id,
        name,
        required: required && !hasDefault(node, name),
      }));
  });
}

/** One argument fills all open ports with its name, so it is required if any of those ports is required. */
export const parametersOfPorts = (ports: readonly OpenPort[]): readonly Parameter[] =>
  Array.from(
    Map.groupBy(ports, (port) => port.name),
    ([name, alike]) => ({ name, required: alike.some((port) => port.required) }),
  );

/**
 * The returned function caches the signatures of sub-DAGs, so it is valid only until a definition changes.
 */
export function signaturesOf(functionOf: FunctionOf, dagOf: DagOf = NO_DAGS): SignatureOf {
  const known = new Map<DagName, Signature | undefined>();
  const at = (node: DagNode, depth: number): Signature | undefined => {
    if (node.wait !== undefined) return WAIT_SIGNATURE;
    if (node.dag === undefined) return functionOf(node.function);
    if (known.has(node.dag) || depth >= FLOW_LIMITS.nestingMax) return known.get(node.dag);
    // This entry stops the recursion if a DAG contains itself.
    known.set(node.dag, undefined);
    const dag = dagOf(node.dag);
    const ports = dag && openPorts(dag, (inner) => at(inner, depth + 1));
    const signature = ports && { parameters: parametersOfPorts(ports) };
    known.set(node.dag, signature);
    return signature;
  };
  return (node) => at(node, 0);
}

/** The ports that a node's own fields name, each with its field. */
export const portsNamedBy = (
  node: DagNode,
): readonly (readonly [field: 'arguments' | 'each' | 'into', port: string])[] => [
  ...Object.keys(node.arguments ?? {}).map((port) => ['arguments', port] as const),
  ...(node.each === undefined ? [] : [['each', node.each] as const]),
  ...(node.repeat?.into === undefined ? [] : [['into', node.repeat.into] as const]),
];
