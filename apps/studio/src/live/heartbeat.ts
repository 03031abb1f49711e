/**
 * Measures the round trip, reads the server's clock, and notices a connection that is open but dead: a
 * socket can stay silent for minutes after a cable was pulled. It beats over the stream itself, because a
 * request may wait for one of the six connections that all tabs share.
 */
import { isCurrent } from './connection.ts';
import { setServerClock } from './server-clock.ts';
import type { ServerSource } from './server-source.ts';

const BEAT_INTERVAL_MS = 2_000;
const SILENT_BEATS_MAX = 3;

/** Hidden pages do not beat. */
export function createHeartbeat(source: ServerSource): void {
  let silentBeats = 0;
  /** Of the ping that is not answered yet. */
  let sentAtMs: number | undefined;

  const ping = () => {
    sentAtMs = performance.now();
    source.send({ type: 'ping' });
  };

  source.subscribe((message) => {
    silentBeats = 0;
    if (message.type === 'hello') ping();
    if (message.type !== 'pong' || sentAtMs === undefined) return;
    setServerClock(message, sentAtMs);
    source.measured(performance.now() - sentAtMs);
    sentAtMs = undefined;
  });

  setInterval(() => {
    if (!isCurrent(source.connection.getState()) || document.visibilityState === 'hidden') return;
    silentBeats += 1;
    if (silentBeats >= SILENT_BEATS_MAX) source.abandon('The server no longer answers.');
    else if (sentAtMs === undefined) ping();
  }, BEAT_INTERVAL_MS);
}
