/** The other DAGs that a repair of one DAG reaches. Pure. */
import type { DagDetail } from '@stormglass/contract';
import { DEFAULT_LEVEL, functionsCalledBy, levelTraits, withSubDags } from '@stormglass/core';

type Dag = Pick<DagDetail, 'name' | 'nodes' | 'consistency'>;

const reachedBy = (dag: Dag, dags: readonly Dag[]): ReadonlyMap<string, Dag> =>
  withSubDags([dag.name], (name) => [dag, ...dags].find((one) => one.name === name));

/** The functions of the DAG and of its sub-DAGs. */
export const functionsOf = (dag: Dag, dags: readonly Dag[]): readonly string[] => [
  ...new Set([...reachedBy(dag, dags).values()].flatMap((one) => functionsCalledBy(one))),
];

/** The functions of each other DAG that shares one with this DAG. */
export function sharersOf(dag: Dag, dags: readonly Dag[]): readonly (readonly string[])[] {
  const own = new Set(functionsOf(dag, dags));
  return dags
    .filter(({ name }) => name !== dag.name)
    .map((otherDag) => functionsOf(otherDag, dags))
    .filter((names) => names.some((name) => own.has(name)));
}

/** The DAGs whose runs fail once the named one is serializable. */
export const weakerContainersOf = (name: string, dags: readonly Dag[]): readonly string[] =>
  dags
    .filter(
      (dag) => dag.name !== name && !levelTraits[dag.consistency ?? DEFAULT_LEVEL].validatesAll,
    )
    .filter((dag) => reachedBy(dag, dags).has(name))
    .map((dag) => dag.name);
