/** The rows of the machines, and the dialog that `setEnding` opens to stop or kill one. */
import type { ClusterStatus } from '@stormglass/contract';
import { useState } from 'react';
import { useCluster } from './cluster-store.ts';
import { EndDialog, type Ending } from './EndMachine.tsx';
import { type Killed, machineRowsOf, movesAfter, NO_MOVES } from './machine-rows.ts';
import type { WorkerRow } from './worker-rows.ts';

export function useMachines(status: ClusterStatus, workers: readonly WorkerRow[]) {
  const receivedMs = useCluster((state) => state.receivedMs);
  const [moves, setMoves] = useState(NO_MOVES);
  if (moves.status !== status) setMoves(movesAfter(moves, status, receivedMs));
  const [ending, setEnding] = useState<Ending>();
  const [killed, setKilled] = useState<Killed>();
  const machines = machineRowsOf(moves, workers, killed);
  const dialog = ending !== undefined && (
    <EndDialog
      {...ending}
      isLast={machines.length === 1}
      onKilled={() => setKilled({ machine: ending.machine.id, epoch: status.epoch })}
      onClose={() => setEnding(undefined)}
    />
  );
  return { moves, machines, setEnding, dialog };
}
