/** The parts of a run's graph beside its nodes: fresh waits, and the dialog of a whole value. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../backend/backend.ts';
import { isOpen, type RunState, runStoreOf, shownStatus, useRun } from '../../backend/run-store.ts';
import { Suspense } from '../../ui/Suspense.tsx';
import { valueStore } from './value-store.ts';
import { lazyComponent } from '../../ui/lazy-component.ts';

const ValueDialog = lazyComponent(async () => (await import('./ValueDialog.tsx')).ValueDialog);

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

export function RunOverlays() {
  const value = useStore(valueStore, ({ open }) => open);
  useFreshWaits();
  return <Suspense>{value && <ValueDialog {...value} />}</Suspense>;
}
