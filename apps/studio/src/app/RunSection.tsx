/**
 * The run bar for the DAG as it is on the screen. A run brings the draft, and saves nothing.
 */
import { Braces } from 'lucide-react';
import { lazy, useState } from 'react';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { toDagDetail } from '../base/document/document.ts';
import { documentStore, getDocument } from '../base/document/document-store.ts';
import { getCallees } from '../base/document/callee-store.ts';
import { RunBar } from '../base/run/form/RunBar.tsx';
import { loadEditorDraft } from './load-saving.ts';
import { useIsDraft } from './use-is-draft.ts';
import { argumentFieldsOf } from '../base/run/form/invocation-form.ts';
import { NO_FUNCTIONS, useOpenDag } from './use-open-dag.ts';
import { IconButton } from '../base/ui/Button.tsx';
import { Suspense } from '../base/ui/Suspense.tsx';
import styles from './workspace/Workspace.module.css';

const InputsDialog = lazy(async () => ({
  default: (await import('../author/inputs/InputsDialog.tsx')).InputsDialog,
}));

async function prepare(backend: Backend) {
  const brought = await (await loadEditorDraft()).draftForRun(backend);
  if (brought === undefined) return undefined;
  const { name } = documentStore.getState();
  const functions = getCallees(backend) ?? NO_FUNCTIONS;
  return {
    ...brought,
    name,
    fields: argumentFieldsOf(toDagDetail(getDocument(), name, 0), functions),
  };
}

export function RunSection() {
  const backend = useBackend();
  const [isEditing, setEditing] = useState(false);
  const { dag, functions } = useOpenDag();
  const isDraft = useIsDraft();
  return (
    <div className={styles['run']} data-region>
      <RunBar dag={dag} functions={functions} isDraft={isDraft} prepare={() => prepare(backend)}>
        <IconButton
          label="Edit and save inputs"
          data-testid="edit-inputs"
          onPress={() => setEditing(true)}
        >
          <Braces size={16} aria-hidden />
        </IconButton>
      </RunBar>
      {isEditing && (
        <Suspense>
          <InputsDialog dag={dag} functions={functions} onClose={() => setEditing(false)} />
        </Suspense>
      )}
    </div>
  );
}
