/**
 * Copying, cutting, duplicating and inserting nodes.
 */
import type { NodeId } from '@stormglass/core';
import { type RefObject, useEffect, useEffectEvent } from 'react';
import type { Backend } from '../../../base/backend/backend.ts';
import { getDocument, performGesture } from '../../../base/document/document-store.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import {
  clearSelection,
  selectionStore,
  selectMany,
} from '../../../base/document/selection-store.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { copiedText, partOf, pasteOf } from '../clipboard.ts';
import { showNote } from '../interaction-store.ts';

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
export function duplicateSelected(backend: Backend): void {
  const { nodes } = selectionStore.getState();
  const ids = insertPart(backend, partOf(getDocument(), nodes), 'Duplicate');
  if (ids.length > 0) showNote(`Duplicated as ${nodesText(ids)}.`);
}

export function useClipboard(region: RefObject<HTMLElement | null>): void {
  const copy = useEffectEvent((event: ClipboardEvent) => {
    const { nodes } = selectionStore.getState();
    if (nodes.size === 0 || !isAboutNodes(region.current)) return;
    event.preventDefault();
    event.clipboardData?.setData('text/plain', copiedText(partOf(getDocument(), nodes)));
    if (event.type === 'copy') {
      showNote(`Copied ${nodesText(nodes)}.`);
      return;
    }
    performGesture(`Cut ${nodesText(nodes)}`, { type: 'remove', nodes: [...nodes], edges: [] });
    clearSelection();
    showNote(`Cut ${nodesText(nodes)}.`);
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

/** A single node's id, or the number of nodes. */
export const nodesText = (ids: Iterable<NodeId>): string => {
  const [only, ...more] = ids;
  return more.length === 0 && only !== undefined ? only : countText(more.length + 1, 'node');
};

/** Inserts a copied part into the open document and selects it. Returns the new node ids. */
export function insertPart(backend: Backend, part: DagDocument, verb: string): readonly NodeId[] {
  const { commands, ids } = pasteOf(getDocument(), part, getCallees(backend));
  if (ids.length === 0) return ids;
  performGesture(`${verb} ${nodesText(ids)}`, ...commands);
  selectMany(new Set(ids), new Set());
  return ids;
}
