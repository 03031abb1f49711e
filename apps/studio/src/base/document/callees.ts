/**
 * The functions and DAGs that nodes call, in one map, so that the editor treats their ports alike. Pure.
 */
import type { FunctionSummary } from '@stormglass/contract';
import {
  type Dag,
  type DagName,
  type DagNode,
  type FunctionOf,
  functionsCalledBy,
  signaturesOf,
  type Wait,
  WAIT_SIGNATURE,
  withSubDags,
} from '@stormglass/core';

export type Callee = Pick<FunctionSummary, 'parameters' | 'optional'> & {
  readonly usesCloud?: boolean | undefined;
};

/** By {@link calleeKey}. A map of functions by their names is one. */
export type Callees = ReadonlyMap<string, Callee>;

export type Dags = ReadonlyMap<DagName, Pick<Dag, 'nodes' | 'edges'>>;

export type CalleeName = (
  | { readonly function: string; readonly dag?: undefined; readonly wait?: undefined }
  | { readonly dag: DagName; readonly function?: undefined; readonly wait?: undefined }
  | { readonly wait: Wait; readonly function?: undefined; readonly dag?: undefined }
) & {
  /** For a new node: the stem of its id, its defaults, and the port that a first value goes to, if any. */
  readonly preset?: Pick<DagNode, 'id' | 'arguments'> & { readonly port: string | undefined };
};

const WAIT_KEY = ':wait';
const WAIT_PORTS = WAIT_SIGNATURE.parameters.map(({ name }) => name);

/** Names contain no colon. */
export const calleeKey = (node: CalleeName): string =>
  node.function ?? (node.dag === undefined ? WAIT_KEY : `dag:${node.dag}`);

export const signatureIn =
  (callees: Callees | undefined): FunctionOf =>
  (key) => {
    const callee = callees?.get(key);
    if (callee === undefined) return undefined;
    const optional = new Set(callee.optional);
    return {
      parameters: callee.parameters.map((name) => ({ name, required: !optional.has(name) })),
    };
  };

/** The graph with every sub-DAG as a function named by its key, for core's rules and {@link signatureIn}. */
export const withCalleeKeys = ({ nodes, edges }: Pick<Dag, 'nodes' | 'edges'>) => ({
  edges,
  nodes: nodes.map((node): DagNode => ({
    ...node,
    dag: undefined,
    wait: undefined,
    function: calleeKey(node),
  })),
});

export function calleesOf(functions: Callees, dags: Dags | undefined): Callees {
  const dagOf = (name: DagName) => dags?.get(name);
  const signatureOf = signaturesOf(signatureIn(functions), dagOf);
  const ofDags = [...(dags?.keys() ?? [])].map((dag): [string, Callee] => {
    const ports = signatureOf({ id: dag, dag })?.parameters ?? [];
    const called = [...withSubDags([dag], dagOf).values()].flatMap(functionsCalledBy);
    return [
      calleeKey({ dag }),
      {
        parameters: ports.map(({ name }) => name),
        optional: ports.filter(({ required }) => !required).map(({ name }) => name),
        usesCloud: called.some((name) => functions.get(name)?.usesCloud === true),
      },
    ];
  });
  return new Map([
    ...functions,
    ...ofDags,
    [WAIT_KEY, { parameters: WAIT_PORTS, optional: WAIT_PORTS }],
  ]);
}
