/** The cluster's history, polled even while the live stream is down: any machine answers it. */
import { getClusterHistory } from '@stormglass/client';
import type { ClusterHistory } from '@stormglass/contract';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';

const INTERVAL_MS = 1_000;
const NOTHING: ClusterHistory = { changes: [], outages: [], countsCutOff: false };

export function useClusterHistory(): ClusterHistory {
  const backend = useBackend();
  const load = () => getClusterHistory(backend);
  return useRequest(['cluster history'], load, INTERVAL_MS).value ?? NOTHING;
}
