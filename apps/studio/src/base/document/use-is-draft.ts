/** Whether the open DAG, or a function that is on its canvas or open, differs from what is published. */
import { useStore } from 'zustand';
import { hasUnsavedChanges, useDocument, useOpenDocument } from './document-store.ts';
import { useFunctions } from './function-store.ts';
import { selectionStore } from './selection-store.ts';

export function useIsDraft(): boolean {
  const { nodes } = useDocument();
  const openFunction = useStore(selectionStore, (selection) => selection.openFunction);
  const hasCode = useFunctions(({ drafts }) =>
    [openFunction, ...nodes.map((node) => node.function)].some((name) => drafts.has(name ?? '')),
  );
  return useOpenDocument(hasUnsavedChanges) || hasCode;
}
