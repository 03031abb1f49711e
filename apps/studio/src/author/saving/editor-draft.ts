/** The editor's draft as a whole: the open DAG's changes, and those of the functions that are shown. */
import type { Draft } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import {
  discardChanges,
  documentStore,
  getDocument,
  hasUnsavedChanges,
  performGesture,
} from '../../base/document/document-store.ts';
import { toDagBody } from '../../base/document/document.ts';
import { functionStoreOf, setDraft, unpublishedOf } from '../../base/document/function-store.ts';
import { clearSelection } from '../../base/document/selection-store.ts';
import { catchUp } from './catch-up.ts';
import { checkDrafts, shownDrafts } from './function-drafts.ts';
import { promptUser } from './question-store.ts';
import { unlessAsking } from './serialize.ts';

const isDagChanged = (): boolean => hasUnsavedChanges(documentStore.getState());

export const hasEditorDraft = (backend: Backend): boolean =>
  isDagChanged() || shownDrafts(backend).length > 0;

/** The field `draft` of a run, which is absent without changes. `undefined` if the draft is refused. */
export const draftForRun = (backend: Backend): Promise<{ draft?: Draft } | undefined> =>
  unlessAsking(async () => {
    if (!hasEditorDraft(backend)) return {};
    documentStore.setState({ saveProblem: undefined });
    await catchUp(backend);
    const { name } = documentStore.getState();
    const checked = await checkDrafts(backend);
    if (checked === undefined || documentStore.getState().name !== name) return undefined;
    const dag = isDagChanged() ? toDagBody(getDocument()) : undefined;
    const functions = checked.length === 0 ? undefined : checked.map(({ body }) => body);
    return (dag ?? functions) === undefined ? {} : { draft: { dag, functions } };
  });

function removeNodesOf(functions: readonly FunctionName[]): void {
  const nodes = getDocument().nodes.filter((node) => functions.includes(node.function ?? ''));
  clearSelection();
  performGesture(`Delete ${functions.join(', ')}`, {
    type: 'remove',
    nodes: nodes.map(({ id }) => id),
    edges: [],
  });
}

/** Asks, and goes back to what is published. With `only`, the DAG and the other functions stay. */
export const discard = (backend: Backend, only?: FunctionName): Promise<void> =>
  unlessAsking(async () => {
    const functions = only === undefined ? shownDrafts(backend) : [only];
    const { name: dag, saved } = documentStore.getState();
    // A DAG that was never published has nothing to go back to.
    const dags = only === undefined && saved !== undefined && isDagChanged() ? [dag] : [];
    const names = [...dags, ...functions];
    const state = functionStoreOf(backend).getState();
    const unpublished = functions.filter((name) => unpublishedOf(state, name) !== undefined);
    const question = { kind: 'discard', names, unpublished } as const;
    if (names.length === 0 || (await promptUser(question)) !== 'confirm') return;
    if (unpublished.length > 0) removeNodesOf(unpublished);
    for (const name of functions) setDraft(backend, name, undefined);
    if (dags.length > 0) discardChanges();
  });
