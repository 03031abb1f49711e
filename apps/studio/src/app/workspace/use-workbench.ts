/** Whether the editor shows the workbench, which then takes the room of the panel. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useFromSketch } from '../../author/drawing/use-drawing.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { openWorkbench, useIsWorkbenchOpen } from '../../base/document/workbench-store.ts';

export function useWorkbench(): boolean {
  const isOpen = useIsWorkbenchOpen();
  const isOfLibrary = useStore(selectionStore, ({ openFunction }) => openFunction !== undefined);
  const node = useStore(selectionStore, ({ selectedNode, output }) =>
    output === undefined ? selectedNode : undefined,
  );
  const isFunction = useFromSketch((sketch) => sketch.card(node)?.kind === 'function');
  const isShown = isOfLibrary || (isOpen && isFunction);

  const linked = useAddressQuery()['node'];
  useEffect(() => {
    if (linked === undefined) return;
    selectNode(linked);
    openWorkbench('focus');
    changeQuery({ node: undefined });
  }, [linked]);
  return isShown;
}
