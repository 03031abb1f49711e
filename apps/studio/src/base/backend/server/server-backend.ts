/**
 * The backend for a Stormglass server, over HTTP and a WebSocket.
 */
import { createClient, LiveStream, readingReferences } from '@stormglass/client';
import { createStore } from 'zustand/vanilla';
import { refreshAuth } from '../auth.ts';
import { type AuthState, type Backend, type ClusterClock, nowOf } from '../backend.ts';
import { createLiveStore } from '../live-store.ts';

/** Connects immediately, and keeps the stream open for as long as the browser is signed in. */
export function connectToServer(url: string, space?: string): Backend {
  // A person types the arguments, or sees them before they are sent.
  const client = readingReferences(createClient({ url, space }));
  const auth = createStore<AuthState>(() => ({ status: 'unknown' }));
  const clock = createStore<ClusterClock>(() => ({
    offsetMs: Date.now() - performance.now(),
    epochMs: undefined,
  }));
  const stream = new LiveStream({
    url,
    space,
    nowMs: () => nowOf({ clock }).getTime(),
    // The server read its clock between the ping and now. An offset in that range stays, to avoid jitter.
    onPong: ({ nowMs, at }, sentAtMs) =>
      clock.setState(({ offsetMs }) => ({
        offsetMs: Math.min(Math.max(offsetMs, nowMs - performance.now()), nowMs - sentAtMs),
        epochMs: Math.round(nowMs - at / 1_000),
      })),
  });
  const backend: Backend = {
    space,
    stream,
    live: createLiveStore(stream),
    watchTraffic: stream.watchTraffic,
    pauseEvents: stream.pauseEvents,
    connection: stream.connection,
    retryNow: stream.retryNow,
    clock,
    auth,
    async request(method, path, request) {
      const { person } = auth.getState();
      const response = await client.request(method, path, request);
      const isRefused = !response.ok && response.problem.type === 'unauthorized';
      // The refusal of a request sent before a sign-in says nothing about the new cookie.
      if (isRefused && auth.getState().person === person) auth.setState({ status: 'signed-out' });
      // The person's role may have changed since the page was loaded.
      if (!response.ok && response.problem.type === 'role-needed' && method !== 'GET')
        void refreshAuth(backend);
      return response;
    },
  };

  auth.subscribe(({ status, spaceProblem }) => {
    if (status === 'signed-in' && spaceProblem === undefined) stream.open();
    else stream.close();
  });
  stream.connection.subscribe((now, before) => {
    // Browsers hide why a WebSocket was refused, so check over HTTP whether the cookie has expired.
    if (now.failures > before.failures) void refreshAuth(backend);
  });
  window.addEventListener('online', stream.retryNow);
  window.addEventListener('offline', () => stream.abandon('This computer is offline.'));
  void refreshAuth(backend);
  return backend;
}
