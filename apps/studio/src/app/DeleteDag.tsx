/** Asks before a DAG is deleted, from the server and from this browser. */
import { type ApiResult, deleteDag, ifUnchanged, orAbsent, type Seen } from '@stormglass/client';
import { dagDetail, type DagDetail } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useBackend } from '../base/backend/backend.ts';
import { closeDocument } from '../base/document/document-store.ts';
import { setLessonOf } from '../base/document/lesson-origin.ts';
import { removeStored } from '../base/document/stored-document.ts';
import { useCallers } from '../author/library/use-callers.tsx';
import { GuardedDialog } from '../author/saving/GuardedDialog.tsx';
import { dagText } from '../base/diff/dag-changes.ts';

interface DeleteDagProps {
  readonly name: DagName;
  /** `undefined` for a DAG that was never saved. */
  readonly dag: DagDetail | undefined;
  readonly onClose: () => void;
  readonly onDeleted: () => void;
}

export function DeleteDag({ name, dag, onClose, onDeleted }: DeleteDagProps) {
  const backend = useBackend();
  const callers = useCallers('dag', name);
  async function remove(seen: Seen) {
    const objection = dag && (await callers.objection());
    if (objection !== undefined) return objection;
    const response: ApiResult<undefined> =
      seen === undefined
        ? { ok: true, value: undefined }
        : await deleteDag(backend, name, ifUnchanged(seen)).then(orAbsent);
    if (!response.ok) return response;
    removeStored(name);
    setLessonOf(name, undefined);
    closeDocument();
    onDeleted();
    return response;
  }
  return (
    <GuardedDialog
      title={`Delete ${name}?`}
      action="Delete DAG"
      cancel="Keep it"
      variant="danger"
      seen={dag}
      schema={dagDetail}
      textOf={dagText}
      mine={dag && { title: 'As you saw it', text: dagText(dag) }}
      perform={remove}
      onClose={onClose}
    >
      <p>
        {dag === undefined
          ? 'It was never published: only this browser has it.'
          : 'The DAG is deleted from the server. Its functions, keys and saved versions stay, so you can restore it from the start page.'}
      </p>
      {dag !== undefined && callers.warning}
    </GuardedDialog>
  );
}
