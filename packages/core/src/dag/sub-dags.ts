/**
 * DAGs inside DAGs: which ones a DAG contains, and in which order they can be saved.
 */
import type { DagName, FunctionName } from '../base/ids.ts';
import type { DagShape } from './dag-shape.ts';

type Nodes = Pick<DagShape, 'nodes'>;

/** The functions that the DAG's own nodes call, each once. */
export const functionsCalledBy = ({ nodes }: Nodes): readonly FunctionName[] => [
  ...new Set(nodes.flatMap((node) => node.function ?? [])),
];

/** The DAGs that the DAG's own nodes run, each once. */
export const dagsCalledBy = ({ nodes }: Nodes): readonly DagName[] => [
  ...new Set(nodes.flatMap((node) => node.dag ?? [])),
];

/**
 * The named DAGs and all that they contain, each once and after its own sub-DAGs. A name that `dagOf` does
 * not know is left out.
 */
export function withSubDags<T extends Nodes>(
  names: Iterable<DagName>,
  dagOf: (name: DagName) => T | undefined,
): ReadonlyMap<DagName, T> {
  const ordered = new Map<DagName, T>();
  const entered = new Set<DagName>();
  // Uses an explicit stack instead of recursion, because a bundle may contain a chain of any length.
  const steps: { readonly name: DagName; readonly finishes?: T }[] = Array.from(names, (name) => ({
    name,
  })).toReversed();
  for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
    const { name, finishes } = step;
    if (finishes !== undefined) ordered.set(name, finishes);
    const dag = entered.has(name) ? undefined : dagOf(name);
    entered.add(name);
    if (dag === undefined) continue;
    steps.push({ name, finishes: dag });
    for (const inner of dagsCalledBy(dag).toReversed()) steps.push({ name: inner });
  }
  return ordered;
}

/**
 * The chain of DAGs through which `name` would contain itself, starting with `name`; `undefined` if there is
 * none.
 */
export function nestingCycle(
  name: DagName,
  body: Nodes,
  dagOf: (name: DagName) => Nodes | undefined,
): readonly DagName[] | undefined {
  const paths = new Map<DagName, readonly DagName[]>([[name, [name]]]);
  for (const [outer, path] of paths) {
    const dag = outer === name ? body : dagOf(outer);
    for (const inner of dag === undefined ? [] : dagsCalledBy(dag)) {
      if (inner === name) return path;
      if (!paths.has(inner)) paths.set(inner, [...path, inner]);
    }
  }
  return undefined;
}

/** The length of the longest chain of sub-DAGs below a DAG; 0 if it has none. */
export function nestingDepth(body: Nodes, dagOf: (name: DagName) => Nodes | undefined): number {
  const depths = new Map<DagName, number>();
  const depthOf = (dag: Nodes): number =>
    Math.max(0, ...dagsCalledBy(dag).map((inner) => 1 + (depths.get(inner) ?? 0)));
  for (const [name, dag] of withSubDags(dagsCalledBy(body), dagOf)) depths.set(name, depthOf(dag));
  return depthOf(body);
}
