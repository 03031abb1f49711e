/**
 * Applies a function's rename to this tab's state: its draft, the stored documents and their undo
 * histories.
 */
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { forgetFunction, functionStoreOf, setDraft } from './function-store.ts';
import { renameCallee } from './rename-callee.ts';
import { copyForm, functionForm } from './run-form-store.ts';
import { selectFunction, selectionStore } from './selection-store.ts';

export function followFunctionRename(backend: Backend, from: FunctionName, to: FunctionName): void {
  renameCallee('function', from, to);
  copyForm(functionForm(from), functionForm(to));
  const { drafts } = functionStoreOf(backend).getState();
  if (!drafts.has(to)) {
    setDraft(backend, to, drafts.get(from));
    forgetFunction(backend, from);
  }
  if (selectionStore.getState().openFunction === from) selectFunction(to);
}
