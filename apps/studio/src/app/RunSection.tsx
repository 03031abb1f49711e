/**
 * The run bar for the DAG as it is on the screen; a run saves first.
 */
import { Braces } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { toDagDetail } from '../base/document/document.ts';
import { documentStore, getDocument } from '../base/document/document-store.ts';
import { getCallees } from '../base/document/callee-store.ts';
import { RunBar } from '../base/run/form/RunBar.tsx';
import { saveEverything } from './save-everything.ts';
import { argumentFieldsOf } from '../base/run/form/invocation-form.ts';
import { NO_FUNCTIONS, useOpenDag } from './use-open-dag.ts';
import { IconButton } from '../base/ui/Button.tsx';
import styles from './workspace/Workspace.module.css';

const InputsDialog = lazy(async () => ({
  default: (await import('../author/inputs/InputsDialog.tsx')).InputsDialog,
}));

async function prepare(backend: Backend) {
  if (!(await saveEverything(backend))) return undefined;
  const { name } = documentStore.getState();
  const functions = getCallees(backend) ?? NO_FUNCTIONS;
  return { name, fields: argumentFieldsOf(toDagDetail(getDocument(), name, 0), functions) };
}

export function RunSection() {
  const backend = useBackend();
  const [isEditing, setEditing] = useState(false);
  const { dag, functions } = useOpenDag();
  return (
    <div className={styles['run']} data-region>
      <RunBar dag={dag} functions={functions} prepare={() => prepare(backend)}>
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
