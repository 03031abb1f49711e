/** Cancels the shown invocation while it runs or is suspended. */
import { cancelInvocation } from '@stormglass/client';
import type { InvocationId } from '@stormglass/core';
import { Square } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { runStoreOf } from '../../backend/run-store.ts';
import { useShowsActions } from '../../backend/use-rights.ts';
import { Button } from '../../ui/Button.tsx';

interface CancelButtonProps {
  readonly invocation: InvocationId;
  /** By default it is a small button. */
  readonly look?: 'large' | 'link';
}

export function CancelButton({ invocation, look }: CancelButtonProps) {
  const backend = useBackend();
  const showsActions = useShowsActions();
  const [refusal, setRefusal] = useState<string | undefined>();
  const cancel = async () => {
    const response = await cancelInvocation(backend, invocation);
    setRefusal(response.ok ? undefined : response.problem.detail);
    await runStoreOf(backend).reload();
  };
  if (!showsActions) return null;
  return (
    <>
      {refusal !== undefined && <span role="alert">{refusal}</span>}
      <Button
        variant={look === 'link' ? look : 'danger'}
        size={look === 'large' ? look : 'small'}
        needs="operate"
        data-testid="cancel"
        onPress={() => cancel()}
      >
        {look !== 'link' && <Square size={10} aria-hidden />}
        {look === 'link' ? 'Cancel the run' : 'Cancel'}
      </Button>
    </>
  );
}
