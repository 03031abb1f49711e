/** The way to the open editor's draft, for runs that start elsewhere than in its form. */
import type { DagName } from '@stormglass/core';
import { useEffect } from 'react';
import type { RunRequest } from './start-run.ts';

const preparers = new Map<DagName, RunRequest['prepare']>();

export function useOfferedDraft(dag: DagName, prepare: RunRequest['prepare']): void {
  useEffect(() => {
    preparers.set(dag, prepare);
    return () => void preparers.delete(dag);
  }, [dag, prepare]);
}

/** `undefined` unless the DAG's editor is open. */
export const preparerOf = (dag: DagName): RunRequest['prepare'] | undefined => preparers.get(dag);
