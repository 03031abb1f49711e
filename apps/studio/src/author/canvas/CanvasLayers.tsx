/** The parts of the canvas that its first view does without: routes, notes and a run's overlays. */
import type { Note } from '@stormglass/core';
import { RunOverlays } from '../../base/run/marks/RunOverlays.tsx';
import { useRoutes } from './edges/use-routes.ts';
import type { Flow } from './flow-model.ts';
import { useInteraction } from './interaction-store.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';

const StickyNotes = lazyComponent(
  async () => (await import('./notes/StickyNotes.tsx')).StickyNotes,
);

interface CanvasLayersProps extends Flow {
  readonly notes: readonly Note[] | undefined;
  readonly isDragging: boolean;
}

export function CanvasLayers({ nodes, edges, notes = [], isDragging }: CanvasLayersProps) {
  const isWriting = useInteraction(({ interaction }) => interaction.kind === 'writing-note');
  useRoutes({ nodes, edges }, isDragging);
  return (
    <>
      <Suspense>{(notes.length > 0 || isWriting) && <StickyNotes notes={notes} />}</Suspense>
      <RunOverlays />
    </>
  );
}
