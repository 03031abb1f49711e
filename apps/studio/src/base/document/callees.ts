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
  withSubDags,
} from '@stormglass/core';

export type Callee = Pick<FunctionSummary, 'parameters' | 'optional'> & {
  readonly usesCloud?: boolean | undefined;
};

/** By {@link calleeKey}. A map of functions by their names is one. */
export type Callees = ReadonlyMap<string, Callee>;

export type Dags = ReadonlyMap<DagName, Pick<Dag, 'nodes' | 'edges'>>;

export type CalleeName =
  | { readonly function: string; readonly dag?: undefined }
  | { readonly dag: DagName; readonly function?: undefined };

/** Names contain no colon. */
export const calleeKey = (node: CalleeName): string =>
  node.dag === undefined ? node.function : `dag:${node.dag}`;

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
  nodes: nodes.map((node): DagNode => ({ ...node, dag: undefined, function: calleeKey(node) })),
});

export function calleesOf(functions: Callees, dags: Dags | undefined): Callees {
  if (dags === undefined) return functions;
  const dagOf = (name: DagName) => dags.get(name);
  const signatureOf = signaturesOf(signatureIn(functions), dagOf);
  const ofDags = [...dags.keys()].map((dag): [string, Callee] => {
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
  return new Map([...functions, ...ofDags]);
}
