/**
 * Ends a response that has begun so that its client sees that it is incomplete.
 */
import type { ServerResponse } from 'node:http';

/** The bytes that were written still go out first, if the framing allows that. */
export function abortResponse(response: ServerResponse): void {
  const { socket, req } = response;
  if (socket === null || socket.destroyed) response.destroy();
  // Without chunks, a connection that closes in order would mark the body's end.
  else if (req.httpVersion === '1.0' && 'resetAndDestroy' in socket) socket.resetAndDestroy();
  // Node keeps the chunks of this turn back until its end.
  else setImmediate(() => socket.end(() => response.destroy()));
}
