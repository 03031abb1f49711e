/**
 * Moves frames in order, in both directions, over a byte stream. It does not know what they mean: an
 * encoder and a decoder give them their wire form. Any violation of the protocol closes the connection.
 */
import type { Duplex } from 'node:stream';
import { type Decoder, FrameReader, type ReadObserver } from './frame-reader.ts';
import { type Encoder, FrameWriter, type WriteObserver } from './frame-writer.ts';

export interface ConnectionListener<Frame> {
  /** Called for each frame, in order, and never after `closed`. */
  readonly received: (frame: Frame) => void;
  /** Called exactly once, with a readable reason. */
  readonly closed: (reason: string) => void;
  /** Called for a frame that could not be encoded and was not sent; maybe only after `send` has returned. */
  readonly refused: (frame: Frame, cause: unknown) => void;
}

export interface ConnectionOptions<Frame> {
  readonly encoder: Encoder<Frame>;
  readonly decoder: Decoder<Frame>;
  /** An estimate of the memory that a frame keeps alive while it waits for the other end. */
  readonly heldBytesOf: (frame: Frame) => number;
  /** The limit of a frame that is not sent in parts, if it is not the usual one. */
  readonly frameBytesMax?: number;
  readonly observer?: ReadObserver<Frame> & WriteObserver<Frame>;
}

export class Connection<Frame> {
  /** Called whenever a large transfer in either direction makes progress. */
  onTransfer: () => void = () => undefined;
  readonly #stream: Duplex;
  readonly #listener: ConnectionListener<Frame>;
  readonly #reader: FrameReader<Frame>;
  readonly #writer: FrameWriter<Frame>;
  #receive: (frame: Frame) => void;
  #isOpen = true;
  #reason = 'The other end closed the connection';

  /** Starts reading immediately. The stream may still be connecting. */
  constructor(
    stream: Duplex,
    listener: ConnectionListener<Frame>,
    { encoder, decoder, heldBytesOf, observer, frameBytesMax }: ConnectionOptions<Frame>,
  ) {
    this.#stream = stream;
    this.#listener = listener;
    this.#receive = listener.received;
    this.#reader = new FrameReader(stream, {
      decoder,
      frameBytesMax,
      observer,
      received: (frame) => this.#receive(frame),
      progressed: () => this.onTransfer(),
      failed: (reason) => this.close(reason),
    });
    this.#writer = new FrameWriter(stream, {
      encoder,
      frameBytesMax,
      heldBytesOf,
      observer,
      refused: listener.refused,
      overflowed: (frames) => this.close(`${frames} frames wait for the other end to read them`),
    });
    // Otherwise a stream that the other end has ended would never close.
    stream.allowHalfOpen = false;
    stream.on('drain', () => this.onTransfer());
    stream.on('error', (error) => {
      this.#reason = error.message;
    });
    stream.on('close', () => {
      this.#reader.deliverAll();
      this.close(this.#reason);
    });
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Whether frames are buffered for the end of the turn. */
  get hasPending(): boolean {
    return this.#writer.hasPending;
  }

  /** Whether incoming frames may be waiting for the next time slice. */
  get hasUnread(): boolean {
    return this.#reader.hasUnread;
  }

  /** Bytes that were sent and that the stream has not passed on yet; an estimate for held frames. */
  get backlogBytes(): number {
    return this.#isOpen ? this.#writer.backlogBytes : 0;
  }

  /** Delivers all further frames to `receive` instead of the listener, for example after a handshake. */
  receiveWith(receive: (frame: Frame) => void): void {
    this.#receive = receive;
  }

  /** Buffers a frame, which must not change any more. Does nothing after `end` or `close`. */
  send(frame: Frame): void {
    this.#writer.send(frame);
  }

  /** Runs the callback once, just before the next write. The callback may send more frames. */
  beforeFlush(callback: () => void): void {
    this.#writer.beforeFlush(callback);
  }

  /**
   * Writes the buffered frames now, and as many held ones as the stream takes. Call this before blocking
   * the thread.
   */
  flush(): void {
    this.#writer.flush();
  }

  /** Flushes and closes gracefully. `closed` is called once the stream has closed. */
  end(reason: string): void {
    if (!this.#isOpen) return;
    this.#reason = reason;
    this.#reader.stop();
    this.#writer.end();
  }

  /** Closes immediately and discards buffered frames. `closed` is called before this returns. */
  close(reason: string): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#reader.stop();
    this.#writer.stop();
    this.#stream.destroy();
    this.#listener.closed(reason);
  }
}
