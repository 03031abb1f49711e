/**
 * Asks before a function is deleted for everyone; a function that a DAG uses stays, and the reason is
 * shown here.
 */
import { deleteFunction, ifUnchanged, orAbsent, type Seen } from '@stormglass/client';
import { functionDetail, type FunctionSummary } from '@stormglass/contract';
import { useBackend } from '../../base/backend/backend.ts';
import { clearSelection, selectionStore } from '../../base/document/selection-store.ts';
import { GuardedDialog } from '../saving/GuardedDialog.tsx';
import { forgetFunction, useFunctions } from '../../base/document/function-store.ts';
import { useCallers } from './use-callers.tsx';

interface DeleteFunctionProps {
  readonly summary: FunctionSummary;
  readonly onClose: () => void;
}

export function DeleteFunction({ summary, onClose }: DeleteFunctionProps) {
  const backend = useBackend();
  const { name } = summary;
  const detail = useFunctions((state) => state.details.get(name));
  const callers = useCallers('function', name);

  async function remove(seen: Seen) {
    const objection = await callers.objection();
    if (objection !== undefined) return objection;
    const response = await deleteFunction(backend, name, ifUnchanged(seen)).then(orAbsent);
    if (!response.ok) return response;
    if (selectionStore.getState().openFunction === name) clearSelection();
    forgetFunction(backend, name);
    return response;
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
      <p>
        The function is deleted from the server. Its saved versions stay readable in this space, and
        you can restore it from the start page.
      </p>
      {callers.warning}
    </GuardedDialog>
  );
}
