/** Keeps the shown invocation equal to what the address says. Used once, by the screen of a DAG. */
import { useEffect } from 'react';
import { useRoute } from 'wouter';
import { useBackend } from '../base/backend/backend.ts';
import { runStoreOf } from '../base/backend/run-store.ts';
import { ownRun } from '../base/run/form/own-run.ts';

export function useRunFromAddress(): void {
  const backend = useBackend();
  const [isRun, run] = useRoute('/d/:dag/r/:invocation');
  const [isDag, document] = useRoute('/d/:dag/*?');
  const dag = isRun ? run.dag : isDag ? document.dag : undefined;
  const invocation = isRun ? run.invocation : undefined;
  useEffect(() => {
    runStoreOf(backend).show(dag, invocation, ownRun());
  }, [backend, dag, invocation]);
}
