/**
 * Drawing a link with the pointer. React Flow draws it, and the place of the drop decides what it makes.
 */
import { type Edge, type HandleType, useReactFlow } from '@xyflow/react';
import { useCallback, useMemo } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { NODE_WIDTH, portMiddle, SENTENCE_ROWS } from '../../../base/graph/node-geometry.ts';
import { finishDrop } from '../gestures.ts';
import {
  clearRefusal,
  interact,
  interactionStore,
  letRefusalFade,
  type LinkEnd,
  showRefusal,
  stopInteraction,
} from '../interaction-store.ts';
import { canvasElement } from '../viewport.ts';
import { dropAt } from './dragged-link.ts';
import { isOverPane, linkEndOf, type PointerLike, pointOf } from './pointer-targets.ts';

interface StartParams {
  readonly nodeId: string | null;
  readonly handleId: string | null;
  readonly handleType: HandleType | null;
}

function start(_event: PointerLike, { nodeId, handleId, handleType }: StartParams): void {
  clearRefusal();
  const from = linkEndOf(nodeId, handleId, handleType);
  if (from !== undefined) interact({ kind: 'dragging-link', from });
}

/** Where the pointer is, in pixels from the corner of the canvas region. */
export function pointInCanvas(event: PointerLike) {
  const bounds = canvasElement()?.getBoundingClientRect();
  const { x, y } = pointOf(event);
  return { x: x - (bounds?.left ?? 0), y: y - (bounds?.top ?? 0) };
}

/** Returns a function that ends a link at the pointer. On the empty pane, that opens quick add. */
export function useEndLink(): (event: PointerLike, from: LinkEnd) => void {
  const backend = useBackend();
  const { screenToFlowPosition } = useReactFlow();
  return useCallback(
    (event, link) => {
      const { movedEdge } = interactionStore.getState();
      const drop = dropAt(backend, event, link);
      stopInteraction();
      clearRefusal();
      if (drop?.refusal !== undefined) {
        showRefusal({ ...drop.refusal, ...pointInCanvas(event) });
        letRefusalFade();
      } else if (drop !== undefined) finishDrop(backend, drop, movedEdge);
      else if (movedEdge === undefined && isOverPane(event)) {
        const { x, y } = screenToFlowPosition(pointOf(event));
        const place = {
          x: link.kind === 'result' ? x : x - NODE_WIDTH,
          y: y - portMiddle(SENTENCE_ROWS),
        };
        interact({ kind: 'adding', place, anchor: pointInCanvas(event), link });
      }
    },
    [backend, screenToFlowPosition],
  );
}

export function useConnecting() {
  const endLink = useEndLink();
  return useMemo(() => {
    function end(event: PointerLike): void {
      const { interaction } = interactionStore.getState();
      if (interaction.kind === 'dragging-link') endLink(event, interaction.from);
    }
    return {
      onConnectStart: start,
      onConnectEnd: end,
      // One click on a port begins a link, and the second ends it.
      onClickConnectStart: start,
      onClickConnectEnd: end,
      onReconnectStart: (_event: unknown, { id }: Edge) =>
        interactionStore.setState({ movedEdge: id }),
      // React Flow lets an edge's ends be dragged only if this is there.
      onReconnect: () => undefined,
      onReconnectEnd: () => interactionStore.setState({ movedEdge: undefined }),
    };
  }, [endLink]);
}
