/**
 * The studio's only source of data. Components get it from the context and pass it to plain functions,
 * so that two parts of one page can show different clusters.
 */
import type { Client, ConnectionStore, LiveStream } from '@stormglass/client';
import type { PersonDetail, Problem, SpaceDetail } from '@stormglass/contract';
import { createContext, use } from 'react';
import type { StoreApi } from 'zustand/vanilla';
import type { LiveSource, LiveState } from './live-store.ts';

/** The cluster's wall clock. The browser's own may differ from it by any amount. */
export interface ClusterClock {
  /** The cluster's time, in milliseconds since 1970, minus `performance.now()`. */
  readonly offsetMs: number;
  /** The cluster's time at which the `at` of events was 0; `undefined` until it is known. */
  readonly epochMs: number | undefined;
}

export interface AuthState {
  /** Also `signed-in` while the server is unreachable, so that local drafts can still be opened. */
  readonly status: 'unknown' | 'signed-out' | 'signed-in';
  readonly person?: PersonDetail;
  /** The backend's space. Absent for the owner in `main`, who needs no request to know it. */
  readonly space?: SpaceDetail | undefined;
  /** Why the person cannot open the backend's space. */
  readonly spaceProblem?: Problem | undefined;
}

/** A cluster as the studio sees it. As a `Client`, it is the first argument of every route function. */
export interface Backend extends Client {
  /** The space that requests name. Without one the server takes the person's own. */
  readonly space?: string | undefined;
  readonly stream: LiveSource;
  /** The fold of `stream`, from `createLiveStore`. It must exist before the first message. */
  readonly live: StoreApi<LiveState>;
  readonly watchTraffic: LiveStream['watchTraffic'];
  readonly pauseEvents: LiveStream['pauseEvents'];
  readonly connection: ConnectionStore;
  /** Reconnects without waiting for the back-off. */
  readonly retryNow: () => void;
  readonly clock: StoreApi<ClusterClock>;
  readonly auth: StoreApi<AuthState>;
}

/** To replace the backend of a mounted tree, also change the provider's `key`: components hold its data. */
export const BackendContext = createContext<Backend | undefined>(undefined);

export function useBackend(): Backend {
  const backend = use(BackendContext);
  if (backend === undefined) throw new Error('This component must be inside a BackendContext.');
  return backend;
}

/**
 * Declares state that each backend has once. It is created on first use, so its code can stay in a lazily
 * loaded chunk, and it lives as long as the backend.
 */
export function perBackend<T extends object>(
  create: (backend: Backend) => T,
): (backend: Backend) => T {
  const instances = new WeakMap<Backend, T>();
  return (backend) => {
    const instance = instances.get(backend) ?? create(backend);
    instances.set(backend, instance);
    return instance;
  };
}

/** The cluster's current time. */
export const nowOf = ({ clock }: Pick<Backend, 'clock'>): Date =>
  new Date(performance.now() + clock.getState().offsetMs);
