/** Opens the context menu. It is about the selection, so what was clicked is selected first. */
import type { MouseEvent as ReactMouseEvent } from 'react';
import {
  clearSelection,
  selectionStore,
  selectMany,
  selectNode,
} from '../../../base/document/selection-store.ts';
import { interact } from '../interaction-store.ts';

type Click = MouseEvent | ReactMouseEvent;

function openAt(event: Click): void {
  event.preventDefault();
  interact({ kind: 'menu', at: { x: event.clientX, y: event.clientY } });
}

export const menuHandlers = {
  onNodeContextMenu(event: Click, { id }: { readonly id: string }): void {
    // A field has the browser's menu.
    if (event.target instanceof HTMLInputElement) return;
    const { nodes } = selectionStore.getState();
    if (nodes.size === 1 || !nodes.has(id)) selectNode(id);
    openAt(event);
  },
  onEdgeContextMenu(event: Click, { id }: { readonly id: string }): void {
    selectMany(new Set(), new Set([id]));
    openAt(event);
  },
  onPaneContextMenu(event: Click): void {
    clearSelection();
    openAt(event);
  },
};

/** Opens the menu at the selected node or edge, or else at the focused node, or in the canvas's middle. */
export function openMenuByKey(region: HTMLElement | null, focused: string | undefined): void {
  const { nodes, edges } = selectionStore.getState();
  if (nodes.size + edges.size === 0 && focused !== undefined) selectNode(focused);
  const [id = focused ?? ''] = [...nodes, ...edges];
  const element = region?.querySelector(`[data-id="${CSS.escape(id)}"]`) ?? region;
  const { x, y, width, height } = element?.getBoundingClientRect() ?? new DOMRect();
  interact({ kind: 'menu', at: { x: x + width / 2, y: y + height / 2 } });
}
