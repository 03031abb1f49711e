/**
 * Polls the cluster's status while the page is visible and connected: every few seconds, and at most once a
 * second when the stream reports activity, a call computes or a machine comes or goes.
 */
import { getCluster, isCurrent } from '@stormglass/client';
import type { ClusterStatus, Problem } from '@stormglass/contract';
import { createStore, useStore } from 'zustand';
import { type Backend, perBackend, useBackend } from '../../base/backend/backend.ts';
import { throttle } from '../../base/backend/throttle.ts';

export interface ClusterState {
  readonly status: ClusterStatus | undefined;
  /** When `status` arrived, by `performance.now`. */
  readonly receivedMs: number;
  /** Why the last request failed. `status` is then the last one received. */
  readonly problem: Problem | undefined;
}

const clusterStoreOf = perBackend(() =>
  createStore<ClusterState>(() => ({
    status: undefined,
    receivedMs: 0,
    problem: undefined,
  })),
);

export const useCluster = <T>(select: (state: ClusterState) => T): T =>
  useStore(clusterStoreOf(useBackend()), select);

const RELOAD_INTERVAL_MS = 1_000;
const IDLE_INTERVAL_MS = 4_000;

/** Resolves with the new status, if there is one. */
async function load(backend: Backend): Promise<ClusterStatus | undefined> {
  if (document.visibilityState === 'hidden' || !isCurrent(backend.connection.getState()))
    return undefined;
  const response = await getCluster(backend);
  if (response.ok)
    clusterStoreOf(backend).setState({
      status: response.value,
      receivedMs: performance.now(),
      problem: undefined,
    });
  else clusterStoreOf(backend).setState({ problem: response.problem });
  return response.ok ? response.value : undefined;
}

/** Whether something shown changes without an event, such as the time of a blocking call. */
const isUnsettled = ({ workers, machines = [] }: ClusterStatus): boolean =>
  workers.some(({ thread }) => thread !== 'free') ||
  machines.some(({ state, isSilent }) => state !== 'ready' || isSilent === true);

/** Follows the cluster until the returned function is called. */
export function watchCluster(backend: Backend): () => void {
  let isWatching = true;
  const reload = async (): Promise<void> => {
    const status = await load(backend);
    if (isWatching && status !== undefined && isUnsettled(status)) loadSoon();
  };
  const loadSoon = throttle(RELOAD_INTERVAL_MS, () => void reload());
  loadSoon();
  const timer = setInterval(loadSoon, IDLE_INTERVAL_MS);
  const stops = [
    backend.live.subscribe((now, before) => {
      if (now.clusterChanges !== before.clusterChanges || now.view !== before.view) loadSoon();
    }),
    backend.connection.subscribe((now, before) => {
      if (now.status !== before.status) loadSoon();
    }),
  ];
  document.addEventListener('visibilitychange', loadSoon);
  return () => {
    isWatching = false;
    clearInterval(timer);
    document.removeEventListener('visibilitychange', loadSoon);
    for (const stop of stops) stop();
  };
}
