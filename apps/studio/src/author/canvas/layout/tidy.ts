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
import { cutIntoColumns, downwardLayoutOf } from '../../../base/graph/automatic-places.ts';
import { cardGraphOf, isLaidOutDownward, type Places } from '../../../base/graph/card-graph.ts';
import { rowsOf } from '../../../base/graph/rows.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { showNote } from '../interaction-store.ts';
import { FRAME_INSET, notesAbove } from '../note-geometry.ts';
import { membersOf, withFrames } from '../placement.ts';
import { arrangedInRows, gapBelow, type Scene, sceneAfter } from '../scene.ts';
import { getScene, sceneNow } from '../scene-store.ts';
import { useFit } from '../viewport.ts';
import { layoutRequestOf, requestLayout } from './request-layout.ts';

/** Cuts no frame, and leaves room for each frame's title and border. */
function framedPlacesOf(scene: Scene, members: ReadonlyMap<string, number>): Places {
  const graph = cardGraphOf(scene.input.sketch.drawing);
  const inner = graph.lines.filter(
    ({ from, to }) => members.has(from) && members.get(from) === members.get(to),
  );
  const isFirst = (id: string) => inner.every(({ to }) => to !== id);
  const isLast = (id: string) => inner.every(({ from }) => from !== id);
  const marginOf = (id: string) => ({
    top: members.has(id) && isFirst(id) ? FRAME_INSET.top : 0,
    bottom: members.has(id) && isLast(id) ? FRAME_INSET.bottom : 0,
  });
  const rows = cutIntoColumns(graph, rowsOf(graph), isFirst);
  const { outer } = arrangedInRows(scene.input, rows, marginOf);
  return new Map(outer.map((card) => [card.id, card]));
}

/** @param ofFunctions by node, the places that Dagre has found, if the DAG runs to the right */
export function tidyCommandsOf(scene: Scene, ofFunctions: Places | undefined): Command[] {
  const { sketch } = scene.input;
  const members = membersOf(scene);
  let places: Places;
  if (ofFunctions !== undefined) {
    places = new Map(
      [...ofFunctions].map(([id, place]) => [sketch.drawing.ownerOf.get(id) ?? id, place]),
    );
  } else if (members.size > 0) places = framedPlacesOf(scene, members);
  else places = downwardLayoutOf(cardGraphOf(sketch.drawing), true).places;
  const holding = new Set(members.values());
  const notes = (scene.input.sketch.document.notes ?? []).filter(({ id }) => !holding.has(id));
  // Among functions, the start stands above the first of them.
  const top = ofFunctions === undefined ? 0 : -(scene.cards[0]?.height ?? 0) - gapBelow(undefined);
  return [
    ...withFrames(scene, places, members),
    ...notesAbove(notes, top).map((note) => ({ ...note, type: 'set-note' }) as const),
  ];
}

async function tidyCommands(scene: Scene): Promise<Command[]> {
  const { sketch } = scene.input;
  const isDownward = isLaidOutDownward(sketch.drawing);
  return tidyCommandsOf(
    scene,
    isDownward ? undefined : await requestLayout(layoutRequestOf(sketch)),
  );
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
