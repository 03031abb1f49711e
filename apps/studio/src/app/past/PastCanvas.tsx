/** The graph that a run ran, with the editor's nodes. They can be selected, and nothing else. */
import type { NodeId } from '@stormglass/core';
import { Background, ReactFlow } from '@xyflow/react';
import { useMemo, useRef, useState } from 'react';
import { CanvasControls } from '../../author/canvas/CanvasControls.tsx';
import { CanvasLayers } from '../../author/canvas/CanvasLayers.tsx';
import { useSwipeToPan } from '../../author/canvas/interactions/use-swipe-to-pan.ts';
import { edgeTypes, nodeTypes } from '../../author/canvas/Canvas.tsx';
import {
  MIN_ZOOM,
  stopFittingOnUserMove,
  useDetail,
  useNotesInView,
  useStartViewport,
  useSteadyView,
} from '../../author/canvas/viewport.ts';
import { createFlowModel, type FlowEdge, type FlowNode } from '../../author/canvas/flow-model.ts';
import { applySelection } from '../../author/canvas/use-canvas-flow.ts';
import { useTheme } from '../../base/design/theme.ts';
import type { Callees } from '../../base/document/callees.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { useSelectedNode } from '../../base/document/selection-store.ts';
import { useNoPageZoom } from '../../base/ui/use-no-page-zoom.ts';
import canvasStyles from '../../author/canvas/Canvas.module.css';

interface PastCanvasProps {
  readonly document: DagDocument;
  readonly callees: Callees;
  readonly hasDags: boolean;
}

function flowOf({ document, callees, hasDags }: PastCanvasProps, selected: NodeId | undefined) {
  const { nodes, edges } = createFlowModel()({
    document,
    callees,
    hasDags,
    selectedNodes: new Set(selected === undefined ? [] : [selected]),
    selectedEdges: new Set(),
    dragged: new Map(),
    tabStop: undefined,
    functionProblems: new Map(),
  });
  // The arrow keys belong to the editor's canvas: here Tab goes from node to node.
  return {
    edges,
    nodes: nodes.map((node) => ({
      ...node,
      domAttributes: { ...node.domAttributes, tabIndex: 0 },
    })),
  };
}

export function PastCanvas({ document, callees, hasDags }: PastCanvasProps) {
  const region = useRef<HTMLDivElement>(null);
  const [isReady, setReady] = useState(false);
  const selected = useSelectedNode();
  const theme = useTheme();
  const flow = useMemo(
    () => flowOf({ document, callees, hasDags }, selected),
    [document, callees, hasDags, selected],
  );
  useNotesInView(document.notes);
  const start = useStartViewport(region, flow.nodes);
  const detail = useDetail(region, start);
  useSteadyView(region);
  useNoPageZoom(region);
  useSwipeToPan(region);
  return (
    <div
      ref={region}
      className={canvasStyles['region']}
      data-testid="canvas"
      data-canvas
      data-read-only
      data-ready={isReady}
      data-detail={detail.level}
      // A double click on a name would begin to rename the node.
      onDoubleClickCapture={(event) => event.stopPropagation()}
    >
      {start !== undefined && (
        <ReactFlow<FlowNode, FlowEdge>
          {...flow}
          nodeTypes={nodeTypes}
          edgeTypes={edgeTypes}
          defaultViewport={start}
          minZoom={MIN_ZOOM}
          onInit={() => setReady(true)}
          onMoveStart={stopFittingOnUserMove}
          onMove={detail.follow}
          onNodesChange={applySelection}
          nodesDraggable={false}
          nodesConnectable={false}
          edgesFocusable={false}
          elevateEdgesOnSelect={false}
          deleteKeyCode={null}
          selectionKeyCode={null}
          multiSelectionKeyCode={null}
          forceColorMode={theme}
          aria-label="Canvas"
        >
          <Background gap={24} size={1.5} color="var(--dots)" />
          <CanvasLayers {...flow} notes={document.notes} isReadOnly />
          <CanvasControls isReadOnly />
        </ReactFlow>
      )}
    </div>
  );
}
