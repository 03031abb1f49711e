/**
 * One connection that carries frames between two machines, from its handshake until it breaks.
 */
import type { Socket } from 'node:net';
import { type MachineFrame, RESULTS_LENGTH_MAX } from '@stormglass/runtime';
import { Connection, type ConnectionListener } from './connection.ts';
import { heldBytesOf } from './link.ts';
import { MachineDecoder, MachineEncoder } from './machine-codec.ts';

/** A link breaks when nothing has arrived during this many of its own pings. */
const SILENT_PINGS_MAX = 8;
/**
 * A run's results cross machines whole: in its record, its answer and its idempotency record. A character
 * takes up to three bytes, and the rest is for arguments or writes.
 */
const MACHINE_FRAME_BYTES_MAX = 4 * RESULTS_LENGTH_MAX;
/** The time that the last frames get to leave. */
const END_MS_MAX = 1_000;

export class MachineLink extends Connection<MachineFrame> {
  /** The last mark that was sent. */
  mark = 0;
  readonly #socket: Socket;
  #silentPings = 0;

  /**
   * The silence is counted in pings: a process that was busy for long sends
   * one ping, and reads what has arrived before it sends the next.
   */
  constructor(socket: Socket, listener: ConnectionListener<MachineFrame>, silenceMs: number) {
    super(socket, listener, {
      encoder: new MachineEncoder(),
      decoder: new MachineDecoder(),
      heldBytesOf,
      frameBytesMax: MACHINE_FRAME_BYTES_MAX,
    });
    this.#socket = socket;
    let bytesRead = socket.bytesRead;
    let number = 0;
    const timer = setInterval(() => {
      this.#silentPings =
        socket.bytesRead > bytesRead || this.hasUnread ? 0 : this.#silentPings + 1;
      bytesRead = socket.bytesRead;
      if (this.#silentPings >= SILENT_PINGS_MAX)
        this.close(`Nothing was received for ${silenceMs} ms`);
      else this.send({ type: 'ping', number: (number += 1) });
    }, silenceMs / SILENT_PINGS_MAX).unref();
    socket.once('close', () => clearInterval(timer));
  }

  /** Whether half of the silence that breaks the link has passed. */
  get isQuiet(): boolean {
    return this.#silentPings >= SILENT_PINGS_MAX / 2;
  }

  /** Sends the buffered frames and closes, even if the other end does not read them. */
  override end(reason: string): void {
    super.end(reason);
    const timer = setTimeout(() => this.close(reason), END_MS_MAX);
    this.#socket.once('close', () => clearTimeout(timer));
  }
}
