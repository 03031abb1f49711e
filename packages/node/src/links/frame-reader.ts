/**
 * The receiving half of a connection. It delivers frames in time slices, because thousands may arrive at
 * once, and pauses the stream while frames wait for the next slice.
 */
import type { Readable } from 'node:stream';
import { FRAME_BYTES_MAX, FrameDecoder } from './framing.ts';

/** A chunk of this size means that more is on its way. */
const FULL_CHUNK_BYTES = 32 * 1024;
/** The stream reads ahead, so the bytes since a first part may include frames after the last one. */
const PARTS_BYTES_MAX = 2 * FRAME_BYTES_MAX;
/** Time slice for incoming frames, after which the reader yields to the event loop. */
const TURN_MS = 5;
/** A chunk that is handled faster than this does not start a time slice. */
const NEGLIGIBLE_MS = 0.5;

/** Restores frames from their wire form. */
export interface Decoder<Frame> {
  /** The frame that a wire frame completes, if any. Throws on a violation of the protocol. */
  decode(wire: unknown): Frame | undefined;
  /** Whether parts have arrived that wait for the rest of their frame. */
  readonly hasParts: boolean;
}

/** Watches the frames that arrive. */
export interface ReadObserver<Frame> {
  /** Called before the frame is delivered. */
  decoded(frame: Frame): void;
  /** The frames that arrived together have been delivered, or their time slice is over. */
  delivered(): void;
}

export interface FrameReaderOptions<Frame> {
  readonly decoder: Decoder<Frame>;
  readonly observer: ReadObserver<Frame> | undefined;
  readonly received: (frame: Frame) => void;
  /** A large transfer has made progress. */
  readonly progressed: () => void;
  /** The other end has violated the protocol. The callback must stop the reader. */
  readonly failed: (reason: string) => void;
}

const messageOf = (cause: unknown): string =>
  cause instanceof Error ? cause.message : String(cause);

export class FrameReader<Frame> {
  readonly #stream: Readable;
  readonly #options: FrameReaderOptions<Frame>;
  readonly #framing = new FrameDecoder();
  /** Bytes that were read since the first part of the frame that is arriving. */
  #partsBytes = 0;
  /** Wire frames deferred to the next turn. */
  #unread: unknown[] = [];
  /** Start of the current time slice, if one has begun. */
  #turnBeganMs: number | undefined;
  /** Decoding alone took longer than a slice, so the other sockets are read before the delivery. */
  #isOverrun = false;
  #isStopped = false;

  constructor(stream: Readable, options: FrameReaderOptions<Frame>) {
    this.#stream = stream;
    this.#options = options;
    stream.on('data', this.#read);
  }

  get hasUnread(): boolean {
    return !this.#isStopped && this.#stream.isPaused();
  }

  /** Delivers the deferred frames at once. */
  finish(): void {
    this.#deliverAll(this.#unread.splice(0));
  }

  /** Delivers nothing more. The stream flows on, so that its end is noticed. */
  stop(): void {
    this.#isStopped = true;
    this.#unread = [];
    this.#stream.off('data', this.#read).resume();
  }

  readonly #read = (chunk: Buffer): void => {
    const beganMs = performance.now();
    if (chunk.length >= FULL_CHUNK_BYTES) this.#options.progressed();
    this.#partsBytes += chunk.length;
    let frames: unknown[];
    try {
      frames = this.#framing.decode(chunk);
    } catch (cause) {
      this.#options.failed(`Not a frame: ${messageOf(cause)}`);
      return;
    }
    this.#deliverSlice(frames, beganMs);
  };

  #deliverSlice(frames: readonly unknown[], beganMs: number): void {
    const untilMs = (this.#turnBeganMs ?? beganMs) + TURN_MS;
    // Decoding a large frame may already have used up the slice.
    const delivered = performance.now() < untilMs ? this.#deliverAll(frames, untilMs) : 0;
    const nowMs = performance.now();
    if (this.#turnBeganMs === undefined && nowMs - beganMs > NEGLIGIBLE_MS) {
      this.#turnBeganMs = beganMs;
      setImmediate(this.#onNextTurn);
    }
    if (this.#isStopped || nowMs < untilMs) return;
    this.#isOverrun = delivered === 0 && nowMs - beganMs > TURN_MS;
    this.#unread = frames.slice(delivered);
    this.#stream.pause();
  }

  readonly #onNextTurn = (): void => {
    if (this.#isOverrun) {
      this.#isOverrun = false;
      setImmediate(this.#onNextTurn);
      return;
    }
    this.#turnBeganMs = undefined;
    if (!this.hasUnread) return;
    this.#stream.resume();
    this.#deliverSlice(this.#unread.splice(0), performance.now());
  };

  /** @returns how many wire frames were handled before the deadline */
  #deliverAll(frames: readonly unknown[], untilMs = Infinity): number {
    let delivered = 0;
    for (const wire of frames) {
      this.#deliver(wire);
      delivered += 1;
      if (this.#isStopped) return delivered;
      if (delivered < frames.length && performance.now() >= untilMs) break;
    }
    this.#options.observer?.delivered();
    return delivered;
  }

  #deliver(wire: unknown): void {
    const { decoder, observer, received, progressed, failed } = this.#options;
    if (!decoder.hasParts) this.#partsBytes = 0;
    let frame: Frame | undefined;
    try {
      frame = decoder.decode(wire);
    } catch (cause) {
      failed(`Not a frame of this protocol: ${messageOf(cause)}`);
      return;
    }
    if (frame !== undefined) {
      observer?.decoded(frame);
      received(frame);
    } else if (this.#partsBytes <= PARTS_BYTES_MAX) progressed();
    else failed('The parts of a frame are over its limit');
  }
}
