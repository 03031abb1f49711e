/**
 * Automatic layout of a document: the Tidy command, and places for a DAG that has none.
 */
import type { NodeId, NodePlace } from '@stormglass/core';
import { useCallback } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import type { Command } from '../../../base/document/command.ts';
import { performGesture } from '../../../base/document/document-store.ts';
import { getCallees, loadDags } from '../../../base/document/callee-store.ts';
import { loadFunctions } from '../../../base/document/function-store.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { showNote } from '../interaction-store.ts';
import { notesAbove } from '../note-geometry.ts';
import { membersOf, stackedPlaces, withFrames } from '../placement.ts';
import { gapBelow, type Scene, sceneAfter } from '../scene.ts';
import { getScene, sceneNow } from '../scene-store.ts';
import { useFit } from '../viewport.ts';
import { canvasShape, layoutRequestOf, requestLayout } from './request-layout.ts';

async function tidyCommands(scene: Scene): Promise<Command[]> {
  const places = scene.isStacked
    ? stackedPlaces(scene, canvasShape())
    : await requestLayout(layoutRequestOf(scene, canvasShape()));
  const members = membersOf(scene);
  const holding = new Set(members.values());
  const notes = (scene.input.sketch.document.notes ?? []).filter(({ id }) => !holding.has(id));
  // Among functions, the start stands above the first of them.
  const top = scene.isStacked ? 0 : -(scene.cards[0]?.height ?? 0) - gapBelow(undefined);
  return [
    ...withFrames(scene, places, members),
    ...notesAbove(notes, top).map((note) => ({ ...note, type: 'set-note' }) as const),
  ];
}

async function tidy(backend: Backend): Promise<void> {
  performGesture('Tidy up', ...(await tidyCommands(sceneNow(backend))));
  showNote('Tidied up. Undo puts everything back.');
}

/** Places for a DAG that came without any. */
export async function placeNodes(
  backend: Backend,
  document: DagDocument,
): Promise<ReadonlyMap<NodeId, NodePlace>> {
  if (getCallees(backend) === undefined) await loadFunctions(backend);
  if (document.nodes.some(({ dag }) => dag !== undefined)) await loadDags(backend);
  const sketch = getSketch(backend, document);
  return sketch.after(await tidyCommands(sceneAfter(getScene(), sketch))).document.places;
}

/** Returns the Tidy command: lays the nodes out, then fits the view. */
export function useTidy(): () => Promise<void> {
  const backend = useBackend();
  const fit = useFit();
  return useCallback(async () => {
    await tidy(backend);
    requestAnimationFrame(() => fit());
  }, [backend, fit]);
}
