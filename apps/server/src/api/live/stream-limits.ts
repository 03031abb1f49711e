/**
 * Limits on the live streams of invited people, so that one of them cannot use up the server.
 */
import type { WebSocket } from 'ws';

export const STREAMS_PER_PERSON_MAX = 16;
const FRAMES_PER_WINDOW_MAX = 100;
const WINDOW_MS = 1_000;

/** Stops reading from a socket that has sent too many frames, until its window ends. No frame is dropped. */
function pace(socket: WebSocket): void {
  let windowEndMs = 0;
  let frames = 0;
  const count = (): void => {
    const nowMs = performance.now();
    if (nowMs >= windowEndMs) [windowEndMs, frames] = [nowMs + WINDOW_MS, 0];
    frames += 1;
    if (frames <= FRAMES_PER_WINDOW_MAX || socket.isPaused) return;
    socket.pause();
    setTimeout(() => socket.resume(), windowEndMs - nowMs).unref();
  };
  socket.on('message', count).on('ping', count).on('pong', count);
}

export class StreamLimits {
  readonly #socketsByPerson = new Map<string, Set<WebSocket>>();

  /** The oldest stream gives way, because a phone on a bad network leaves dead ones behind. */
  add(person: string, socket: WebSocket): void {
    const sockets = this.#socketsByPerson.get(person) ?? new Set();
    this.#socketsByPerson.set(person, sockets.add(socket));
    socket.on('close', () => {
      if (sockets.delete(socket) && sockets.size === 0) this.#socketsByPerson.delete(person);
    });
    for (const oldest of [...sockets].slice(0, -STREAMS_PER_PERSON_MAX)) oldest.terminate();
    pace(socket);
  }
}
