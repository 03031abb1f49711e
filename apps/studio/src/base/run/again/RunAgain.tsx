/**
 * *Run again with these inputs*. In the editor of the run's DAG it fills the form and presses Run. Anywhere
 * else a dialog says first what will run.
 */
import type { InvocationStatus } from '@stormglass/contract';
import { RotateCw } from 'lucide-react';
import { lazy, useState } from 'react';
import { useMayChange } from '../../backend/use-rights.ts';
import { documentStore } from '../../document/document-store.ts';
import { Button, IconButton } from '../../ui/Button.tsx';
import { offeredCommands } from '../../ui/commands.ts';
import { fillForm } from './fill-form.ts';
import { maskWarning } from '../form/hidden-inputs.ts';
import { Suspense } from '../../ui/Suspense.tsx';

const RunAgainDialog = lazy(async () => ({
  default: (await import('./RunAgainDialog.tsx')).RunAgainDialog,
}));

const LABEL = 'Run again with these inputs';

interface RunAgainProps {
  readonly run: InvocationStatus;
  /** Only an icon, for a row of a table. */
  readonly isCompact?: boolean;
}

export function RunAgain({ run, isCompact = false }: RunAgainProps) {
  const [isAsking, setAsking] = useState(false);
  if (!useMayChange() || run.deleted === true) return null;
  function press() {
    const pressRun = run.dag === documentStore.getState().name && offeredCommands().get('run');
    const isMasked = maskWarning(JSON.stringify(run.arguments ?? {})) !== undefined;
    if (pressRun && !isMasked && fillForm(run)) pressRun();
    else setAsking(true);
  }
  const icon = <RotateCw size={14} aria-hidden />;
  return (
    <>
      {isCompact ? (
        <IconButton label={LABEL} onPress={press}>
          {icon}
        </IconButton>
      ) : (
        <Button size="small" data-testid="run-again" onPress={press}>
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
