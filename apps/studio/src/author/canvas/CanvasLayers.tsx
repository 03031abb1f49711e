/** The parts that the editor's canvas and that of a past run share: routes, values on edges, and notes. */
import type { Note } from '@stormglass/core';
import { lazy } from 'react';
import { useStore } from 'zustand';
import { useRun } from '../../base/backend/run-store.ts';
import { valueStore } from '../../base/run/marks/value-store.ts';
import { EdgeValues } from './edges/EdgeValues.tsx';
import { useRoutes } from './edges/use-routes.ts';
import type { Flow } from './flow-model.ts';
import { useInteraction } from './interaction-store.ts';
import { type Detail, isBlock } from './viewport.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';

const StickyNotes = lazy(async () => ({
  default: (await import('./notes/StickyNotes.tsx')).StickyNotes,
}));

const ValueDialog = lazy(async () => ({
  default: (await import('../../base/run/marks/ValueDialog.tsx')).ValueDialog,
}));

interface CanvasLayersProps extends Flow {
  readonly notes: readonly Note[] | undefined;
  readonly detail: Detail;
  readonly isDragging?: boolean;
  readonly isReadOnly?: boolean;
}

export function CanvasLayers(props: CanvasLayersProps) {
  const { nodes, edges, notes = [], detail, isDragging = false, isReadOnly = false } = props;
  const hasRun = useRun((run) => run.nodes.size > 0);
  const isWriting = useInteraction(({ interaction }) => interaction.kind === 'writing-note');
  const value = useStore(valueStore, ({ open }) => open);
  useRoutes({ nodes, edges }, isDragging);
  return (
    <>
      {hasRun && !isBlock(detail) && <EdgeValues nodes={nodes} edges={edges} />}
      <Suspense>
        {(notes.length > 0 || isWriting) && <StickyNotes notes={notes} isReadOnly={isReadOnly} />}
      </Suspense>
      <Suspense>{value && <ValueDialog {...value} />}</Suspense>
    </>
  );
}
