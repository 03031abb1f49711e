/**
 * Saves the changed functions, then the DAG that uses them. Each export resolves to whether everything was
 * saved; problems are recorded in the document and function stores.
 */
import type { DagDetail } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import {
  documentStore,
  getDocument,
  hasUnsavedChanges,
  keepMine,
  takeNewer,
} from '../../base/document/document-store.ts';
import { toDagDetail } from '../../base/document/document.ts';
import { saveDocument } from '../../base/document/save-document.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import { dagText } from '../../base/diff/dag-changes.ts';
import { catchUp, shownFunctions } from './catch-up.ts';
import { serialize } from './serialize.ts';
import { promptUser, questionStore } from './question-store.ts';
import { saveDraft } from './save-function.ts';

async function resolveConflict(backend: Backend, newer: DagDetail | undefined): Promise<boolean> {
  const { name } = documentStore.getState();
  const choice = await promptUser({
    kind: 'conflict',
    name,
    mine: dagText(toDagDetail(getDocument(), name, 0)),
    theirs: newer && { version: newer.version, text: dagText(newer) },
  });
  if (documentStore.getState().name !== name) return false;
  if (choice === 'take-theirs') takeNewer();
  if (choice !== 'save') return false;
  if (newer === undefined) documentStore.setState({ saved: undefined });
  else keepMine();
  return saveDag(backend);
}

async function saveDag(backend: Backend): Promise<boolean> {
  const outcome = await saveDocument(backend);
  if (outcome === 'changed-elsewhere')
    return resolveConflict(backend, documentStore.getState().newer);
  return outcome === 'deleted-elsewhere'
    ? resolveConflict(backend, undefined)
    : outcome === 'saved';
}

const shownDrafts = (backend: Backend) =>
  [...shownFunctions()].filter((name) => functionStoreOf(backend).getState().drafts.has(name));

async function saveAll(backend: Backend): Promise<boolean> {
  if (shownDrafts(backend).length === 0 && !hasUnsavedChanges(documentStore.getState()))
    return true;
  documentStore.setState({ isSaving: true, saveProblem: undefined });
  await catchUp(backend);
  for (const name of shownDrafts(backend)) {
    // Stop if another DAG was opened meanwhile: the user did not ask to save its drafts.
    if (!documentStore.getState().isSaving) return false;
    if (await saveDraft(backend, name)) continue;
    const problem = functionStoreOf(backend).getState().problems.get(name);
    if (problem !== undefined)
      documentStore.setState({ saveProblem: { ...problem, function: name } });
    return false;
  }
  return documentStore.getState().isSaving && saveDag(backend);
}

/** Ctrl+S while a question is open must not queue the same question again. */
const unlessAsking = async (task: () => Promise<boolean>): Promise<boolean> =>
  questionStore.getState() === undefined && serialize(task);

export const saveOpen = (backend: Backend): Promise<boolean> =>
  unlessAsking(() => saveAll(backend).finally(() => documentStore.setState({ isSaving: false })));

export const saveFunction = (backend: Backend, name: FunctionName): Promise<boolean> =>
  unlessAsking(() => saveDraft(backend, name));

export const compareWithNewer = (backend: Backend): Promise<boolean> =>
  unlessAsking(async () => {
    const { newer } = documentStore.getState();
    return newer !== undefined && resolveConflict(backend, newer);
  });
