/**
 * Asks before a function is deleted for everyone; a function that a DAG uses stays, and the reason is
 * shown here.
 */
import { functionDetail, type FunctionSummary } from '@stormglass/contract';
import { deleteFunction } from '../api/functions.ts';
import type { Seen } from '../api/precondition.ts';
import { clearSelection, selectionStore } from '../document/selection-store.ts';
import { GuardedDialog } from '../saving/GuardedDialog.tsx';
import { forgetFunction, useFunctions } from './function-store.ts';

interface DeleteFunctionProps {
  readonly summary: FunctionSummary;
  readonly onClose: () => void;
}

export function DeleteFunction({ summary, onClose }: DeleteFunctionProps) {
  const { name } = summary;
  const detail = useFunctions((state) => state.details.get(name));

  async function remove(seen: Seen) {
    const answer = await deleteFunction(name, seen);
    if (!answer.ok) return answer;
    if (selectionStore.getState().openFunction === name) clearSelection();
    forgetFunction(name);
    return answer;
  }

  return (
    <GuardedDialog
      title={`Delete ${name}?`}
      action="Delete function"
      cancel="Keep it"
      variant="danger"
      seen={detail ?? summary}
      schema={functionDetail}
      textOf={({ source }) => source}
      mine={detail && { title: 'As you saw it', text: detail.source }}
      perform={remove}
      onClose={onClose}
    >
      <p>Its source is deleted from the server. This cannot be undone.</p>
    </GuardedDialog>
  );
}
