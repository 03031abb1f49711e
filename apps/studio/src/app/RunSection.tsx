/**
 * The run bar for the DAG as it is on the screen; a run saves first.
 */
import { useMemo } from 'react';
import { type Backend, useBackend } from '../backend/backend.ts';
import { toDagDetail } from '../document/document.ts';
import {
  documentStore,
  getDocument,
  useDocument,
  useOpenDocument,
} from '../document/document-store.ts';
import { functionStoreOf, useFunctions } from '../document/function-store.ts';
import { RunBar } from '../run/form/RunBar.tsx';
import { saveEverything } from './save-everything.ts';
import { argumentFieldsOf } from '../run/form/invocation-form.ts';
import styles from '../workspace/Workspace.module.css';

const NO_FUNCTIONS = new Map<string, never>();

async function prepare(backend: Backend) {
  if (!(await saveEverything(backend))) return undefined;
  const { name } = documentStore.getState();
  const functions = functionStoreOf(backend).getState().functions ?? NO_FUNCTIONS;
  return { name, fields: argumentFieldsOf(toDagDetail(getDocument(), name, 0), functions) };
}

export function RunSection() {
  const backend = useBackend();
  const document = useDocument();
  const name = useOpenDocument((open) => open.name);
  const version = useOpenDocument((open) => open.saved?.version) ?? 0;
  const functions = useFunctions((state) => state.functions) ?? NO_FUNCTIONS;
  const dag = useMemo(() => toDagDetail(document, name, version), [document, name, version]);
  return (
    <div className={styles['run']} data-region>
      <RunBar dag={dag} functions={functions} prepare={() => prepare(backend)} />
    </div>
  );
}
