/**
 * Saves the changed functions, then the DAG that uses them. Each export resolves to whether everything was
 * saved; problems are recorded in the document and function stores.
 */
import type { DagDetail } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import {
  documentStore,
  getDocument,
  hasUnsavedChanges,
  keepMine,
  takeNewer,
} from '../document/document-store.ts';
import { toDagDetail } from '../document/document.ts';
import { saveDocument } from '../document/save-document.ts';
import { functionStore } from '../library/function-store.ts';
import { dagText } from '../versions/dag-changes.ts';
import { catchUp, shownFunctions } from './catch-up.ts';
import { inTurn } from './in-turn.ts';
import { ask, questionStore } from './question-store.ts';
import { saveDraft } from './save-function.ts';

async function resolveConflict(newer: DagDetail | undefined): Promise<boolean> {
  const { name } = documentStore.getState();
  const choice = await ask({
    is: 'conflict',
    name,
    mine: dagText(toDagDetail(getDocument(), name, 0)),
    theirs: newer && { version: newer.version, text: dagText(newer) },
  });
  if (documentStore.getState().name !== name) return false;
  if (choice === 'take-theirs') takeNewer();
  if (choice !== 'save') return false;
  if (newer === undefined) documentStore.setState({ saved: undefined });
  else keepMine();
  return saveDag();
}

async function saveDag(): Promise<boolean> {
  const outcome = await saveDocument();
  if (outcome === 'changed-elsewhere') return resolveConflict(documentStore.getState().newer);
  return outcome === 'deleted-elsewhere' ? resolveConflict(undefined) : outcome === 'saved';
}

const shownDrafts = () =>
  [...shownFunctions()].filter((name) => functionStore.getState().drafts.has(name));

async function saveAll(): Promise<boolean> {
  if (shownDrafts().length === 0 && !hasUnsavedChanges(documentStore.getState())) return true;
  documentStore.setState({ isSaving: true, saveProblem: undefined });
  await catchUp();
  for (const name of shownDrafts()) {
    // Stop if another DAG was opened meanwhile: the user did not ask to save its drafts.
    if (!documentStore.getState().isSaving) return false;
    if (await saveDraft(name)) continue;
    const problem = functionStore.getState().problems.get(name);
    if (problem !== undefined)
      documentStore.setState({ saveProblem: { ...problem, function: name } });
    return false;
  }
  return documentStore.getState().isSaving && saveDag();
}

/** Ctrl+S while a question is open must not queue the same question again. */
const unlessAsking = async (task: () => Promise<boolean>): Promise<boolean> =>
  questionStore.getState() === undefined && inTurn(task);

export const saveOpen = (): Promise<boolean> =>
  unlessAsking(() => saveAll().finally(() => documentStore.setState({ isSaving: false })));

export const saveFunction = (name: FunctionName): Promise<boolean> =>
  unlessAsking(() => saveDraft(name));

export const compareWithNewer = (): Promise<boolean> =>
  unlessAsking(async () => {
    const { newer } = documentStore.getState();
    return newer !== undefined && resolveConflict(newer);
  });
