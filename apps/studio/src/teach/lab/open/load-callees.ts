/** Loads a program's functions and sub-DAGs at any depth, their handlers, and the callees of its code. */
import type { DagBody } from '@stormglass/contract';
import { whyUnplayable } from '@stormglass/contract/lab';
import { dagsCalledBy, functionsCalledBy } from '@stormglass/core';
import type { RunnableFunction } from './with-artifact.ts';

export interface Callees {
  readonly functions: readonly RunnableFunction[];
  readonly subDags: ReadonlyMap<string, DagBody>;
}

interface Loaders {
  readonly function: (name: string) => Promise<RunnableFunction>;
  readonly dag: (name: string) => Promise<DagBody>;
}

/** The names that the code spells out. Others are computed, and only a trace knows them. */
const invokedBy = ({ source, files = {} }: RunnableFunction): string[] =>
  [source, ...Object.values(files)].flatMap((text) =>
    Array.from(
      text.matchAll(/\.(?:invoke|start)\(\s*['"`]([\w-]+)['"`]/gu),
      ([, name = '']) => name,
    ),
  );

/** @param invoked further names of functions or DAGs */
export async function loadCallees(
  load: Loaders,
  graph: DagBody,
  invoked: readonly string[] = [],
): Promise<Callees> {
  const functions = new Map<string, Promise<RunnableFunction>>();
  const dags = new Map<string, Promise<DagBody>>();
  const addFunction = async (name: string): Promise<void> => {
    if (functions.has(name)) return;
    const loading = load.function(name);
    functions.set(name, loading);
    const callee = await loading;
    await Promise.all([...invokedBy(callee).map(addInvoked), addHandler(callee)]);
  };
  const addDag = async (name: string): Promise<void> => {
    if (dags.has(name)) return;
    const loading = load.dag(name);
    dags.set(name, loading);
    await addGraph(await loading);
  };
  // A name that is neither fails its call in the Lab, as it does on the server.
  const addInvoked = (name: string): Promise<void> =>
    addFunction(name)
      .catch(() => addDag(name))
      .catch(() => undefined);
  // The run of long ago may name a handler that is gone. The Lab says so at a failure.
  const addHandler = async ({ onFailure }: Pick<DagBody, 'onFailure'>): Promise<void> => {
    if (onFailure === undefined) return;
    const { dag, function: name = '' } = onFailure;
    await (dag === undefined ? addFunction(name) : addDag(dag)).catch(() => undefined);
  };
  const addGraph = async (body: DagBody): Promise<void> => {
    await Promise.all([
      ...functionsCalledBy(body).map(addFunction),
      ...dagsCalledBy(body).map(addDag),
      addHandler(body),
    ]);
  };
  await addGraph(graph);
  await Promise.all(invoked.map(addInvoked));
  const callees = {
    functions: [...(await loaded(functions)).values()],
    subDags: await loaded(dags),
  };
  const refusal = whyUnplayable(callees.functions, [graph, ...callees.subDags.values()]);
  if (refusal !== undefined) throw new Error(refusal);
  return callees;
}

async function loaded<T>(loading: ReadonlyMap<string, Promise<T>>): Promise<Map<string, T>> {
  const found = new Map<string, T>();
  for (const [name, pending] of loading)
    await pending.then(
      (value) => found.set(name, value),
      () => undefined,
    );
  return found;
}
