/** The parts that the editor's canvas and that of a past run share: routes, notes and waits. */
import type { Note } from '@stormglass/core';
import { lazy, useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import {
  isOpen,
  type RunState,
  runStoreOf,
  shownStatus,
  useRun,
} from '../../base/backend/run-store.ts';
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

const RELOAD_INTERVAL_MS = 2_000;

/** An open run has an outcome only once it has waited. Without a trace, no event tells of a wait. */
const mayWait = (run: RunState): boolean =>
  run.outcome === undefined
    ? run.trace?.events.length === 0 && isOpen(shownStatus(run))
    : isOpen(run.outcome.status);

/** Not every change of a run's waits has an event. */
function useFreshWaits(): void {
  const backend = useBackend();
  const isWatched = useRun(mayWait);
  useEffect(() => {
    if (!isWatched) return undefined;
    const timer = setInterval(() => {
      if (!document.hidden) void runStoreOf(backend).reload();
    }, RELOAD_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [backend, isWatched]);
}

interface CanvasLayersProps extends Flow {
  readonly notes: readonly Note[] | undefined;
  readonly isDragging?: boolean;
  readonly isReadOnly?: boolean;
}

export function CanvasLayers(props: CanvasLayersProps) {
  const { nodes, edges, notes = [], isDragging = false, isReadOnly = false } = props;
  const isWriting = useInteraction(({ interaction }) => interaction.kind === 'writing-note');
  const value = useStore(valueStore, ({ open }) => open);
  useFreshWaits();
  useRoutes({ nodes, edges }, isDragging, isReadOnly);
  return (
    <>
      <Suspense>
        {(notes.length > 0 || isWriting) && <StickyNotes notes={notes} isReadOnly={isReadOnly} />}
      </Suspense>
      <Suspense>{value && <ValueDialog {...value} />}</Suspense>
    </>
  );
}
