/**
 * Saving: refuses to overwrite what someone else saved meanwhile, and says why when the server refuses.
 */
import { ifUnchanged, isConflict, orAbsent, putDag } from '@stormglass/client';
import type { DagDetail, Problem } from '@stormglass/contract';
import type { Backend } from '../backend/backend.ts';
import { fromDagBody, sameDocument, toDagBody } from './document.ts';
import {
  documentOf,
  documentStore,
  getDocument,
  hasUnsavedChanges,
  persistDocument,
} from './document-store.ts';
import { fetchDag, isRevisionOf } from './open-document.ts';

type SaveOutcome = 'saved' | 'refused' | 'changed-elsewhere' | 'deleted-elsewhere';

/** Sets `newer` if the server's DAG differs from both the last saved revision and the current document. */
export function compareWithServer(current: DagDetail): void {
  const { saved } = documentStore.getState();
  const isShown = sameDocument(fromDagBody(current), getDocument());
  const document = isShown
    ? getDocument()
    : saved !== undefined && isRevisionOf(saved, current)
      ? saved.document
      : undefined;
  if (document === undefined) documentStore.setState({ newer: current });
  else documentStore.setState({ newer: undefined, saved: { document, version: current.version } });
  persistDocument(documentStore.getState());
}

function refuse(saveProblem: Problem): SaveOutcome {
  documentStore.setState({ saveProblem });
  return 'refused';
}

/** Saves the open document. Resolves to `saved` also if there were no changes. */
export async function saveDocument(backend: Backend): Promise<SaveOutcome> {
  const open = documentStore.getState();
  const { name, saved } = open;
  if (!hasUnsavedChanges(open)) return 'saved';
  const isLeft = () => documentStore.getState().name !== name;

  const found = orAbsent(await fetchDag(backend, name, open));
  if (isLeft()) return 'refused';
  if (!found.ok) return refuse(found.problem);
  const current = found.value;
  if (current !== undefined) {
    compareWithServer(current);
    if (documentStore.getState().newer !== undefined) return 'changed-elsewhere';
  } else if (saved !== undefined) return 'deleted-elsewhere';

  // Edits made while the answer is on its way belong to the next save.
  const document = documentOf(documentStore.getState());
  const response = await putDag(
    backend,
    current?.name ?? name,
    toDagBody(document),
    ifUnchanged(current),
  );
  if (isLeft()) return 'refused';
  if (!response.ok) return isConflict(response) ? saveDocument(backend) : refuse(response.problem);
  documentStore.setState({
    saved: { document, version: response.value.version },
    newer: undefined,
  });
  persistDocument(documentStore.getState());
  return 'saved';
}
