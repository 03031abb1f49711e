/** The parts of the canvas that its first view does without: notes, marks and a run's overlays. */
import type { Note } from '@stormglass/core';
import { RunOverlays } from '../../base/run/marks/RunOverlays.tsx';
import type { Line } from '../../base/blocks/drawing.ts';
import { CachePipes } from './lines/CachePipes.tsx';
import { DraggedLine, FieldWay } from './lines/PassingLines.tsx';
import type { Scene } from './scene.ts';
import { useInteraction } from './interaction-store.ts';
import { MarkLayer } from './marks/MarkLayer.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { TypeAhead } from '../../base/ui/TypeAhead.tsx';

const StickyNotes = lazyComponent(
  async () => (await import('./notes/StickyNotes.tsx')).StickyNotes,
);

interface CanvasLayersProps {
  readonly scene: Scene;
  /** The lines that marks miss. */
  readonly missing: readonly Line[];
  readonly notes: readonly Note[] | undefined;
}

export function CanvasLayers({ scene, missing, notes = [] }: CanvasLayersProps) {
  const isWriting = useInteraction(({ interaction }) => interaction.kind === 'writing-note');
  return (
    <>
      <Suspense fallback={isWriting && <TypeAhead />}>
        {(notes.length > 0 || isWriting) && <StickyNotes notes={notes} />}
      </Suspense>
      <RunOverlays />
      <CachePipes scene={scene} />
      <FieldWay scene={scene} />
      <DraggedLine scene={scene} />
      <MarkLayer scene={scene} missing={missing} />
    </>
  );
}
