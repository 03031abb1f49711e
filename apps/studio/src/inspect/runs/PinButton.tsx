/** Pins a run, so that the history forgets it last. */
import { pinInvocation } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { Pin } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';

export function PinButton({ run }: { readonly run: InvocationStatus }) {
  const backend = useBackend();
  const showsActions = useShowsActions();
  const [chosen, setChosen] = useState<boolean>();
  const [problem, setProblem] = useState<string>();
  const isPinned = chosen ?? run.pinned === true;
  const dismiss = () => setProblem(undefined);
  async function toggle() {
    const response = await pinInvocation(backend, run.invocation, !isPinned);
    if (response.ok) setChosen(!isPinned);
    else setProblem(response.problem.detail);
  }
  if (!showsActions) return null;
  return (
    // React bubbles the dialog's clicks through the portal to the surrounding linked row.
    <span onClick={(event) => event.stopPropagation()}>
      <IconButton
        label="Pin: forget this run last"
        needs="operate"
        aria-pressed={isPinned}
        onPress={() => toggle()}
      >
        <Pin size={14} aria-hidden fill={isPinned ? 'currentColor' : 'none'} />
      </IconButton>
      <Dialog
        title="The pin was not changed"
        isOpen={problem !== undefined}
        onClose={dismiss}
        actions={<Button onPress={dismiss}>Close</Button>}
      >
        {problem}
      </Dialog>
    </span>
  );
}
