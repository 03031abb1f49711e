/** Lays the drawing out again after each edit, until somebody moves a card. */
import type { NodePlace } from '@stormglass/core';
import { useEffect } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { START } from '../../../base/blocks/drawing.ts';
import { setLayoutFollower } from '../../../base/document/document-store.ts';
import type { LayoutFollower } from '../../../base/document/undo-history.ts';
import {
  automaticRowsOf,
  cutIntoColumns,
  downwardPlacesOf,
  isPlacedAt,
} from '../../../base/graph/automatic-places.ts';
import {
  cardGraphOf,
  cardPlacesOf,
  isLaidOutDownward,
  type Places,
} from '../../../base/graph/card-graph.ts';
import { rowsOf } from '../../../base/graph/rows.ts';
import { tidyLayout } from '../../../base/graph/tidy-layout.ts';
import { Sketch } from '../../drawing/sketch.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { storeCommand } from '../placement.ts';
import { layoutRequestOf } from './request-layout.ts';

/** Dagre would delay each edit of a DAG with more functions. *Tidy* runs it in a Web Worker. */
const FUNCTIONS_MAX = 60;

let last: { readonly request: string; readonly places: Map<string, NodePlace> } | undefined;

/** Most edits leave the lines as they are, so the last result is kept. */
function rightwardPlacesOf(sketch: Sketch): Places {
  const request = layoutRequestOf(sketch);
  const text = JSON.stringify(request);
  if (last?.request !== text) last = { request: text, places: new Map(tidyLayout(request)) };
  const start = last.places.get(sketch.drawing.start.receiver?.id ?? START);
  return start ? new Map(last.places).set(START, start) : last.places;
}

const isTooLarge = ({ drawing }: Sketch): boolean =>
  !isLaidOutDownward(drawing) && drawing.cards.length > FUNCTIONS_MAX;

/** Returns how the drawing is laid out, or `undefined` if somebody has arranged it. */
function automaticLayoutOf(sketch: Sketch): { readonly isCut: boolean } | undefined {
  const { drawing, document } = sketch;
  // A frame holds its cards by their places, so they must not move from under it.
  const hasFrames = document.notes?.some(({ corner }) => corner !== undefined) === true;
  if (hasFrames || isTooLarge(sketch)) return undefined;
  const stored = cardPlacesOf(drawing, document.places);
  if (!isLaidOutDownward(drawing))
    return isPlacedAt(stored, rightwardPlacesOf(sketch)) ? { isCut: false } : undefined;
  const rows = automaticRowsOf(cardGraphOf(drawing), stored);
  return rows && { isCut: rows.cuts.length > 0 };
}

function placesOf(sketch: Sketch, isCut: boolean): Places {
  if (!isLaidOutDownward(sketch.drawing)) return rightwardPlacesOf(sketch);
  const graph = cardGraphOf(sketch.drawing);
  const rows = rowsOf(graph);
  return downwardPlacesOf(graph, isCut ? cutIntoColumns(graph, rows) : rows);
}

/** @param getContext returns a sketch with the current functions */
export const layoutFollowerOf =
  (getContext: () => Sketch): LayoutFollower =>
  (before, after, commands) => {
    const isRedrawn = (['nodes', 'edges', 'outputs', 'loose'] as const).some(
      (part) => before[part] !== after[part],
    );
    const isByHand = commands.some(
      (command) => command.type === 'move-nodes' && command.isByHand === true,
    );
    if (!isRedrawn || isByHand) return [];
    const { callees, program } = getContext();
    const layout = automaticLayoutOf(new Sketch(before, callees, program.functions));
    const edited = layout && new Sketch(after, callees, program.functions);
    if (layout === undefined || edited === undefined || isTooLarge(edited)) return [];
    return [storeCommand(edited.drawing, placesOf(edited, layout.isCut))];
  };

export function useAutomaticLayout(): void {
  const backend = useBackend();
  useEffect(() => {
    setLayoutFollower(layoutFollowerOf(() => getSketch(backend)));
    return () => setLayoutFollower(undefined);
  }, [backend]);
}
