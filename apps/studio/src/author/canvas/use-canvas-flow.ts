/**
 * React Flow's nodes, edges and change handlers. A drag is local state until it ends as one command.
 */
import { dagsCalledBy, type NodeId, type NodePlace } from '@stormglass/core';
import { type EdgeChangeset, type NodeChangeset, useReactFlow } from '@xyflow/react';
import { useCallback, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useCallees, useDags } from '../../base/document/callee-store.ts';
import { calleeKey } from '../../base/document/callees.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { hasDraft } from '../../base/document/open-document.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { getDocument, useDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { selectionStore, selectMany } from '../../base/document/selection-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { createFlowModel, type FlowEdge, type FlowNode } from './flow-model.ts';
import { boxOf } from './edges/wires.ts';
import { insertNode, moveTo } from './gestures.ts';
import { takeDropEdge, useAimAtEdge } from './interactions/use-drop-edge.ts';

type Places = ReadonlyMap<NodeId, NodePlace>;
const NO_PLACES: Places = new Map();

function applySelection(changes: NodeChangeset<FlowNode>): void {
  const picked = changes.getByType('select');
  if (picked.length === 0) return;
  const { nodes, edges, selectedNode } = selectionStore.getState();
  const next = new Set(nodes);
  let focus = selectedNode;
  for (const { id, selected } of picked) {
    if (selected) {
      next.add(id);
      focus = id;
    } else next.delete(id);
  }
  selectMany(next, edges, focus);
}

function applyEdgeSelection(changes: EdgeChangeset<FlowEdge>): void {
  const picked = changes.getByType('select');
  if (picked.length === 0) return;
  const { nodes, edges, selectedNode } = selectionStore.getState();
  const next = new Set(edges);
  for (const { id, selected } of picked) {
    if (selected) next.add(id);
    else next.delete(id);
  }
  selectMany(nodes, next, selectedNode);
}

/** Places while a drag goes on; at its end they become one gesture of the document. */
function useDraggedPlaces() {
  const backend = useBackend();
  const aimAt = useAimAtEdge();
  const { getNodes } = useReactFlow();
  const [dragged, setDragged] = useState<Places>(NO_PLACES);
  const latest = useRef<Places>(NO_PLACES);
  const show = useCallback((places: Places) => {
    latest.current = places;
    setDragged(places);
  }, []);
  const follow = useCallback(
    (changes: NodeChangeset<FlowNode>) => {
      const next = new Map(latest.current);
      for (const { id, dragging, position } of changes.getByType('position'))
        if (dragging === true && position !== undefined) next.set(id, position);
      if (next.size > 0) show(next);
    },
    [show],
  );
  // A node with edges is only moved: in a dense DAG it is always over some edge.
  const aim = useCallback(
    (_event: unknown, node: FlowNode, all: readonly FlowNode[]) => {
      const isLoose = getDocument().edges.every(
        ({ from, to }) => from !== node.id && to !== node.id,
      );
      if (all.length === 1 && isLoose) aimAt(boxOf(node));
    },
    [aimAt],
  );
  const finish = useCallback(() => {
    const [places, edge] = [[...latest.current], takeDropEdge()];
    const [id, place] = places[0] ?? [];
    const node = getDocument().nodes.find((one) => one.id === id);
    // Nodes that were drawn apart keep the places that the user has seen.
    const pushed = getNodes()
      .filter((one) => one.position.y !== getDocument().places.get(one.id)?.y)
      .filter((one) => !latest.current.has(one.id))
      .map((one) => [one.id, one.position] as const);
    if (edge && node && place) insertNode(backend, node, place, edge);
    else moveTo(places, pushed);
    show(NO_PLACES);
  }, [backend, getNodes, show]);
  return { dragged, follow, aim, finish };
}

/** A run brings only the open DAG, and would pass over the drafts of its sub-DAGs unnoticed. */
const subDagDrafts = (document: DagDocument) =>
  dagsCalledBy(document)
    .filter(hasDraft)
    .map(
      (dag) =>
        [
          calleeKey({ dag }),
          `${dag} has a draft. Runs of this DAG use its published version.`,
        ] as const,
    );

const useFlowProblems = deferredModule(() => import('./flow-problems.ts'));

export function useCanvasFlow() {
  const problemsOf = useFlowProblems()?.flowProblemsOf;
  const published = useOpenDocument(({ saved }) => saved?.document);
  const callees = useCallees();
  const findProblems = useMemo(
    () => problemsOf && ((drawn: DagDocument) => problemsOf(drawn, callees, published)),
    [problemsOf, callees, published],
  );
  const [model] = useState(createFlowModel);
  const { dragged, follow, aim, finish } = useDraggedPlaces();
  const document = useDocument();
  const selection = useStore(selectionStore);
  const hasDags = useDags(document.nodes.some(({ dag }) => dag !== undefined)) !== undefined;
  const problems = useFunctions((state) => state.problems);

  const functionProblems = useMemo(
    () =>
      new Map([
        ...[...problems].map(([name, problem]) => [name, problem.detail] as const),
        ...subDagDrafts(document),
      ]),
    [problems, document],
  );
  const tabStop = selection.selectedNode ?? document.nodes[0]?.id;
  const flow = useMemo(
    () =>
      model({
        document,
        callees,
        hasDags,
        selectedNodes: selection.nodes,
        selectedEdges: selection.edges,
        dragged,
        tabStop,
        functionProblems,
        findProblems,
      }),
    [
      model,
      document,
      callees,
      hasDags,
      selection,
      dragged,
      tabStop,
      functionProblems,
      findProblems,
    ],
  );

  const onNodesChange = useCallback(
    (changes: NodeChangeset<FlowNode>) => {
      applySelection(changes);
      follow(changes);
    },
    [follow],
  );

  return {
    ...flow,
    isDragging: dragged.size > 0,
    onNodesChange,
    onEdgesChange: applyEdgeSelection,
    onDrag: aim,
    onDragStop: finish,
    onSelectionDragStop: finish,
  };
}
