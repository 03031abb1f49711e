/**
 * The one stream of this page: made here, opened by `main.tsx`, read everywhere.
 */
import { personStore } from '../api/person-store.ts';
import { refreshPerson } from '../api/sign-in.ts';
import { createHeartbeat } from './heartbeat.ts';
import { createLiveStore } from './live-store.ts';
import { ServerSource } from './server-source.ts';

function streamUrl(): string {
  const url = new URL('/api/v1/events', location.href);
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  return url.href;
}

export const serverSource = new ServerSource(streamUrl);
export const connectionStore = serverSource.connection;
export const liveStore = createLiveStore(serverSource);

/** Keeps the stream open for as long as the server admits this browser. */
export function superviseStream(): void {
  personStore.subscribe(({ status }) => {
    if (status === 'admitted') serverSource.open();
    else serverSource.close();
  });
  connectionStore.subscribe((now, before) => {
    // A page is not told why its WebSocket was refused.
    if (now.failures > before.failures) void refreshPerson();
  });
  createHeartbeat(serverSource);
  window.addEventListener('online', serverSource.retryNow);
  window.addEventListener('offline', () => {
    serverSource.abandon('This computer is offline.');
  });
}
