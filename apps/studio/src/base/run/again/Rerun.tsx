/** *Rerun from here* for a node of a run that has ended; without a node, *Retry run* for a failed one. */
import type { InvocationStatus } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { StepForward } from 'lucide-react';
import { lazy, useState } from 'react';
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
  if (!useMayChange() || run?.dag === undefined || run.deleted === true) return null;
  const hasEnded = run.status !== 'running' && run.status !== 'suspended';
  if (from === undefined ? run.status !== 'failed' : !hasEnded) return null;
  return (
    <>
      <Button {...(size && { size })} onPress={() => setAsking(true)}>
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
