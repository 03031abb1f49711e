/** Whether the open DAG, or a function that is on its canvas or open, differs from what is published. */
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { documentOf, hasUnsavedChanges, useOpenDocument } from './document-store.ts';
import { useFunctions } from './function-store.ts';
import { selectionStore } from './selection-store.ts';

export function useIsDraft(): boolean {
  const used = useOpenDocument(
    useShallow((open) => documentOf(open).nodes.map((node) => node.function)),
  );
  const openFunction = useStore(selectionStore, (selection) => selection.openFunction);
  const hasCode = useFunctions(({ drafts }) =>
    [openFunction, ...used].some((name) => drafts.has(name ?? '')),
  );
  return useOpenDocument(hasUnsavedChanges) || hasCode;
}
