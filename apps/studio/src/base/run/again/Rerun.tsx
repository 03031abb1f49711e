/** *Again from here*, for a node of a run that has ended. */
import type { InvocationStatus } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { useState } from 'react';
import { isOpen } from '../../backend/run-store.ts';
import { useMayChange } from '../../backend/use-rights.ts';
import { Button } from '../../ui/Button.tsx';
import { Suspense } from '../../ui/Suspense.tsx';
import { lazyComponent } from '../../ui/lazy-component.ts';

const RerunDialog = lazyComponent(async () => (await import('./RerunDialog.tsx')).RerunDialog);

interface RerunProps {
  readonly run: InvocationStatus | undefined;
  readonly from: NodeId;
}

export function Rerun({ run, from }: RerunProps) {
  const [isAsking, setAsking] = useState(false);
  if (!useMayChange() || run?.dag === undefined || run.deleted === true || isOpen(run.status))
    return null;
  return (
    <>
      <Button variant="link" onPress={() => setAsking(true)}>
        Again from here
      </Button>
      {isAsking && (
        <Suspense>
          <RerunDialog run={run} from={from} onClose={() => setAsking(false)} />
        </Suspense>
      )}
    </>
  );
}
