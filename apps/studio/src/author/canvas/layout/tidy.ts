/**
 * Automatic layout of a document: the Tidy command, and places for a DAG that has none.
 */
import type { NodeId, NodePlace } from '@stormglass/core';
import { useCallback } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import type { DagDocument } from '../../../base/document/document.ts';
import { getDocument, performGesture } from '../../../base/document/document-store.ts';
import { getCallees, loadDags } from '../../../base/document/callee-store.ts';
import { loadFunctions } from '../../../base/document/function-store.ts';
import { notesAbove } from '../note-geometry.ts';
import { showNote } from '../interaction-store.ts';
import { useFit } from '../viewport.ts';
import { layoutRequestOf, requestLayout } from './request-layout.ts';

async function tidy(backend: Backend): Promise<void> {
  const places = await requestLayout(layoutRequestOf(getDocument(), getCallees(backend)));
  performGesture(
    'Tidy up',
    { type: 'move-nodes', places: [...places] },
    ...notesAbove(getDocument().notes ?? []).map(
      (note) => ({ ...note, type: 'set-note' }) as const,
    ),
  );
  showNote('Tidied up. Undo puts everything back.');
}

/** Places for a DAG that came without any. */
export async function placeNodes(
  backend: Backend,
  document: DagDocument,
): Promise<ReadonlyMap<NodeId, NodePlace>> {
  if (getCallees(backend) === undefined) await loadFunctions(backend);
  if (document.nodes.some(({ dag }) => dag !== undefined)) await loadDags(backend);
  return requestLayout(layoutRequestOf(document, getCallees(backend)));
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
