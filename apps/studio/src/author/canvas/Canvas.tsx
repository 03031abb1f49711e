/**
 * Wires React Flow up: nodes and edges come from the flow model, and edits go to the document.
 */
import {
  MiniMap,
  ReactFlow,
  type ReactFlowInstance,
  type ReactFlowProps,
  SelectionMode,
} from '@xyflow/react';
import { type MouseEvent, useCallback, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { useTheme } from '../../base/design/theme.ts';
import { CanvasControls } from './CanvasControls.tsx';
import {
  isBlock,
  keepFitted,
  MIN_ZOOM,
  stopFittingOnUserMove,
  useDetail,
  useIsFitted,
  useStartViewport,
  useSteadyView,
} from './viewport.ts';
import { EmptyCanvas } from './EmptyCanvas.tsx';
import { LineView } from './lines/LineView.tsx';
import type { FlowEdge, FlowNode } from './flow-model.ts';
import { CanvasNote } from './interactions/CanvasNote.tsx';
import { useInteraction } from './interaction-store.ts';
import { usePaneClick } from './interactions/use-pane-click.ts';
import { CardView } from './cards/CardView.tsx';
import { StartView } from './cards/StartView.tsx';
import { draggedStore } from './scene-store.ts';
import { useCanvasFlow } from './use-canvas-flow.ts';
import { type FlowElements, useDraggedElements } from './use-flow-elements.ts';
import { useNoPageZoom } from '../../base/ui/use-no-page-zoom.ts';
import { useRenamedSelection } from '../../base/document/use-renamed-selection.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { menuHandlers } from './menu/open-menu.ts';
import { openOnDoubleClick } from './open-card.ts';
import { useBackend } from '../../base/backend/backend.ts';
import styles from './Canvas.module.css';

const useTools = deferredModule(() => import('./CanvasTools.tsx'));

const nodeTypes = { card: CardView, start: StartView };
const edgeTypes = { line: LineView };
/** Below this many nodes an overview would only repeat the picture. */
const MINIMAP_NODES_MIN = 16;

/** A plain click reduces a multiple selection, or that of an output, to the clicked node. */
function pickOne({ shiftKey, ctrlKey, metaKey }: MouseEvent, { id }: FlowNode): void {
  const { nodes, output } = selectionStore.getState();
  if (shiftKey || ctrlKey || metaKey) return;
  if (nodes.size > 1 || output !== undefined) selectNode(id);
}

const multiSelectionKeys = ['Shift', 'Control', 'Meta'];
const stopFitting = () => keepFitted(false);
const panButtons = [1, 2];
const snapGrid: [number, number] = [8, 8];
const ariaLabels = { 'minimap.ariaLabel': 'Overview of the DAG' };

const proOptions = { hideAttribution: true };
const minimapColor = () => 'var(--edge)';

type FlowProps = ReactFlowProps<FlowNode, FlowEdge> & { readonly elements: FlowElements };

/** A component of its own, so that a drag renders nothing else of the canvas. */
function DraggedFlow({ elements, ...props }: FlowProps) {
  const isDragging = useStore(draggedStore, ({ size }) => size > 0);
  return (
    <ReactFlow<FlowNode, FlowEdge>
      {...props}
      {...useDraggedElements(elements)}
      data-dragging={isDragging || undefined}
    />
  );
}

export function Canvas() {
  const backend = useBackend();
  const tools = useTools();
  const region = useRef<HTMLDivElement>(null);
  const [instance, setInstance] = useState<ReactFlowInstance<FlowNode, FlowEdge>>();
  const flow = useCanvasFlow();
  const paneClick = usePaneClick();
  // React Flow passes this to every node, so a new function would render them all at each move.
  const openNode = useCallback(
    (event: MouseEvent, { id }: FlowNode) => openOnDoubleClick(backend, event, id),
    [backend],
  );
  const theme = useTheme();
  const announcement = useInteraction((state) => state.announcement);
  const { notes } = useDocument();
  const isEmpty =
    flow.elements.nodes.length + (notes?.length ?? 0) === 1 && !flow.scene.input.start.hasExamples;
  const start = useStartViewport(region, flow.scene);
  const detail = useDetail(region, start);
  // A fitted or distant view is an overview itself, and the map would cover its nodes.
  const isFitted = useIsFitted();
  const hasMinimap =
    flow.elements.nodes.length >= MINIMAP_NODES_MIN && !isFitted && !isBlock(detail.level);
  useSteadyView(region, flow.scene, instance !== undefined);
  useNoPageZoom(region);
  useRenamedSelection();
  return (
    <div
      ref={region}
      className={styles['region']}
      data-ready={instance !== undefined && tools !== undefined}
      data-testid="canvas"
      data-canvas
      data-detail={detail.level}
      tabIndex={-1}
    >
      {start === undefined ? null : (
        <DraggedFlow
          elements={flow.elements}
          nodeTypes={nodeTypes}
          edgeTypes={edgeTypes}
          onInit={setInstance}
          onMoveStart={stopFittingOnUserMove}
          onMove={detail.follow}
          onNodesChange={flow.onNodesChange}
          onEdgesChange={flow.onEdgesChange}
          onNodeDragStart={stopFitting}
          // The first node in the box opens the panel, and a refit would move the others away.
          onSelectionStart={stopFitting}
          onNodeDrag={flow.onDrag}
          onNodeDragStop={flow.onDragStop}
          onSelectionDragStop={flow.onDragStop}
          onNodeClick={pickOne}
          onNodeDoubleClick={openNode}
          {...paneClick}
          {...menuHandlers}
          defaultViewport={start}
          minZoom={MIN_ZOOM}
          maxZoom={2}
          snapToGrid
          snapGrid={snapGrid}
          selectionOnDrag
          selectionMode={SelectionMode.Partial}
          panOnDrag={panButtons}
          nodesConnectable={false}
          // A selection opens the panel, which would move the canvas under the pointer.
          selectNodesOnDrag={false}
          nodeDragThreshold={4}
          elevateNodesOnSelect={false}
          deleteKeyCode={null}
          selectionKeyCode={null}
          multiSelectionKeyCode={multiSelectionKeys}
          panActivationKeyCode="Space"
          disableKeyboardA11y
          edgesFocusable={false}
          elevateEdgesOnSelect={false}
          zoomOnDoubleClick={false}
          forceColorMode={theme}
          ariaLabelConfig={ariaLabels}
          proOptions={proOptions}
          aria-label="Canvas"
        >
          {hasMinimap && (
            <MiniMap
              pannable
              zoomable
              position="bottom-left"
              className={styles['minimap'] ?? ''}
              nodeColor={minimapColor}
              nodeBorderRadius={8}
            />
          )}
          {tools && <tools.CanvasLayers scene={flow.scene} missing={flow.missing} notes={notes} />}
          <CanvasControls />
          {tools && <tools.CanvasTools region={region} />}
          <CanvasNote />
        </DraggedFlow>
      )}
      {isEmpty ? <EmptyCanvas /> : null}
      {tools && <tools.CanvasOverlays region={region} />}
      <p className="visually-hidden" aria-live="polite">
        {announcement}
      </p>
    </div>
  );
}
