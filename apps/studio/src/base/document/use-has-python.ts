/** Whether a program calls Python, which the Lab cannot play. */
import { type DagNode, functionsCalledBy, withSubDags } from '@stormglass/core';
import { useEffect } from 'react';
import { useBackend } from '../backend/backend.ts';
import { useDags } from './callee-store.ts';
import { type Language, loadFunctionList, useFunctions } from './function-store.ts';

export const hasPython = (functions: readonly ({ readonly language: Language } | undefined)[]) =>
  functions.some((fn) => fn?.language === 'python');

/** Whether the nodes call Python, by this browser's drafts too. False until the functions have loaded. */
export function useHasPython(nodes: readonly Pick<DagNode, 'function' | 'dag'>[]): boolean {
  const backend = useBackend();
  const subDags = nodes.flatMap(({ dag }) => dag ?? []);
  const dags = useDags(subDags.length > 0);
  const isLoaded = useFunctions(({ functions }) => functions !== undefined);
  useEffect(() => {
    if (!isLoaded) void loadFunctionList(backend);
  }, [backend, isLoaded]);
  const names = [
    ...nodes.flatMap((node) => node.function ?? []),
    ...[...withSubDags(subDags, (name) => dags?.get(name)).values()].flatMap(functionsCalledBy),
  ];
  return useFunctions(({ functions, drafts }) =>
    hasPython(names.map((name) => drafts.get(name) ?? functions?.get(name))),
  );
}
