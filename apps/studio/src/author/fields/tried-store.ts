/** The results that nodes have given when they were run alone, in this tab. */
import type { DagName, InvocationId, NodeId } from '@stormglass/core';
import { createStore } from 'zustand';
import { type Backend, perBackend } from '../../base/backend/backend.ts';
import { runStoreOf } from '../../base/backend/run-store.ts';

interface TriedResult {
  /** JSON text. */
  readonly result: string;
  /** The run that the canvas showed then. The result of a later one is newer. */
  readonly beside: InvocationId | undefined;
}

export const triedKey = (dag: DagName, node: NodeId): string => `${dag} ${node}`;

export const triedStoreOf = perBackend(() =>
  createStore<ReadonlyMap<string, TriedResult>>(() => new Map()),
);

export function noteTriedResult(
  backend: Backend,
  dag: DagName,
  node: NodeId,
  result: string,
): void {
  const beside = runStoreOf(backend).state.getState().invocation;
  triedStoreOf(backend).setState(
    (all) => new Map(all).set(triedKey(dag, node), { result, beside }),
    true,
  );
}

export function forgetTriedResult(backend: Backend, dag: DagName, node: NodeId): void {
  const all = new Map(triedStoreOf(backend).getState());
  if (all.delete(triedKey(dag, node))) triedStoreOf(backend).setState(all, true);
}
