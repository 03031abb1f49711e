/** The parts that the editor's canvas and that of a past run share: routes, notes and waits. */
import type { Note } from '@stormglass/core';
import { lazy } from 'react';
import { useStore } from 'zustand';
import { isOpen, type RunState, shownStatus, useRun } from '../../base/backend/run-store.ts';
import { valueStore } from '../../base/run/marks/value-store.ts';
import { useRoutes } from './edges/use-routes.ts';
import type { Flow } from './flow-model.ts';
import { useInteraction } from './interaction-store.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';

const StickyNotes = lazy(async () => ({
  default: (await import('./notes/StickyNotes.tsx')).StickyNotes,
}));

const ValueDialog = lazy(async () => ({
  default: (await import('../../base/run/marks/ValueDialog.tsx')).ValueDialog,
}));

const WaitsLayer = lazy(async () => ({
  default: (await import('./waits/WaitsLayer.tsx')).WaitsLayer,
}));

/** An open run has an outcome only once it has waited. Without a trace, no event tells of a wait. */
const mayWait = (run: RunState): boolean =>
  run.outcome === undefined
    ? run.trace?.events.length === 0 && isOpen(shownStatus(run))
    : isOpen(run.outcome.status);

interface CanvasLayersProps extends Flow {
  readonly notes: readonly Note[] | undefined;
  readonly isDragging?: boolean;
  readonly isReadOnly?: boolean;
}

export function CanvasLayers(props: CanvasLayersProps) {
  const { nodes, edges, notes = [], isDragging = false, isReadOnly = false } = props;
  const isWatched = useRun(mayWait);
  const isWriting = useInteraction(({ interaction }) => interaction.kind === 'writing-note');
  const value = useStore(valueStore, ({ open }) => open);
  useRoutes({ nodes, edges }, isDragging);
  return (
    <>
      <Suspense>
        {(notes.length > 0 || isWriting) && <StickyNotes notes={notes} isReadOnly={isReadOnly} />}
      </Suspense>
      <Suspense>{isWatched && <WaitsLayer />}</Suspense>
      <Suspense>{value && <ValueDialog {...value} />}</Suspense>
    </>
  );
}
