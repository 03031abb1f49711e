/** Keeps the shown invocation equal to what the address says. Used once, by the editor. */
import { useEffect } from 'react';
import { useAddressQuery } from '../base/address/use-address-query.ts';
import { useBackend } from '../base/backend/backend.ts';
import { runStoreOf } from '../base/backend/run-store.ts';
import { ownRun } from '../base/run/form/own-run.ts';

export function useRunFromAddress(dag: string): void {
  const backend = useBackend();
  const { run } = useAddressQuery();
  useEffect(() => {
    runStoreOf(backend).show(dag, run, ownRun());
  }, [backend, dag, run]);
}
