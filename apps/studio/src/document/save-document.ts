/**
 * Saving: refuses to overwrite what someone else saved meanwhile, and says why when the server refuses.
 */
import type { DagDetail } from '@stormglass/contract';
import { putDag } from '../api/dags.ts';
import { isConflict, orAbsent } from '../api/precondition.ts';
import type { ApiProblem } from '../api/request.ts';
import { fromDagBody, sameDocument, toDagBody } from './document.ts';
import {
  documentOf,
  documentStore,
  getDocument,
  hasUnsavedChanges,
  keepDocument,
} from './document-store.ts';
import { askFor, isOf } from './open-document.ts';

type SaveOutcome = 'saved' | 'refused' | 'changed-elsewhere' | 'deleted-elsewhere';

/** Sets `newer` if the server's DAG differs from both the last saved revision and the current document. */
export function compareWithServer(current: DagDetail): void {
  const { saved } = documentStore.getState();
  const isShown = sameDocument(fromDagBody(current), getDocument());
  const document = isShown
    ? getDocument()
    : saved !== undefined && isOf(saved, current)
      ? saved.document
      : undefined;
  if (document === undefined) documentStore.setState({ newer: current });
  else documentStore.setState({ newer: undefined, saved: { document, version: current.version } });
  keepDocument(documentStore.getState());
}

function refuse(saveProblem: ApiProblem): SaveOutcome {
  documentStore.setState({ saveProblem });
  return 'refused';
}

/** Saves the open document. Resolves to `saved` also if there were no changes. */
export async function saveDocument(): Promise<SaveOutcome> {
  const open = documentStore.getState();
  const { name, saved } = open;
  if (!hasUnsavedChanges(open)) return 'saved';
  const isLeft = () => documentStore.getState().name !== name;

  const found = orAbsent(await askFor(name, open));
  if (isLeft()) return 'refused';
  if (!found.ok) return refuse(found.problem);
  const current = found.value;
  if (current !== undefined) {
    compareWithServer(current);
    if (documentStore.getState().newer !== undefined) return 'changed-elsewhere';
  } else if (saved !== undefined) return 'deleted-elsewhere';

  // Edits made while the answer is on its way belong to the next save.
  const document = documentOf(documentStore.getState());
  const answer = await putDag(current?.name ?? name, toDagBody(document), current);
  if (isLeft()) return 'refused';
  if (!answer.ok) return isConflict(answer) ? saveDocument() : refuse(answer.problem);
  documentStore.setState({ saved: { document, version: answer.value.version }, newer: undefined });
  keepDocument(documentStore.getState());
  return 'saved';
}
