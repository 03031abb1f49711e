/**
 * Copying, cutting, duplicating and inserting nodes.
 */
import type { NodeId } from '@stormglass/core';
import { type RefObject, useEffect, useEffectEvent } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { START } from '../../../base/blocks/drawing.ts';
import {
  documentStore,
  getDocument,
  performGesture,
} from '../../../base/document/document-store.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import { selectionStore, selectMany } from '../../../base/document/selection-store.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { repeatCard } from '../adding.ts';
import { removeSelected } from '../gestures.ts';
import { copiedCards, copiedText, copyOf, pasteOf } from '../clipboard.ts';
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

export const selectedPart = (backend: Backend): DagDocument =>
  copyOf(getSketch(backend), selectionStore.getState().nodes);

export function copiedNote(backend: Backend): string {
  const cards = copiedCards(getSketch(backend), selectionStore.getState().nodes);
  return `Copied ${nodesText(cards.map(({ id }) => id))}.`;
}

/** Duplicates the selected cards and the lines among them. One block comes right after its original. */
export function duplicateSelected(backend: Backend): void {
  const { nodes, selectedNode } = selectionStore.getState();
  const card = nodes.size === 1 ? getSketch(backend).card(selectedNode) : undefined;
  if (card?.form !== undefined && card.kind !== 'each' && card.kind !== 'respond')
    return void repeatCard(backend, card, card.form);
  const { ids } = insertPart(backend, selectedPart(backend), 'Duplicate');
  if (ids.length > 0) showNote(`Duplicated as ${nodesText(ids)}.`);
}

export function useClipboard(region: RefObject<HTMLElement | null>): void {
  const backend = useBackend();
  const copy = useEffectEvent((event: ClipboardEvent) => {
    const { nodes } = selectionStore.getState();
    const part = selectedPart(backend);
    if (part.nodes.length === 0 || !isAboutNodes(region.current)) return;
    event.preventDefault();
    event.clipboardData?.setData('text/plain', copiedText(part));
    if (event.type === 'copy') showNote(copiedNote(backend));
    else void removeSelected(backend, nodes, new Set(), 'Cut');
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

/** Inserts a copied part into the open document and selects it. `ids` are the new cards. */
export function insertPart(backend: Backend, part: DagDocument, verb: string) {
  const { history, saved } = documentStore.getState();
  const earlier = [...history.documents, ...(saved ? [saved.document] : [])];
  const {
    commands,
    ids: nodes,
    leftOut,
  } = pasteOf(getDocument(), part, getCallees(backend), earlier);
  const { ownerOf } = getSketch(backend).after(commands).drawing;
  const owners = [...new Set(nodes.map((id) => ownerOf.get(id) ?? id))];
  const ids = owners.length > 1 ? owners.filter((id) => id !== START) : owners;
  if (ids.length > 0) {
    performGesture(`${verb} ${nodesText(ids)}`, ...commands);
    selectMany(new Set(ids), new Set());
  }
  return { ids, leftOut };
}
