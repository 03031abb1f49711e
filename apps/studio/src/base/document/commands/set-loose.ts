/**
 * Saying whether a node without a line hangs on the start. The saved format would run any such node, so only
 * a draft has loose ones, and it cannot be published with them.
 */
import type { NodeId } from '@stormglass/core';
import type { DagDocument } from '../document.ts';

export interface SetLoose {
  readonly type: 'set-loose';
  readonly node: NodeId;
  readonly isLoose: boolean;
}

export function setLoose(document: DagDocument, { node, isLoose }: SetLoose): DagDocument {
  const { loose = [] } = document;
  if (loose.includes(node) === isLoose || !document.places.has(node)) return document;
  return { ...document, loose: isLoose ? [...loose, node] : loose.filter((id) => id !== node) };
}
