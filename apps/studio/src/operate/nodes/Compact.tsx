/** The tombstones of the store, and the owner's button that removes them. */
import { compactCluster } from '@stormglass/client';
import type { ClusterStatus } from '@stormglass/contract';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import page from '../../base/page/Page.module.css';

export function Compact({ status }: { readonly status: ClusterStatus }) {
  const backend = useBackend();
  const isOwner = useHasRole('owner');
  const [isAsking, setAsking] = useState(false);
  const [pausedMs, setPausedMs] = useState<number>();
  const tombstones = status.storage.reduce((sum, node) => sum + (node.tombstones ?? 0), 0);
  const isCounted = status.storage.some((node) => node.tombstones !== undefined);
  async function compact() {
    const response = await compactCluster(backend);
    if (!response.ok) return response.problem.detail;
    setPausedMs(response.value.pausedMs);
    return undefined;
  }
  return (
    <>
      <span role="status" data-testid="compacted">
        {pausedMs !== undefined && `Compacted, with a pause of ${durationText(pausedMs * 1_000)}.`}
      </span>
      {isCounted && <span className={page['quiet']}>{countText(tombstones, 'tombstone')}</span>}
      {isOwner && <Button onPress={() => setAsking(true)}>Compact now</Button>}
      {isAsking && (
        <ActionDialog
          title="Compact the store?"
          action="Compact"
          perform={compact}
          onClose={() => setAsking(false)}
        >
          <p>
            This removes the tombstones of deleted keys and the old entries of versions. Runs and
            writes wait for a moment, and long calls are interrupted and run again.
          </p>
        </ActionDialog>
      )}
    </>
  );
}
