/**
 * A backend for tests: the test supplies the responses and emits the stream's messages.
 */
import type { Client, Connection } from '@stormglass/client';
import type { Down } from '@stormglass/contract';
import { createStore } from 'zustand/vanilla';
import type { AuthState, Backend, ClusterClock } from '../backend.ts';
import { createLiveStore, type LiveSource } from '../live-store.ts';

const CONNECTED: Connection = { status: 'live', failures: 0 };

/** `emit` updates the live store synchronously. */
export function fakeBackend({ request }: Client): Backend & { emit(message: Down): void } {
  const listeners = new Set<(message: Down) => void>();
  const stream: LiveSource = {
    send: () => undefined,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  return {
    request,
    stream,
    live: createLiveStore(stream, { nextFrame: (draw) => draw() }),
    watchTraffic: () => () => undefined,
    pauseEvents: () => () => undefined,
    connection: createStore(() => CONNECTED),
    retryNow: () => undefined,
    clock: createStore<ClusterClock>(() => ({ offsetMs: 0, epochMs: 0 })),
    auth: createStore<AuthState>(() => ({ status: 'signed-in' })),
    emit: (message) => listeners.forEach((listener) => listener(message)),
  };
}
