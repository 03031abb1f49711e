/** The parts of the canvas that its first view does without: routes, notes, marks and a run's overlays. */
import type { Note } from '@stormglass/core';
import { useMemo } from 'react';
import { RunOverlays } from '../../base/run/marks/RunOverlays.tsx';
import { useRoutes } from './edges/use-routes.ts';
import type { Flow } from './flow-model.ts';
import { useInteraction } from './interaction-store.ts';
import { Legend } from './marks/Legend.tsx';
import { MarkLayer } from './marks/MarkLayer.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';

const StickyNotes = lazyComponent(
  async () => (await import('./notes/StickyNotes.tsx')).StickyNotes,
);

interface CanvasLayersProps extends Flow {
  readonly notes: readonly Note[] | undefined;
  readonly isDragging: boolean;
}

export function CanvasLayers({ nodes, edges, missing, notes = [], isDragging }: CanvasLayersProps) {
  const isWriting = useInteraction(({ interaction }) => interaction.kind === 'writing-note');
  const lines = useMemo(() => [...edges, ...missing], [edges, missing]);
  const hasBothKinds = nodes.some(
    ({ data }) => data.after.length > 0 || data.outputs.some(({ kind }) => kind !== 'always'),
  );
  useRoutes({ nodes, edges: lines }, isDragging);
  return (
    <>
      <Suspense>{(notes.length > 0 || isWriting) && <StickyNotes notes={notes} />}</Suspense>
      <RunOverlays />
      {hasBothKinds && <Legend />}
      <MarkLayer nodes={nodes} edges={edges} missing={missing} />
    </>
  );
}
