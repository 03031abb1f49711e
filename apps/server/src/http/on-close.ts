/**
 * Tells when the client of a request has hung up.
 */
import type { IncomingMessage } from 'node:http';

/**
 * Calls the listener once, immediately if the client has gone already. Returns a function that removes it.
 */
export type OnClose = (listener: () => void) => () => void;

export const onCloseOf =
  ({ socket }: IncomingMessage): OnClose =>
  (listener) => {
    if (socket.destroyed) listener();
    // Each of the requests that a client has pipelined may listen.
    else socket.setMaxListeners(0).once('close', listener);
    return () => socket.off('close', listener);
  };
