/**
 * A click on the empty pane clears the selection; a double click opens quick add.
 */
import { useReactFlow } from '@xyflow/react';
import { type MouseEvent, useMemo } from 'react';
import { clearSelection } from '../../../base/document/selection-store.ts';
import { HEADER_HEIGHT, NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { interact, stopInteraction } from '../interaction-store.ts';

/** The list opens with its field under the pointer. */
const FIELD = { x: 140, y: 20 };

function letGo(): void {
  stopInteraction();
  clearSelection();
}

export function usePaneClick() {
  const { screenToFlowPosition } = useReactFlow();
  return useMemo(
    () => ({
      onPaneClick: letGo,
      onDoubleClick: ({ target, currentTarget, clientX, clientY }: MouseEvent) => {
        const isPane = target instanceof Element && target.matches('.react-flow__pane');
        if (!isPane) return;
        const point = screenToFlowPosition({ x: clientX, y: clientY });
        const place = { x: point.x - NODE_WIDTH / 2, y: point.y - HEADER_HEIGHT / 2 };
        const corner = currentTarget.getBoundingClientRect();
        const anchor = { x: clientX - corner.left - FIELD.x, y: clientY - corner.top - FIELD.y };
        interact({ kind: 'adding', anchor, to: { place } });
      },
    }),
    [screenToFlowPosition],
  );
}
