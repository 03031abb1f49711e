/** The layer of a run's waits: it keeps them fresh, frames what is committed, and has the forms. */
import { ViewportPortal } from '@xyflow/react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../../base/backend/backend.ts';
import { runStoreOf, shownStatus, useRun } from '../../../base/backend/run-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import { openWaitsOf } from '../../../base/run/waits/open-waits.ts';
import { OpenWaits } from '../../../base/run/waits/OpenWaits.tsx';
import { resumeStore, showWaits } from '../../../base/run/waits/resume-store.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import type { Flow, FlowNode } from '../flow-model.ts';
import { NODE_WIDTH } from '../node-geometry.ts';
import { committedFrames, type Rectangle } from './committed-frames.ts';
import styles from './WaitsLayer.module.css';

const RELOAD_INTERVAL_MS = 2_000;

const closeDialog = () => showWaits(undefined);

const boxOf = ({ position, measured, height }: FlowNode): Rectangle => ({
  ...position,
  width: NODE_WIDTH,
  height: measured?.height ?? height ?? 0,
});

function Frames({ nodes }: Pick<Flow, 'nodes'>) {
  const run = useRun((state) => state);
  if (shownStatus(run) !== 'suspended') return null;
  const { committed = [], ahead = [] } = Object.groupBy(nodes, ({ id }) => {
    const { status = 'waiting', nested } = runOfNode(run, id) ?? {};
    if (status === 'skipped') return 'neither';
    if (
      status === 'succeeded' ||
      status === 'failed' ||
      nested?.values().some((call) => call.status === 'succeeded') === true
    )
      return 'committed';
    return openWaitsOf(run, id).length > 0 ? 'neither' : 'ahead';
  });
  return (
    <ViewportPortal>
      {committedFrames(committed.map(boxOf), ahead.map(boxOf)).map(
        ({ x, y, width, height }, at) => (
          <div
            key={`${x} ${y}`}
            className={styles['frame']}
            data-testid="committed"
            style={{ left: x, top: y, width, height }}
          >
            {at === 0 && (
              <p>
                Committed<span> at checkpoint {run.summary?.segment ?? 1}</span>
              </p>
            )}
          </div>
        ),
      )}
    </ViewportPortal>
  );
}

export function WaitsLayer({ nodes }: Pick<Flow, 'nodes'>) {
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
      <Frames nodes={nodes} />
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
