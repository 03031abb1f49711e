/** Whether the editor shows the workbench, which then takes the room of the inspector. */
import { useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { getDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { openWorkbench, useIsWorkbenchOpen } from '../../base/document/workbench-store.ts';
import type { useSidePanel } from './use-side-panel.ts';

type SidePanel = ReturnType<typeof useSidePanel>;

/** In a narrower window, in CSS pixels, the library gives way too. */
const BESIDE_LIBRARY_WIDTH_MIN = 1_000;

export function useWorkbench(library: SidePanel): boolean {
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
    if (window.innerWidth >= BESIDE_LIBRARY_WIDTH_MIN || !library.isOpen) return undefined;
    library.fold();
    return library.unfold;
  });
  useEffect(() => (isShown ? makeRoom() : undefined), [isShown]);

  const linked = useAddressQuery()['node'];
  useEffect(() => {
    if (linked === undefined) return;
    selectNode(linked);
    openWorkbench('focus');
    changeQuery({ node: undefined });
  }, [linked]);
  return isShown;
}
