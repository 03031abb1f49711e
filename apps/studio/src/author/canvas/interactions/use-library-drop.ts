/**
 * A function dragged from the library and dropped on the canvas becomes a node there. On an edge, it is
 * inserted.
 */
import { useReactFlow } from '@xyflow/react';
import { type DragEvent, useMemo } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { FUNCTION_DRAG_TYPE } from '../../library/function-drag.ts';
import { addNodeOf, insertNode } from '../gestures.ts';
import { HEADER_HEIGHT, NODE_WIDTH, portMiddle } from '../node-geometry.ts';
import { takeDropEdge, useAimAtEdge } from './use-drop-edge.ts';

/** An edge is hit within this many pixels of the pointer, on the screen. */
const REACH = 20;

export function useLibraryDrop() {
  const backend = useBackend();
  const { screenToFlowPosition, getZoom } = useReactFlow();
  const aim = useAimAtEdge();
  return useMemo(() => {
    function follow({ clientX, clientY }: DragEvent) {
      const { x, y } = screenToFlowPosition({ x: clientX, y: clientY }, { snapToGrid: false });
      const reach = REACH / getZoom();
      aim({ x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach });
      return { x: x - NODE_WIDTH / 2, y };
    }
    return {
      onDragOver: (event: DragEvent) => {
        if (!event.dataTransfer.types.includes(FUNCTION_DRAG_TYPE)) return;
        event.preventDefault();
        event.dataTransfer.dropEffect = 'copy';
        follow(event);
      },
      onDragLeave: takeDropEdge,
      onDrop: (event: DragEvent) => {
        const name = event.dataTransfer.getData(FUNCTION_DRAG_TYPE);
        if (name === '') return;
        event.preventDefault();
        const { x, y } = follow(event);
        const [callee, edge] = [{ function: name }, takeDropEdge()];
        if (edge === undefined) addNodeOf(backend, callee, { x, y: y - HEADER_HEIGHT / 2 });
        else insertNode(backend, callee, { x, y: y - portMiddle(0) }, edge);
      },
    };
  }, [backend, screenToFlowPosition, getZoom, aim]);
}
