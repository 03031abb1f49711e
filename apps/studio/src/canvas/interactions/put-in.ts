/** A single node's id, or the number of nodes. */
import type { NodeId } from '@stormglass/core';
import { getDocument, performGesture } from '../../document/document-store.ts';
import type { DagDocument } from '../../document/document.ts';
import { selectMany } from '../../document/selection-store.ts';
import { functionStore } from '../../library/function-store.ts';
import { countText } from '../../run/format-amount.ts';
import { pasteOf } from '../clipboard.ts';

export const nodesText = (ids: Iterable<NodeId>): string => {
  const [only, ...more] = ids;
  return more.length === 0 && only !== undefined ? only : countText(more.length + 1, 'node');
};

/** Inserts a copied part into the open document and selects it. Returns the new node ids. */
export function putIn(part: DagDocument, verb: string): readonly NodeId[] {
  const { functions } = functionStore.getState();
  const { commands, ids } = pasteOf(getDocument(), part, functions);
  if (ids.length === 0) return ids;
  performGesture(`${verb} ${nodesText(ids)}`, ...commands);
  selectMany(new Set(ids), new Set());
  return ids;
}
