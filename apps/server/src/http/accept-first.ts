/**
 * Node accepts one connection in each turn of its event loop. While turns are long, new connections therefore wait
 * in the kernel for many seconds, where no limit sees them, and a health probe waits behind them all. So as long
 * as each turn accepts a connection, requests are held back for a moment, which keeps the turns short.
 */
import type { RequestListener } from 'node:http';
import type { Server } from 'node:net';

/** The longest that a request is held. In this time the server accepts hundreds of connections. */
const HOLD_MS_MAX = 100;

/** Returns the listener to give the server's requests to. */
export function acceptingFirst(
  server: Pick<Server, 'on'>,
  route: RequestListener,
): RequestListener {
  const held: Parameters<RequestListener>[] = [];
  let hasAccepted = false;
  /** Defined while requests are held. */
  let sinceMs: number | undefined;
  const endTurn = (): void => {
    const goesOn = hasAccepted && performance.now() - (sinceMs ??= performance.now()) < HOLD_MS_MAX;
    hasAccepted = false;
    if (goesOn) setImmediate(endTurn);
    else {
      sinceMs = undefined;
      for (const request of held.splice(0)) route(...request);
    }
  };
  server.on('connection', () => {
    if (!hasAccepted && sinceMs === undefined) setImmediate(endTurn);
    hasAccepted = true;
  });
  return (request, response) => {
    if (sinceMs === undefined) route(request, response);
    else held.push([request, response]);
  };
}
