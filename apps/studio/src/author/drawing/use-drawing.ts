/** The drawing of the open document. */
import { useCallback, useRef, useSyncExternalStore } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import type { Drawing } from '../../base/blocks/drawing.ts';
import type { Program } from '../../base/blocks/program.ts';
import { blockSourcesOf, useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { getCallees, onCallees, useCallees } from '../../base/document/callee-store.ts';
import type { Callees } from '../../base/document/callees.ts';
import { documentStore, getDocument, useDocument } from '../../base/document/document-store.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import { unlessChanged } from '../../base/ui/unchanged.ts';
import { Sketch } from './sketch.ts';

/** By document, since each key of a typed text begins with the document from before that text. */
const sketches = new WeakMap<DagDocument, Sketch>();

/** Every part of the editor asks after each edit, and gets the same object. */
function sketchOf(
  document: DagDocument,
  callees: Callees | undefined,
  functions: NonNullable<Program['functions']>,
): Sketch {
  const known = sketches.get(document);
  if (known?.program.functions === functions && known.callees === callees) return known;
  const sketch = new Sketch(document, callees, functions);
  sketches.set(document, sketch);
  return sketch;
}

export const getSketch = (backend: Backend, document = getDocument()): Sketch =>
  sketchOf(document, getCallees(backend), blockSourcesOf(functionStoreOf(backend).getState()));

export const useSketch = (): Sketch => sketchOf(useDocument(), useCallees(), useBlockSources());

export const useDrawing = (): Drawing => useSketch().drawing;

/**
 * A part of the sketch, as plain data. The component is rendered again only if its content changes, so an
 * edit does not render the cards and lines that it leaves alone.
 */
export function useFromSketch<T>(select: (sketch: Sketch) => T): T {
  const backend = useBackend();
  const kept = useRef<{ sketch: Sketch; select: typeof select; part: T }>(undefined);
  const subscribe = useCallback(
    (onChange: () => void) => {
      const stops = [
        documentStore.subscribe(onChange),
        functionStoreOf(backend).subscribe(onChange),
        onCallees(backend, onChange),
      ];
      return () => stops.forEach((stop) => stop());
    },
    [backend],
  );
  return useSyncExternalStore(subscribe, () => {
    const sketch = getSketch(backend);
    if (kept.current?.sketch !== sketch || kept.current.select !== select)
      kept.current = { sketch, select, part: unlessChanged(kept.current?.part, select(sketch)) };
    return kept.current.part;
  });
}
