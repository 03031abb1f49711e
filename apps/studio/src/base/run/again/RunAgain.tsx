/** *Again*: a new run with the input of an earlier one. A dialog first says what it would repeat. */
import type { InvocationStatus } from '@stormglass/contract';
import { RotateCw } from 'lucide-react';
import { useState } from 'react';
import { useShowsActions } from '../../backend/use-rights.ts';
import { Button, IconButton } from '../../ui/Button.tsx';
import { Suspense } from '../../ui/Suspense.tsx';
import { lazyComponent } from '../../ui/lazy-component.ts';

const RunAgainDialog = lazyComponent(
  async () => (await import('./RunAgainDialog.tsx')).RunAgainDialog,
);

const LABEL = 'Again, with this input';

interface RunAgainProps {
  readonly run: InvocationStatus;
  /** Only an icon, for a row of a table. */
  readonly isCompact?: boolean;
}

export function RunAgain({ run, isCompact = false }: RunAgainProps) {
  const [isAsking, setAsking] = useState(false);
  if (!useShowsActions() || run.deleted === true) return null;
  const icon = <RotateCw size={14} aria-hidden />;
  return (
    <>
      {isCompact ? (
        <IconButton needs="operate" label={LABEL} onPress={() => setAsking(true)}>
          {icon}
        </IconButton>
      ) : (
        <Button
          size="small"
          needs="operate"
          data-testid="run-again"
          onPress={() => setAsking(true)}
        >
          {icon}
          {LABEL}
        </Button>
      )}
      {isAsking && (
        <Suspense>
          <RunAgainDialog invocation={run.invocation} onClose={() => setAsking(false)} />
        </Suspense>
      )}
    </>
  );
}
