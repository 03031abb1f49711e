/** The layer of a run's waits: it keeps them fresh, and has the forms. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../../base/backend/backend.ts';
import { runStoreOf, useRun } from '../../../base/backend/run-store.ts';
import { openWaitsOf } from '../../../base/run/waits/open-waits.ts';
import { OpenWaits } from '../../../base/run/waits/OpenWaits.tsx';
import { resumeStore, showWaits } from '../../../base/run/waits/resume-store.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';

const RELOAD_INTERVAL_MS = 2_000;

const closeDialog = () => showWaits(undefined);

export function WaitsLayer() {
  const backend = useBackend();
  const node = useStore(resumeStore, (state) => state.node);
  const hasWaits = useRun((run) => node !== undefined && openWaitsOf(run, node).length > 0);
  useEffect(() => {
    const timer = setInterval(() => {
      if (!document.hidden) void runStoreOf(backend).reload();
    }, RELOAD_INTERVAL_MS);
    return () => {
      clearInterval(timer);
      closeDialog();
    };
  }, [backend]);
  useEffect(() => {
    if (!hasWaits) closeDialog();
  }, [hasWaits]);
  return (
    <>
      {node !== undefined && (
        <Dialog
          title={`Resume ${node}`}
          isOpen
          onClose={closeDialog}
          actions={<Button onPress={closeDialog}>Close</Button>}
        >
          <OpenWaits node={node} />
        </Dialog>
      )}
    </>
  );
}
