/** Moves the selection to a node's current id, if a run or an undone rename selected it under another. */
import { useLayoutEffect } from 'react';
import { useOpenDocument } from './document-store.ts';
import { storedFormOf } from './forms.ts';
import { currentDocument } from './undo-history.ts';
import { idsOverTime } from './node-renames.ts';
import { selectNode, useSelectedNode } from './selection-store.ts';

export function useRenamedSelection(): void {
  const selected = useSelectedNode();
  const history = useOpenDocument((open) => open.history);
  useLayoutEffect(() => {
    const { nodes, places } = currentDocument(history);
    if (selected === undefined || places.has(selected)) return;
    // A block in a box is no node, and may have the name that a node once had.
    const forms = nodes.map((node) => storedFormOf(node));
    if (forms.some((form) => form?.block === 'row' && form.row.some(({ id }) => id === selected)))
      return;
    const renamed = nodes.find(({ id }) => idsOverTime(history, id).includes(selected));
    if (renamed !== undefined) selectNode(renamed.id);
  }, [selected, history]);
}
