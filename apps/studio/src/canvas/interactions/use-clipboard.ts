/**
 * Copying, cutting, duplicating and inserting nodes.
 */
import { useEffect, useEffectEvent } from 'react';
import type { RefObject } from 'react';
import { getDocument, performGesture } from '../../document/document-store.ts';
import { clearSelection, selectionStore } from '../../document/selection-store.ts';
import { copiedText, partOf } from '../clipboard.ts';
import { nodesText, putIn } from './put-in.ts';
import { tell } from './interaction-store.ts';

/**
 * Whether a clipboard event is meant for nodes: the canvas or body has the focus, and no text is selected.
 */
export function isAboutNodes(region: HTMLElement | null): boolean {
  const { activeElement } = document;
  const isHere =
    activeElement === null ||
    activeElement === document.body ||
    (region?.contains(activeElement) === true &&
      activeElement.closest('input, textarea, [contenteditable]') === null);
  const marked = document.getSelection()?.toString() ?? '';
  return isHere && marked === '' && document.querySelector('[role="dialog"]') === null;
}

/** Duplicates the selected nodes and the connections among them. */
export function duplicateSelected(): void {
  const { nodes } = selectionStore.getState();
  const ids = putIn(partOf(getDocument(), nodes), 'Duplicate');
  if (ids.length > 0) tell(`Duplicated as ${nodesText(ids)}.`);
}

export function useClipboard(region: RefObject<HTMLElement | null>): void {
  const copy = useEffectEvent((event: ClipboardEvent) => {
    const { nodes } = selectionStore.getState();
    if (nodes.size === 0 || !isAboutNodes(region.current)) return;
    event.preventDefault();
    event.clipboardData?.setData('text/plain', copiedText(partOf(getDocument(), nodes)));
    if (event.type === 'copy') {
      tell(`Copied ${nodesText(nodes)}.`);
      return;
    }
    performGesture(`Cut ${nodesText(nodes)}`, { type: 'remove', nodes: [...nodes], edges: [] });
    clearSelection();
    tell(`Cut ${nodesText(nodes)}.`);
  });
  useEffect(() => {
    document.addEventListener('copy', copy);
    document.addEventListener('cut', copy);
    return () => {
      document.removeEventListener('copy', copy);
      document.removeEventListener('cut', copy);
    };
  }, []);
}
