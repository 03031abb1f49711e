/** Whether the editor shows the workbench, which then takes the room of the inspector and the events. */
import { useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { getDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { clearSelection, selectionStore, selectNode } from '../../base/document/selection-store.ts';
import {
  closeWorkbench,
  openWorkbench,
  useIsWorkbenchOpen,
} from '../../base/document/workbench-store.ts';
import type { useSidePanel } from './use-side-panel.ts';

export function useWorkbench(inspector: ReturnType<typeof useSidePanel>): boolean {
  const isOpen = useIsWorkbenchOpen();
  const isOfLibrary = useStore(selectionStore, ({ openFunction }) => openFunction !== undefined);
  const node = useStore(selectionStore, ({ selectedNode, output }) =>
    output === undefined ? selectedNode : undefined,
  );
  const isFunction = useOpenDocument(() =>
    getDocument().nodes.some((one) => one.id === node && one.function !== undefined),
  );
  const isShown = isOfLibrary || (isOpen && isFunction);

  const makeRoom = useEffectEvent(() => {
    const { panelRef } = inspector.panel;
    const width = panelRef.current?.getSize().inPixels ?? 0;
    inspector.fold();
    return () => {
      if (panelRef.current?.isCollapsed() === true) panelRef.current.resize(width);
    };
  });
  useEffect(() => (isShown ? makeRoom() : undefined), [isShown]);
  const giveWay = useEffectEvent(() => {
    if (!isShown || inspector.panel.panelRef.current?.isCollapsed() !== false) return;
    if (isOfLibrary) clearSelection();
    else closeWorkbench();
  });
  // Whoever unfolds the inspector wants it in place of the workbench.
  useEffect(() => giveWay(), [inspector.isOpen]);

  const linked = useAddressQuery()['node'];
  useEffect(() => {
    if (linked === undefined) return;
    selectNode(linked);
    openWorkbench('focus');
    changeQuery({ node: undefined });
  }, [linked]);
  return isShown;
}
