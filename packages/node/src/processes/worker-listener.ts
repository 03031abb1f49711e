/**
 * The server's Unix socket for worker processes. A connection must promptly send `ready` with the token
 * that its process was started with, or it is closed.
 */
import type { Server, Socket } from 'node:net';
import { type LinkFrame, type LinkFrameOf, protocolMismatch } from '@stormglass/runtime';
import { listenAt } from '../links/socket-directory.ts';
import { type LinkListener, Link } from '../links/link.ts';
import type { Log } from '../log.ts';

/** A short invocation finishes within this time; for a longer one the wake-up cost is negligible. */
const SPIN_TIMES = { afterSendMs: 1, afterReceiveMs: 0 };
const READY_TIMEOUT_MS = 10_000;

/** Handles a link after the handshake. */
export interface WorkerConnection {
  readonly received: (frame: LinkFrame) => void;
  readonly closed: (reason: string) => void;
}

export interface WorkerListenerOptions {
  readonly path: string;
  readonly log: Log;
  /** Returns `undefined` if no process with that token is expected. */
  readonly admit: (ready: LinkFrameOf<'ready'>, link: Link) => WorkerConnection | undefined;
}

export class WorkerListener {
  readonly #options: WorkerListenerOptions;
  readonly #links = new Set<Link>();
  #server: Server | undefined;

  private constructor(options: WorkerListenerOptions) {
    this.#options = options;
  }

  static async open(options: WorkerListenerOptions): Promise<WorkerListener> {
    const listener = new WorkerListener(options);
    listener.#server = await listenAt(options.path, (socket) => listener.#accept(socket));
    return listener;
  }

  /** Stops listening and closes every link. */
  close(): void {
    this.#server?.close();
    for (const link of this.#links) link.close('The server is stopping');
  }

  #accept(socket: Socket): void {
    const { log } = this.#options;
    let connection: WorkerConnection | undefined;
    let hasSentFrame = false;
    const timer = setTimeout(() => link.close('Nothing came'), READY_TIMEOUT_MS);
    const listener: LinkListener = {
      received: (frame) => {
        clearTimeout(timer);
        hasSentFrame = true;
        connection = this.#greet(frame, link);
        if (connection !== undefined) link.receiveWith(connection.received);
      },
      closed: (reason) => {
        clearTimeout(timer);
        this.#links.delete(link);
        if (connection !== undefined) connection.closed(reason);
        // A silent connection is normal: another server probes whether this socket directory is stale.
        else
          log[hasSentFrame ? 'warn' : 'debug'](
            { reason },
            'a connection ended before the worker was ready',
          );
      },
      refused: (frame, cause) => log.error({ frame: frame.type, cause: String(cause) }, 'not sent'),
    };
    const link: Link = new Link(socket, listener, {
      side: 'server',
      numbersValues: true,
      spin: SPIN_TIMES,
    });
    this.#links.add(link);
  }

  #greet(frame: LinkFrame, link: Link): WorkerConnection | undefined {
    if (frame.type !== 'ready') {
      link.close(`Expected ready, not ${frame.type}`);
      return undefined;
    }
    const mismatch = protocolMismatch(frame.protocol);
    if (mismatch !== undefined) {
      link.close(mismatch);
      return undefined;
    }
    const connection = this.#options.admit(frame, link);
    if (connection === undefined) link.close('No worker with that token is expected');
    return connection;
  }
}
