/** Makes Undo remove a function that was created together with its node, and Redo bring it back. */
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore } from '../../base/document/document-store.ts';
import {
  type FunctionDraft,
  functionStoreOf,
  setDraft,
  unpublishedOf,
} from '../../base/document/function-store.ts';

/**
 * Call it right after the step that has added the node. A function whose code has been edited or published
 * meanwhile stays, since the DAG's history does not hold that work.
 */
export function removeOnUndo(backend: Backend, name: FunctionName): void {
  const {
    name: dag,
    history: { done: step },
  } = documentStore.getState();
  const stateOf = () => functionStoreOf(backend).getState();
  const created = stateOf().drafts.get(name)?.source;
  let removed: FunctionDraft | undefined;
  const stop = documentStore.subscribe(({ name: open, history }, { history: before }) => {
    const isStepKept = history.documents[step]?.nodes.some((node) => node.function === name);
    if (open !== dag || isStepKept !== true) return stop();
    const draft = stateOf().drafts.get(name);
    const isUntouched = draft?.source === created && unpublishedOf(stateOf(), name) !== undefined;
    if (history.done < step && before.done >= step && isUntouched) {
      removed = draft;
      setDraft(backend, name, undefined);
    } else if (history.done >= step && removed !== undefined) {
      if (draft === undefined) setDraft(backend, name, removed);
      removed = undefined;
    }
  });
}
