/** The unsafe requests of the shown dry run of a DAG, which has failed. Its buttons try it again. */
import type { InvocationStatus } from '@stormglass/contract';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { useBackend } from '../../backend/backend.ts';
import { useRun } from '../../backend/run-store.ts';
import { useMayChange } from '../../backend/use-rights.ts';
import { Notice } from '../../ui/Notice.tsx';
import { startRerun } from './start-rerun.ts';
import { HeldRequests } from '../held/HeldRequests.tsx';

export function HeldRun({ run }: { readonly run: InvocationStatus }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const mayChange = useMayChange();
  const records = useRun((shown) => shown.records);
  const attempt = useRun((shown) => shown.summary?.attempt);
  const [isPending, setPending] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  async function again(send?: string) {
    setPending(true);
    setRefusal(await startRerun(backend, run, { dryRun: true, send }, navigate));
    setPending(false);
  }
  return (
    <>
      <HeldRequests
        invocation={run.invocation}
        requests={records
          .filter((record) => record.kind === 'fetch.finished')
          .filter((record) => record.attempt === attempt)}
        isOfRun
        isDisabled={isPending || !mayChange}
        onAgain={(send) => void again(send)}
      />
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
    </>
  );
}
