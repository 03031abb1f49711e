/**
 * The saved DAGs, which a node may run. They load only when a sub-DAG is shown or could be added.
 */
import { listDags } from '@stormglass/client';
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { type Backend, perBackend, useBackend } from '../backend/backend.ts';
import { type Callees, calleesOf, type Dags } from './callees.ts';
import { draftedFunctions, functionStoreOf, portsDiffer } from './function-store.ts';

interface CalleeState {
  /** `undefined` until they have loaded. */
  readonly dags: Dags | undefined;
  /** `undefined` until the functions have loaded. */
  readonly callees: Callees | undefined;
}

const stateOf = (backend: Backend, dags: Dags | undefined): CalleeState => {
  const functions = draftedFunctions(functionStoreOf(backend).getState());
  return { dags, callees: functions && calleesOf(functions, dags) };
};

const calleeStoreOf = perBackend((backend) => {
  const store = createStore(() => stateOf(backend, undefined));
  functionStoreOf(backend).subscribe((now, before) => {
    if (portsDiffer(now, before)) store.setState(({ dags }) => stateOf(backend, dags));
  });
  return store;
});

export const getCallees = (backend: Backend): Callees | undefined =>
  calleeStoreOf(backend).getState().callees;

/** Calls back after each change of the callees. Returns the function that ends this. */
export const onCallees = (backend: Backend, listener: () => void): (() => void) =>
  calleeStoreOf(backend).subscribe(listener);

export const useCallees = (): Callees | undefined =>
  useStore(calleeStoreOf(useBackend()), ({ callees }) => callees);

/** After a failure the last list stays. */
export async function loadDags(backend: Backend): Promise<void> {
  const response = await listDags(backend);
  if (!response.ok) return;
  const dags = new Map(response.value.map((dag) => [dag.name, dag]));
  calleeStoreOf(backend).setState(stateOf(backend, dags));
}

/** While they are needed, the DAGs load again whenever the page comes back: another tab may change them. */
export function useDags(isNeeded: boolean): Dags | undefined {
  const backend = useBackend();
  useEffect(() => {
    if (!isNeeded) return undefined;
    const load = () => {
      if (document.visibilityState === 'visible') void loadDags(backend);
    };
    void loadDags(backend);
    document.addEventListener('visibilitychange', load);
    return () => document.removeEventListener('visibilitychange', load);
  }, [backend, isNeeded]);
  return useStore(calleeStoreOf(backend), ({ dags }) => dags);
}
