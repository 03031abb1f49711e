/**
 * The server's Unix socket for worker processes. A connection must promptly send `ready` with the token
 * that its process was started with, or it is closed.
 */
import { type LinkFrame, type LinkFrameOf, protocolMismatch } from '@stormglass/runtime';
import { BusyWait } from '../links/busy-wait.ts';
import type { Server, Socket } from 'node:net';
import type { Log } from '../log.ts';
import { listenAt } from '../links/socket-directory.ts';
import { SocketLink, type LinkListener } from '../links/socket-link.ts';

/** A short invocation finishes within this time; for a longer one the wake-up cost is negligible. */
const PATIENCE = { afterSendMs: 1, afterReceiveMs: 0 };
const READY_TIMEOUT_MS = 10_000;

/** Handles a link after the handshake. */
export interface Guest {
  readonly received: (frame: LinkFrame) => void;
  readonly closed: (reason: string) => void;
}

export interface WorkerDoorOptions {
  readonly path: string;
  readonly log: Log;
  /** Returns `undefined` if no process with that token is expected. */
  readonly admit: (ready: LinkFrameOf<'ready'>, link: SocketLink) => Guest | undefined;
}

export class WorkerDoor {
  readonly #options: WorkerDoorOptions;
  readonly #links = new Set<SocketLink>();
  #server: Server | undefined;

  private constructor(options: WorkerDoorOptions) {
    this.#options = options;
  }

  static async open(options: WorkerDoorOptions): Promise<WorkerDoor> {
    const door = new WorkerDoor(options);
    door.#server = await listenAt(options.path, (socket) => door.#accept(socket));
    return door;
  }

  /** Stops listening and closes every link. */
  close(): void {
    this.#server?.close();
    for (const link of this.#links) link.close('The server stops');
  }

  #accept(socket: Socket): void {
    const { log } = this.#options;
    let guest: Guest | undefined;
    let hasSpoken = false;
    const timer = setTimeout(() => link.close('Nothing came'), READY_TIMEOUT_MS);
    const listener: LinkListener = {
      received: (frame) => {
        if (guest !== undefined) {
          guest.received(frame);
          return;
        }
        clearTimeout(timer);
        hasSpoken = true;
        guest = this.#greet(frame, link);
      },
      closed: (reason) => {
        clearTimeout(timer);
        this.#links.delete(link);
        if (guest !== undefined) guest.closed(reason);
        // A silent connection is normal: another server probes whether this socket directory is stale.
        else
          log[hasSpoken ? 'warn' : 'debug'](
            { reason },
            'a connection ended before anybody was ready',
          );
      },
      refused: (frame, cause) => log.error({ frame: frame.type, cause: String(cause) }, 'not sent'),
    };
    const link: SocketLink = new SocketLink(
      socket,
      listener,
      PATIENCE,
      new BusyWait(),
      'is trusted',
    );
    this.#links.add(link);
  }

  #greet(frame: LinkFrame, link: SocketLink): Guest | undefined {
    if (frame.type !== 'ready') {
      link.close(`Expected ready, not ${frame.type}`);
      return undefined;
    }
    const mismatch = protocolMismatch(frame.protocol);
    if (mismatch !== undefined) {
      link.close(mismatch);
      return undefined;
    }
    const guest = this.#options.admit(frame, link);
    if (guest === undefined) link.close('Nobody with that token is expected');
    return guest;
  }
}
