/** The drawing of the open document. */
import { shallow } from 'zustand/shallow';
import type { Backend } from '../../base/backend/backend.ts';
import type { Drawing } from '../../base/blocks/drawing.ts';
import type { Program } from '../../base/blocks/program.ts';
import { blockSourcesOf, useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { getCallees, useCallees } from '../../base/document/callee-store.ts';
import type { Callees } from '../../base/document/callees.ts';
import { getDocument, useDocument } from '../../base/document/document-store.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import { Sketch } from './sketch.ts';

let last: { readonly key: readonly unknown[]; readonly sketch: Sketch } | undefined;

/** Every part of the editor asks after each edit, and gets the same object. */
function sketchOf(
  document: DagDocument,
  callees: Callees | undefined,
  functions: NonNullable<Program['functions']>,
): Sketch {
  const key = [document, callees, ...functions.flatMap(({ name, source }) => [name, source])];
  if (last === undefined || !shallow(last.key, key))
    last = { key, sketch: new Sketch(document, callees, functions) };
  return last.sketch;
}

export const getSketch = (backend: Backend, document = getDocument()): Sketch =>
  sketchOf(document, getCallees(backend), blockSourcesOf(functionStoreOf(backend).getState()));

export const useSketch = (): Sketch => sketchOf(useDocument(), useCallees(), useBlockSources());

export const useDrawing = (): Drawing => useSketch().drawing;
