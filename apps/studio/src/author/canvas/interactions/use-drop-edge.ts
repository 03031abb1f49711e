/** The edge on which a dragged node or function would be dropped. */
import type { DagEdge } from '@stormglass/core';
import { type Rect, useReactFlow } from '@xyflow/react';
import { useCallback } from 'react';
import { routeStore } from '../edges/route-store.ts';
import { wiresOf, wireThrough } from '../edges/wires.ts';
import type { FlowEdge, FlowNode } from '../flow-model.ts';
import { edgeWithKey } from '../gestures.ts';
import { interactionStore } from '../interaction-store.ts';

function mark(dropEdge: string | undefined): void {
  if (interactionStore.getState().dropEdge !== dropEdge) interactionStore.setState({ dropEdge });
}

/** Returns a function that marks the edge that runs through a box of the canvas. */
export function useAimAtEdge(): (box: Rect) => void {
  const { getNodes, getEdges } = useReactFlow<FlowNode, FlowEdge>();
  return useCallback(
    (box) => mark(wireThrough(box, wiresOf(getNodes(), getEdges()), routeStore.getState())),
    [getNodes, getEdges],
  );
}

/** Unmarks the marked edge, and returns it. */
export function takeDropEdge(): DagEdge | undefined {
  const edge = edgeWithKey(interactionStore.getState().dropEdge);
  mark(undefined);
  return edge;
}
