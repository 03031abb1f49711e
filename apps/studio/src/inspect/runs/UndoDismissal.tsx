/** Puts a dismissed run back on *To do*. */
import { dismissInvocation } from '@stormglass/client';
import { Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { IconButton } from '../../base/ui/Button.tsx';

export function UndoDismissal({ invocation }: { readonly invocation: string }) {
  const backend = useBackend();
  const [isAsking, setAsking] = useState(false);
  async function undo() {
    const response = await dismissInvocation(backend, invocation, false);
    if (response.ok) void reloadQueries(backend);
    return response.ok ? undefined : response.problem.detail;
  }
  if (!useShowsActions()) return null;
  return (
    // React bubbles the dialog's clicks through the portal to the surrounding linked row.
    <span onClick={(event) => event.stopPropagation()}>
      <IconButton label="Undo the dismissal" needs="operate" onPress={() => setAsking(true)}>
        <Undo2 size={14} aria-hidden />
      </IconButton>
      {isAsking && (
        <ActionDialog
          title="Undo the dismissal?"
          action="Undo"
          perform={undo}
          onClose={() => setAsking(false)}
        >
          The run goes back to To do.
        </ActionDialog>
      )}
    </span>
  );
}
