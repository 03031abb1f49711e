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

type SidePanel = ReturnType<typeof useSidePanel>;

/** In a narrower window, in CSS pixels, the library gives way too. */
const BESIDE_LIBRARY_WIDTH_MIN = 1_000;

export function useWorkbench(library: SidePanel, inspector: SidePanel): boolean {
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
    const folding =
      window.innerWidth < BESIDE_LIBRARY_WIDTH_MIN ? [library, inspector] : [inspector];
    const widths = folding.map(({ panel }) => panel.panelRef.current?.getSize().inPixels ?? 0);
    for (const side of folding) side.fold();
    return () => {
      for (const [at, { panel }] of folding.entries()) {
        const { current } = panel.panelRef;
        if (current?.isCollapsed() === true) current.resize(widths[at] ?? 0);
      }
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
