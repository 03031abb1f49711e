/** Pins a run, so that the history forgets it last. */
import type { InvocationStatus } from '@stormglass/contract';
import { Pin } from 'lucide-react';
import { useState } from 'react';
import { pinInvocation } from '../api/invocations.ts';
import { Button, IconButton } from '../design/primitives/Button.tsx';
import { Dialog } from '../design/primitives/Dialog.tsx';

export function PinButton({ run }: { readonly run: InvocationStatus }) {
  const [chosen, setChosen] = useState<boolean>();
  const [problem, setProblem] = useState<string>();
  const isPinned = chosen ?? run.pinned === true;
  const dismiss = () => setProblem(undefined);
  async function toggle() {
    const answer = await pinInvocation(run.invocation, !isPinned);
    if (answer.ok) setChosen(!isPinned);
    else setProblem(answer.problem.detail);
  }
  return (
    // React bubbles the dialog's clicks through the portal to the surrounding linked row.
    <span onClick={(event) => event.stopPropagation()}>
      <IconButton
        label="Pin: forget this run last"
        aria-pressed={isPinned}
        onPress={() => void toggle()}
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
