/** A link that is being dragged, be it new or the end of a line: where it would end, and what it will do. */
import type { MouseEvent as ReactMouseEvent } from 'react';
import { createStore } from 'zustand';
import type { Backend } from '../../../base/backend/backend.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import { remove } from '../../../base/document/commands/remove.ts';
import { getDocument } from '../../../base/document/document-store.ts';
import type { DagDocument, EdgeKey } from '../../../base/document/document.ts';
import type { LinkTarget } from '../../../base/document/lines.ts';
import { dropOf, refusalOfDrop } from '../drop.ts';
import { edgeWithKey } from '../gestures.ts';
import { interactionStore, type LinkEnd } from '../interaction-store.ts';
import { aimOf, type PointerLike } from './pointer-targets.ts';

interface DropHint {
  /** The node under the pointer. */
  readonly node: string;
  /** Absent if the user will have to choose. */
  readonly target: LinkTarget | undefined;
  /** False for a field that goes into the port's text or object. */
  readonly isLine: boolean;
  readonly text: string;
}

export const dropHintStore = createStore<DropHint | undefined>(() => undefined);

/** The document that a dragged link is validated against: without the edge that is being moved. */
export function documentForLink(): DagDocument {
  const { movedEdge } = interactionStore.getState();
  return movedEdge === undefined
    ? getDocument()
    : remove(getDocument(), { type: 'remove', nodes: [], edges: [movedEdge] });
}

/** `undefined` beside all nodes, and on the link's own node unless it is on a port there. */
export function dropAt(backend: Backend, event: PointerLike, from: LinkEnd) {
  const aim = aimOf(event);
  const isAtName = from.kind === 'result' && from.when === undefined && aim?.row?.isAtName === true;
  const isOnEnd = isAtName || (aim?.end !== undefined && aim.end.kind !== from.kind);
  if (aim === undefined || (aim.node === from.node && !isOnEnd)) return undefined;
  const moved = edgeWithKey(interactionStore.getState().movedEdge);
  // A dashed line stays one unless it is moved to a port.
  const isDashed = moved !== undefined && moved.parameter === undefined && !isOnEnd;
  const end = isDashed
    ? ({ kind: 'parameter', node: aim.node, parameter: undefined } as const)
    : aim.end;
  const [document, callees] = [documentForLink(), getCallees(backend)];
  const drop = dropOf(document, callees, from, {
    ...aim,
    end,
    row: moved && !isAtName ? undefined : aim.row,
  });
  // A line that is moved stays a line.
  const use = moved === undefined ? drop.use : undefined;
  return { ...drop, use, node: aim.node, refusal: refusalOfDrop(document, callees, drop) };
}

/** Hands a press on to the element that begins a drag in React Flow. */
export function forwardPress(event: ReactMouseEvent, to: Element | null | undefined): void {
  if (to === null || to === undefined || event.button !== 0) return;
  event.stopPropagation();
  to.dispatchEvent(new MouseEvent('mousedown', event.nativeEvent));
}

/** Forwards a press on a port to React Flow's reconnect handle, which lies beside the port. */
export function grabEdgeEnd(event: ReactMouseEvent, edge: EdgeKey | undefined): void {
  if (edge === undefined) return;
  const grip = `.react-flow__edge[data-id="${CSS.escape(edge)}"] .react-flow__edgeupdater-target`;
  forwardPress(event, document.querySelector(grip));
}
