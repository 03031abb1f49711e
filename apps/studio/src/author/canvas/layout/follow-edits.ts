/** Lays the drawing out again after each edit, until somebody moves a card. */
import type { NodePlace } from '@stormglass/core';
import { useEffect } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { START } from '../../../base/blocks/drawing.ts';
import { setLayoutFollower } from '../../../base/document/document-store.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import type { LayoutFollower } from '../../../base/document/undo-history.ts';
import {
  automaticRowsOf,
  downwardLayoutOf,
  isPlacedAt,
} from '../../../base/graph/automatic-places.ts';
import {
  cardGraphOf,
  cardPlacesOf,
  isLaidOutDownward,
  type Places,
} from '../../../base/graph/card-graph.ts';
import type { tidyLayout } from '../../../base/graph/tidy-layout.ts';
import { whileBusy } from '../../../base/ui/busy.ts';
import type { Sketch } from '../../drawing/sketch.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { showNote } from '../interaction-store.ts';
import { storeCommand } from '../placement.ts';
import { layoutRequestOf } from './request-layout.ts';

/** Dagre would delay each edit of a DAG with more functions. *Tidy* runs it in a Web Worker. */
const FUNCTIONS_MAX = 60;

let last: { readonly request: string; readonly places: Map<string, NodePlace> } | undefined;

/** Dagre's layout, which is `undefined` while its code loads. */
type LayOutFunctions = typeof tidyLayout | undefined;

/** Returns the places of a DAG of functions. Most edits leave the lines as they are, so the last are kept. */
function rightwardPlacesOf(sketch: Sketch, layOut: LayOutFunctions): Places | undefined {
  if (layOut === undefined || sketch.drawing.cards.length > FUNCTIONS_MAX) return undefined;
  const request = layoutRequestOf(sketch);
  const text = JSON.stringify(request);
  if (last?.request !== text) last = { request: text, places: new Map(layOut(request)) };
  const start = last.places.get(sketch.drawing.start.receiver?.id ?? START);
  return start ? new Map(last.places).set(START, start) : last.places;
}

/** Returns how the drawing is laid out, or `undefined` if somebody has arranged it. */
function automaticLayoutOf(sketch: Sketch, layOut: LayOutFunctions) {
  const { drawing, document } = sketch;
  // A frame holds its cards by their places, so they must not move from under it.
  if (document.notes?.some(({ corner }) => corner !== undefined) === true) return undefined;
  const stored = cardPlacesOf(drawing, document.places);
  if (!isLaidOutDownward(drawing)) {
    const wanted = rightwardPlacesOf(sketch, layOut);
    return wanted && isPlacedAt(stored, wanted) ? { isCut: false } : undefined;
  }
  const rows = automaticRowsOf(cardGraphOf(drawing), stored);
  return rows && { isCut: rows.cuts.length > 0 };
}

function placesOf(sketch: Sketch, isCut: boolean, layOut: LayOutFunctions): Places | undefined {
  if (!isLaidOutDownward(sketch.drawing)) return rightwardPlacesOf(sketch, layOut);
  return downwardLayoutOf(cardGraphOf(sketch.drawing), isCut).places;
}

/** @param sketchOf draws a document with the current functions */
export const layoutFollowerOf =
  (sketchOf: (document: DagDocument) => Sketch, layOut: LayOutFunctions): LayoutFollower =>
  (before, after, commands) => {
    const isRedrawn = (['nodes', 'edges', 'outputs', 'loose'] as const).some(
      (part) => before[part] !== after[part],
    );
    const isByHand = commands.some(
      (command) => command.type === 'move-nodes' && command.isByHand === true,
    );
    if (!isRedrawn || isByHand) return [];
    const layout = automaticLayoutOf(sketchOf(before), layOut);
    if (layout === undefined) return [];
    const edited = sketchOf(after);
    const places = placesOf(edited, layout.isCut, layOut);
    return places ? [storeCommand(edited.drawing, places)] : [];
  };

export function useAutomaticLayout(): void {
  const backend = useBackend();
  useEffect(() => {
    let isMounted = true;
    const follow = (layOut: LayOutFunctions) => {
      if (isMounted)
        setLayoutFollower(layoutFollowerOf((document) => getSketch(backend, document), layOut));
    };
    follow(undefined);
    // Screens that only show a DAG share this file's chunk, and must not load Dagre with it.
    whileBusy(import('../../../base/graph/tidy-layout.ts')).then(
      (module) => follow(module.tidyLayout),
      () => showNote('The layout could not be loaded, so new functions are not arranged.'),
    );
    return () => {
      isMounted = false;
      setLayoutFollower(undefined);
    };
  }, [backend]);
}
