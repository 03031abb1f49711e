/** A connection whose end is being dragged to another port. */
import type { DagEdge } from '@stormglass/core';
import type { MouseEvent as ReactMouseEvent } from 'react';
import { remove } from '../../../base/document/commands/remove.ts';
import { getDocument, performGesture } from '../../../base/document/document-store.ts';
import { type DagDocument, edgeKey, type EdgeKey } from '../../../base/document/document.ts';
import { replacedBy } from '../connection-rule.ts';
import { connectPorts, edgeWithKey } from '../gestures.ts';
import { announce, interactionStore, showNote } from '../interaction-store.ts';

/** The document that a dragged link is validated against: without the edge that is being moved. */
export function documentForLink(): DagDocument {
  const { movedEdge } = interactionStore.getState();
  return movedEdge === undefined
    ? getDocument()
    : remove(getDocument(), { type: 'remove', nodes: [], edges: [movedEdge] });
}

/** Connects, in place of the moved connection and of the one at the port, if there are any. */
export function finishLink(edge: DagEdge): void {
  const { movedEdge } = interactionStore.getState();
  if (movedEdge === edgeKey(edge)) return;
  const replaced = replacedBy(documentForLink(), edge);
  const edges = [movedEdge, replaced && edgeKey(replaced)].filter((key) => key !== undefined);
  if (edges.length === 0) return connectPorts(edge);
  const required = edgeWithKey(edges[0])?.required;
  performGesture(
    replaced === undefined ? 'Move a connection' : 'Replace a connection',
    { type: 'remove', nodes: [], edges },
    { type: 'connect', edge: required === undefined ? edge : { ...edge, required } },
  );
  const now =
    edge.parameter === undefined
      ? `Now ${edge.to} comes after ${edge.from}`
      : `Now ${edge.from} feeds ${edge.parameter} of ${edge.to}`;
  if (replaced === undefined) announce(`${now}.`);
  else showNote(`${now}, in place of ${replaced.from}. Undo brings it back.`);
}

/** Forwards a press on a port to React Flow's reconnect handle, which lies beside the port. */
export function grabEdgeEnd(event: ReactMouseEvent, edge: EdgeKey | undefined): void {
  if (edge === undefined) return;
  const grip = document.querySelector(
    `.react-flow__edge[data-id="${CSS.escape(edge)}"] .react-flow__edgeupdater-target`,
  );
  if (grip === null || event.button !== 0) return;
  event.stopPropagation();
  grip.dispatchEvent(new MouseEvent('mousedown', event.nativeEvent));
}
