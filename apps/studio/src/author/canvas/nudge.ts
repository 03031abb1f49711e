/**
 * Moving the selection by key: a burst of presses is one gesture.
 */
import { amendGesture, documentStore, undoLabelOf } from '../../base/document/document-store.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import type { Backend } from '../../base/backend/backend.ts';
import { moveInBox, moveTo } from './gestures.ts';
import { moveCommand } from './placement.ts';
import { sceneNow } from './scene-store.ts';
import { GRID } from '../../base/graph/node-geometry.ts';

/** Presses that follow one another within this time belong together. */
const BURST_MS = 600;

let burst: { readonly nodes: ReadonlySet<string>; readonly untilMs: number } | undefined;

/** `columns` and `rows` are steps of the grid. */
export function nudge(backend: Backend, columns: number, rows: number): void {
  const scene = sceneNow(backend);
  const { nodes, selectedNode = '' } = selectionStore.getState();
  if (nodes.size === 1 && scene.byId.get(selectedNode)?.box !== undefined)
    return moveInBox(backend, selectedNode, rows);
  const moved = [...nodes].flatMap((id) => {
    const place = scene.byId.get(id);
    if (place === undefined) return [];
    return [[id, { x: place.x + columns * GRID, y: place.y + rows * GRID }] as const];
  });
  if (moved.length === 0) return;
  const nowMs = performance.now();
  const label = undoLabelOf(documentStore.getState());
  const continues = burst !== undefined && burst.nodes === nodes && nowMs < burst.untilMs;
  if (continues && label?.startsWith('Move ') === true) {
    amendGesture(label, moveCommand(scene, new Map(moved)));
  } else moveTo(scene, new Map(moved));
  burst = { nodes, untilMs: nowMs + BURST_MS };
}
