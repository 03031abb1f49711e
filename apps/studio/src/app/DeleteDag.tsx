/** Asks before a DAG is deleted, from the server and from this browser. */
import { dagDetail, type DagDetail } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { deleteDag } from '../api/dags.ts';
import type { Seen } from '../api/precondition.ts';
import type { Answer } from '../api/request.ts';
import { closeDocument } from '../document/document-store.ts';
import { removeStored } from '../document/stored-document.ts';
import { GuardedDialog } from '../saving/GuardedDialog.tsx';
import { dagText } from '../versions/dag-changes.ts';

interface DeleteDagProps {
  readonly name: DagName;
  /** `undefined` for a DAG that was never saved. */
  readonly dag: DagDetail | undefined;
  readonly onClose: () => void;
  readonly onDeleted: () => void;
}

export function DeleteDag({ name, dag, onClose, onDeleted }: DeleteDagProps) {
  async function remove(seen: Seen) {
    const answer: Answer<undefined> =
      seen === undefined ? { ok: true, value: undefined } : await deleteDag(name, seen);
    if (!answer.ok) return answer;
    removeStored(name);
    closeDocument();
    onDeleted();
    return answer;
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
          ? 'It was never saved to the server: only this browser has it.'
          : 'The DAG is deleted from the server. Its functions and keys stay.'}
      </p>
    </GuardedDialog>
  );
}
