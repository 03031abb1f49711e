/** *Rerun from here* for a node of a run that has ended; without a node, *Retry run* for a failed one. */
import type { InvocationStatus } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { StepForward } from 'lucide-react';
import { lazy, useState } from 'react';
import { useLocation } from 'wouter';
import { runAddress } from '../../address/addresses.ts';
import { useMayChange } from '../../backend/use-rights.ts';
import { Button } from '../../ui/Button.tsx';
import { Suspense } from '../../ui/Suspense.tsx';

const RerunDialog = lazy(async () => ({
  default: (await import('./RerunDialog.tsx')).RerunDialog,
}));

interface RerunProps {
  readonly run: InvocationStatus | undefined;
  readonly from?: NodeId;
  readonly size?: 'small';
}

export function Rerun({ run, from, size }: RerunProps) {
  const [isAsking, setAsking] = useState(false);
  const [, navigate] = useLocation();
  if (!useMayChange() || run?.dag === undefined || run.deleted === true) return null;
  const hasEnded = run.status !== 'running' && run.status !== 'suspended';
  const mayRetry = hasEnded && run.status !== 'succeeded' && run.handledBy === undefined;
  if (from === undefined ? !mayRetry : !hasEnded) return null;
  const retry = from === undefined ? run.retriedBy && runAddress(run.dag, run.retriedBy) : '';
  return (
    <>
      <Button {...(size && { size })} onPress={() => (retry ? navigate(retry) : setAsking(true))}>
        <StepForward size={14} aria-hidden />
        {from === undefined ? 'Retry run' : 'Rerun from here'}
      </Button>
      {isAsking && (
        <Suspense>
          <RerunDialog run={run} dag={run.dag} from={from} onClose={() => setAsking(false)} />
        </Suspense>
      )}
    </>
  );
}
