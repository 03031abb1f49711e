/** The cluster's workers, kept current for as long as a component shows them. */
import { isCurrent } from '@stormglass/client';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { useLive } from '../../base/backend/use-live.ts';
import { useCluster, watchCluster } from './cluster-store.ts';
import { workerRowsOf } from './worker-rows.ts';

export function useWorkers() {
  const backend = useBackend();
  useEffect(() => watchCluster(backend), [backend]);
  const status = useCluster((state) => state.status);
  const problem = useCluster((state) => state.problem);
  const view = useLive((state) => state.view);
  const isLive = useStore(backend.connection, isCurrent);
  return { status, problem, isLive, workers: workerRowsOf(status, view) };
}
