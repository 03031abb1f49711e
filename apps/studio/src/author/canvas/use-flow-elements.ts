/**
 * React Flow's nodes and edges for a scene. React Flow renders each one that is a new object, so those that
 * an edit or a drag leaves alone stay the same objects.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { type Line, START } from '../../base/blocks/drawing.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import type { Route } from '../../base/graph/route-path.ts';
import { useUnchangedKeeper } from '../../base/ui/unchanged.ts';
import {
  type CardData,
  type FlowEdge,
  flowEdgeOf,
  type FlowNode,
  flowNodeOf,
} from './flow-model.ts';
import type { FlowProblems } from './flow-problems.ts';
import { routeOf } from './routing/wires.ts';
import { type Scene, wireOf, withDragged } from './scene.ts';
import { draggedStore } from './scene-store.ts';

interface Drawn {
  readonly scene: Scene;
  readonly data: ReadonlyMap<string, CardData>;
  readonly routes: ReadonlyMap<string, Route>;
  readonly problems: FlowProblems | undefined;
}

function edgeOf(
  { scene, routes, problems }: Omit<Drawn, 'data'>,
  line: Line,
  isSelected: boolean,
): FlowEdge | undefined {
  const wire = wireOf(scene, line);
  const route = wire && [...wire.stem, ...routeOf(wire, routes.get(line.key))];
  return wire && route && flowEdgeOf(scene, { line, wire, route }, problems, isSelected);
}

const byId = <T extends { readonly id: string }>(all: readonly T[]): ReadonlyMap<string, T> =>
  new Map(all.map((one) => [one.id, one]));

export function useFlowElements({ scene, data, routes, problems }: Drawn) {
  const selection = useStore(selectionStore);
  const [keepNodes, keepEdges] = [useUnchangedKeeper<FlowNode>(), useUnchangedKeeper<FlowEdge>()];
  const nodes = useMemo(() => {
    const tabStop = (scene.byId.get(selection.selectedNode ?? '') ?? scene.cards[1])?.id ?? START;
    const all = scene.cards.flatMap((placed) => {
      const own = data.get(placed.id);
      return own
        ? flowNodeOf(scene, placed, own, selection.nodes.has(placed.id), placed.id === tabStop)
        : [];
    });
    return [...keepNodes(byId(all)).values()];
  }, [keepNodes, scene, data, selection]);
  const edges = useMemo(() => {
    const all = scene.input.sketch.drawing.lines.flatMap(
      (line) => edgeOf({ scene, routes, problems }, line, selection.edges.has(line.key)) ?? [],
    );
    return [...keepEdges(byId(all)).values()];
  }, [keepEdges, scene, routes, problems, selection.edges]);
  return { nodes, edges, scene, routes, problems };
}

export type FlowElements = ReturnType<typeof useFlowElements>;

/** With the dragged cards and their lines at the pointer. The component is rendered at each of its moves. */
export function useDraggedElements({ nodes, edges, scene, routes, problems }: FlowElements) {
  const dragged = useStore(draggedStore);
  return useMemo(() => {
    if (dragged.size === 0) return { nodes, edges };
    const shown = withDragged(scene, dragged);
    const movedCard = (id: string) =>
      shown.byId.get(id) === scene.byId.get(id) ? undefined : shown.byId.get(id);
    return {
      nodes: nodes.map((node) => {
        const moved = movedCard(node.id);
        return moved ? { ...node, position: { x: moved.x, y: moved.y } } : node;
      }),
      edges: edges.map((edge) => {
        const line = (movedCard(edge.source) ?? movedCard(edge.target)) && edge.data?.line;
        return (
          (line && edgeOf({ scene: shown, routes, problems }, line, edge.selected === true)) ?? edge
        );
      }),
    };
  }, [nodes, edges, scene, dragged, routes, problems]);
}
