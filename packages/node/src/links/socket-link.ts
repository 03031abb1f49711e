/**
 * A link: ordered frames in both directions over one Unix domain socket. The frames of one event-loop
 * turn are written together at its end, or earlier by `flush`. While the other end is behind, frames are
 * held, and encoded as it reads. Any protocol violation closes the link.
 */
import type { Socket } from 'node:net';
import type { Session } from '@stormglass/core';
import {
  type Address,
  type CausalKnowledge,
  type Causes,
  type LinkFrame,
  type LinkFrameOf,
  packedMessage,
  type RoleMessage,
  schemaOfFrame,
  SentCauses,
  shortFrame,
  unpackedMessage,
} from '@stormglass/runtime';
import { BusyWait } from './busy-wait.ts';
import { DependencyDecoder, DependencyEncoder } from './dependency-interning.ts';
import { FRAME_BYTES_MAX, FrameDecoder, FrameEncoder } from './frame-codec.ts';
import { HeldFrames } from './held-frames.ts';
import { isShortStart, PlanDecoder, PlanEncoder, type ShortStart } from './plan-interning.ts';
import { discardsParts, encodeInParts, isLargeSession, SessionAssembly } from './session-parts.ts';
import { SetDeltaDecoder, SetDeltaEncoder } from './set-deltas.ts';

/** Frames are held while this many encoded bytes wait for the other end. */
const ENCODED_BYTES_MAX = 4 * 1024 * 1024;
/** The link is closed when more frames than this are held. */
const HELD_FRAMES_MAX = 1_000_000;
/** A chunk of this size means that more is on its way. */
const FULL_CHUNK_BYTES = 32 * 1024;
/** Frames of a turn up to this size are copied together; larger ones are written one by one. */
const JOINED_WRITE_BYTES_MAX = 64 * 1024;
/** Time slice for incoming or held frames, after which the link yields to the event loop. */
const TURN_MS = 5;
/** A chunk that is handled faster than this does not start a time slice. */
const NEGLIGIBLE_MS = 0.5;

export interface LinkListener {
  /** Called for each frame, in order, and never after `closed`. */
  readonly received: (frame: LinkFrame) => void;
  /** Called exactly once, with a readable reason. */
  readonly closed: (reason: string) => void;
  /** Called for a frame that could not be encoded and was not sent; maybe only after `send` has returned. */
  readonly refused: (frame: LinkFrame, cause: unknown) => void;
}

/** How long to spin ({@link BusyWait}) before sleeping, in milliseconds; 0 disables spinning. */
export interface SpinTimes {
  /** After sending a single request, in expectation of the reply. */
  readonly afterSendMs: number;
  /** After receiving a single request, in expectation of the next. */
  readonly afterReceiveMs: number;
}

/**
 * This process's end of a link between server and worker. The worker skips validation, because the
 * server runs no user code. The server validates every frame, as do both ends of a link between
 * workers.
 */
type LinkSide = 'worker' | 'server';

/** A frame from the server. Its `executor.start` has a compact form that the schema does not cover. */
type TrustedFrame =
  | Exclude<LinkFrame, { type: 'message' }>
  | (Omit<LinkFrameOf<'message'>, 'message'> & { readonly message: RoleMessage | ShortStart });

const NO_SPIN: SpinTimes = { afterSendMs: 0, afterReceiveMs: 0 };

/** Whether a caller waits for the frame's outcome. False for notifications and control frames. */
const isRequest = (frame: LinkFrame): boolean =>
  frame.type === 'message' && !notifications.has(frame.message.type);

const notifications: ReadonlySet<RoleMessage['type']> = new Set([
  'cache.finish',
  'cache.update',
  'cache.updates',
]);

const isHeartbeat = ({ type }: LinkFrame): boolean => type === 'ping' || type === 'pong';

const messageOf = (cause: unknown): string =>
  cause instanceof Error ? cause.message : String(cause);

export interface LinkOptions {
  /** Absent on a link between workers. */
  readonly side?: LinkSide;
  readonly spin?: SpinTimes;
  readonly busyWait?: BusyWait;
}

/** A session that is arriving in parts. */
interface IncomingSession {
  readonly assembly: SessionAssembly;
  /** The socket's byte count at the first part. */
  readonly fromByte: number;
}

/** A message whose session is leaving in parts. */
interface OutgoingSession {
  readonly frame: LinkFrame;
  readonly parts: ReturnType<typeof encodeInParts>;
}

export class SocketLink {
  /** Called whenever a large transfer in either direction makes progress. */
  onTransfer: () => void = () => undefined;
  readonly #socket: Socket;
  readonly #listener: LinkListener;
  readonly #encoder = new FrameEncoder();
  readonly #decoder = new FrameDecoder();
  readonly #spin: SpinTimes;
  readonly #busyWait: BusyWait;
  readonly #side: LinkSide | undefined;
  readonly #planEncoder = new PlanEncoder();
  readonly #planDecoder = new PlanDecoder();
  readonly #dependencyEncoder = new DependencyEncoder();
  readonly #dependencyDecoder = new DependencyDecoder();
  /** Absent between workers, where no heartbeats would let sets be forgotten. */
  readonly #setDeltas:
    | { readonly encoder: SetDeltaEncoder; readonly decoder: SetDeltaDecoder }
    | undefined;
  #incoming: IncomingSession | undefined;
  #receive: LinkListener['received'];
  #sentCauses: SentCauses | undefined;
  #isAwaitingReply = false;
  #outgoing: Buffer[] = [];
  #outgoingBytes = 0;
  #outgoingRequests = 0;
  #leaving: OutgoingSession | undefined;
  readonly #held = new HeldFrames();
  #isScheduled = false;
  #beforeFlush: (() => void)[] = [];
  /** Decoded frames deferred to the next turn. The socket is paused meanwhile. */
  #unread: unknown[] = [];
  /** Start of the current time slice for incoming frames, if one has begun. */
  #turnBeganMs: number | undefined;
  /** Decoding alone took longer than a slice, so the other sockets are read before the delivery. */
  #isOverrun = false;
  #isOpen = true;
  #reason = 'The other end closed the connection';

  /** Starts reading at once. The socket may still be connecting. */
  constructor(
    socket: Socket,
    listener: LinkListener,
    { side, spin = NO_SPIN, busyWait = new BusyWait() }: LinkOptions = {},
  ) {
    this.#side = side;
    this.#setDeltas = side && { encoder: new SetDeltaEncoder(), decoder: new SetDeltaDecoder() };
    this.#socket = socket;
    this.#listener = listener;
    this.#receive = listener.received;
    this.#spin = spin;
    this.#busyWait = busyWait;
    socket.on('data', this.#read);
    socket.on('drain', () => {
      this.onTransfer();
      if (this.#isHolding) this.#schedule();
    });
    socket.on('error', (error) => {
      this.#reason = error.message;
    });
    socket.on('close', () => {
      if (this.#isOpen) this.#deliverAll(this.#unread);
      const wasOpen = this.#isOpen;
      this.#isOpen = false;
      this.#discardHeld();
      if (wasOpen) this.#listener.closed(this.#reason);
    });
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Whether frames are buffered for the end of the turn. */
  get hasPending(): boolean {
    return this.#outgoing.length > 0 || this.#canEncodeHeld;
  }

  /** Whether incoming frames may be waiting for the next time slice. */
  get hasUnread(): boolean {
    return this.#isOpen && this.#socket.isPaused();
  }

  /** Bytes that were sent and that the operating system has not taken yet; an estimate for held frames. */
  get backlogBytes(): number {
    if (!this.#isOpen) return 0;
    const leavingBytes = this.#leaving === undefined ? 0 : ENCODED_BYTES_MAX;
    return this.#encodedBytes + leavingBytes + this.#held.bytes;
  }

  /** Delivers all further frames to `receive` instead of the listener, for example after a handshake. */
  receiveWith(receive: LinkListener['received']): void {
    this.#receive = receive;
  }

  /** Makes further messages and events carry the changes of this process's vector clock. */
  carryCauses(knowledge: CausalKnowledge): void {
    this.#sentCauses = new SentCauses(knowledge);
  }

  /** Keeps causes that the peer sent from being echoed; see {@link SentCauses.markKnown}. */
  markKnown(causes: Causes): void {
    this.#sentCauses?.markKnown(causes);
  }

  sendMessage(to: Address, message: RoleMessage): void {
    this.send({ type: 'message', to, message, causes: this.#sentCauses?.next() });
  }

  sendEvents(first: number, count: number, lines: string): void {
    this.send({ type: 'events', first, count, lines, causes: this.#sentCauses?.next() });
  }

  /** Buffers a frame, which must not change any more. Does nothing on a closed link. */
  send(frame: LinkFrame): void {
    if (!this.#isOpen) return;
    if (this.#isHolding || this.#encodedBytes >= ENCODED_BYTES_MAX) this.#held.add(frame);
    else this.#encode(frame);
    this.#schedule();
  }

  /** Runs the callback once, just before the next write. The callback may send more frames. */
  beforeFlush(callback: () => void): void {
    this.#beforeFlush.push(callback);
    this.#schedule();
  }

  /**
   * Writes the buffered frames now, and as many held ones as the operating system takes. Call this before
   * blocking the thread.
   */
  flush(): void {
    this.#write();
    while (this.#isHolding && this.#socket.writableLength === 0) {
      this.#encodeSlice();
      this.#write();
    }
  }

  /** Flushes and closes gracefully. `closed` is called once the socket has closed. */
  end(reason: string): void {
    if (!this.#isOpen) return;
    this.#write();
    while (this.#isHolding) this.#encodeNext();
    this.#write();
    this.#reason = reason;
    this.#socket.end();
    this.#socket.off('data', this.#read);
    this.#unread = [];
    this.#socket.resume();
  }

  /** Closes immediately and discards buffered frames. `closed` is called before this returns. */
  close(reason: string): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#discardHeld();
    this.#socket.destroy();
    this.#listener.closed(reason);
  }

  #write(): void {
    if (this.#beforeFlush.length > 0) {
      for (const callback of this.#beforeFlush.splice(0)) callback();
    }
    if (this.#outgoing.length === 0 || !this.#isOpen) return;
    const frames = this.#outgoing;
    const bytes = this.#outgoingBytes;
    const requests = this.#outgoingRequests;
    this.#outgoing = [];
    this.#outgoingBytes = 0;
    this.#outgoingRequests = 0;
    const [only] = frames;
    if (frames.length === 1 && only !== undefined) this.#socket.write(only);
    else if (bytes <= JOINED_WRITE_BYTES_MAX) this.#socket.write(Buffer.concat(frames, bytes));
    else {
      this.#socket.cork();
      for (const frame of frames) this.#socket.write(frame);
      this.#socket.uncork();
    }
    this.#noteSent(requests);
  }

  get #encodedBytes(): number {
    return this.#outgoingBytes + this.#socket.writableLength;
  }

  get #isHolding(): boolean {
    return this.#leaving !== undefined || this.#held.size > 0;
  }

  get #canEncodeHeld(): boolean {
    return this.#isHolding && this.#encodedBytes < ENCODED_BYTES_MAX;
  }

  #discardHeld(): void {
    this.#leaving = undefined;
    this.#held.clear();
  }

  /** Spins for the reply only if a single request is in flight. */
  #noteSent(requests: number): void {
    if (this.#spin.afterSendMs === 0 || requests === 0) return;
    if (requests === 1 && !this.#isAwaitingReply) {
      this.#busyWait.start(this.#spin.afterSendMs);
    } else this.#busyWait.noteContention();
    this.#isAwaitingReply = true;
  }

  #noteArrival(): void {
    this.#isAwaitingReply = false;
    this.#busyWait.stop();
  }

  /** Only workers split large sessions: validation is the slow step, and the server's frames skip it. */
  #largeSessionOf(frame: LinkFrame): Session | undefined {
    if (this.#side === 'server' || frame.type !== 'message') return undefined;
    const { message } = frame;
    return 'session' in message && isLargeSession(message.session) ? message.session : undefined;
  }

  #encode(frame: LinkFrame): void {
    const session = this.#largeSessionOf(frame);
    try {
      if (session === undefined || frame.type !== 'message')
        this.#buffer(this.#encoder.encode(this.#packed(frame)));
      else this.#leaving = { frame, parts: encodeInParts(frame, session, this.#encoder) };
    } catch (cause) {
      this.#refuse(frame, cause);
      return;
    }
    if (isRequest(frame)) this.#outgoingRequests += 1;
    else if (isHeartbeat(frame)) this.#setDeltas?.encoder.noteHeartbeat();
  }

  #encodePart({ frame, parts }: OutgoingSession): void {
    try {
      const next = parts.next();
      if (next.done === true) this.#leaving = undefined;
      else if (next.value !== undefined) this.#buffer(next.value);
    } catch (cause) {
      this.#leaving = undefined;
      this.#refuse(frame, cause);
    }
  }

  #encodeNext(): void {
    const frame = this.#leaving === undefined ? this.#held.take() : undefined;
    if (frame !== undefined) this.#encode(frame);
    else if (this.#leaving !== undefined) this.#encodePart(this.#leaving);
  }

  #encodeSlice(): void {
    const untilMs = performance.now() + TURN_MS;
    do this.#encodeNext();
    while (this.#canEncodeHeld && performance.now() < untilMs);
  }

  #buffer(bytes: Buffer): void {
    this.#outgoing.push(bytes);
    this.#outgoingBytes += bytes.length;
  }

  #refuse(frame: LinkFrame, cause: unknown): void {
    if (frame.type === 'message' && frame.message.type === 'executor.start') {
      this.#planEncoder.forget(frame.message);
    }
    this.#dependencyEncoder.forget();
    this.#setDeltas?.encoder.forget();
    if ('causes' in frame && frame.causes !== undefined) this.#sentCauses?.markUnsent(frame.causes);
    this.#listener.refused(frame, cause);
  }

  #deliver(frame: LinkFrame): void {
    const incoming = this.#incoming;
    if (frame.type === 'session-part') this.#addPart(frame);
    else if (incoming === undefined) this.#receive(frame);
    else if (frame.type === 'message' && 'session' in frame.message) {
      this.#incoming = undefined;
      const session = incoming.assembly.complete(frame.message.session);
      this.#receive({ ...frame, message: { ...frame.message, session } });
    } else this.close('The parts of a session came without their message');
  }

  #addPart(part: LinkFrameOf<'session-part'>): void {
    if (discardsParts(part)) {
      this.#incoming = undefined;
      return;
    }
    const { bytesRead } = this.#socket;
    this.#incoming ??= {
      assembly: new SessionAssembly(),
      fromByte: bytesRead,
    };
    this.onTransfer();
    // The socket reads ahead, so the count may include frames after the last part.
    if (bytesRead - this.#incoming.fromByte <= 2 * FRAME_BYTES_MAX)
      this.#incoming.assembly.add(part);
    else this.close('The parts of a session are over the limit of a frame');
  }

  #packed(frame: LinkFrame): object {
    const short = shortFrame(frame);
    if (short.type !== 'message') return short;
    const { type, to, message, causes } = short;
    return { type, to, message: this.#packedMessage(message), causes };
  }

  #packedMessage(whole: RoleMessage): object {
    const message = this.#setDeltas?.encoder.convert(whole) ?? whole;
    if (this.#side !== 'server') return packedMessage(message);
    if (message.type === 'executor.start') return this.#planEncoder.encode(message);
    const shortened = this.#dependencyEncoder.encode(message);
    return shortened === message ? packedMessage(message) : shortened;
  }

  #trustedFrame(received: unknown): LinkFrame {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a worker trusts its server
    const frame = received as TrustedFrame;
    if (frame.type !== 'message') return frame;
    const { type, to, message, causes } = frame;
    const whole = isShortStart(message)
      ? this.#planDecoder.decode(message)
      : this.#dependencyDecoder.decode(unpackedMessage(message));
    return { type, to, message: whole, causes };
  }

  #checkedFrame(received: unknown): LinkFrame | undefined {
    const parsed = schemaOfFrame(received).safeParse(received);
    if (parsed.success) return parsed.data;
    this.close(`Not a frame of this protocol: ${parsed.error.message}`);
    return undefined;
  }

  #withWholeSets(frame: LinkFrame): LinkFrame | undefined {
    const decoder = this.#setDeltas?.decoder;
    if (isHeartbeat(frame)) decoder?.noteHeartbeat();
    if (decoder === undefined || frame.type !== 'message') return frame;
    try {
      const message = decoder.convert(frame.message);
      return message === frame.message ? frame : { ...frame, message };
    } catch (cause) {
      this.close(`Not a frame of this protocol: ${messageOf(cause)}`);
      return undefined;
    }
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    // While a reply is outstanding, wait for the whole turn, so that more frames share the write.
    if (this.#isAwaitingReply || this.#isHolding) setImmediate(this.#onTurnEnd);
    else process.nextTick(this.#onTurnEnd);
  }

  readonly #onTurnEnd = (): void => {
    if (this.#canEncodeHeld) this.#encodeSlice();
    this.#write();
    this.#isScheduled = false;
    if (this.#held.size > HELD_FRAMES_MAX)
      this.close(`${this.#held.size} frames wait for the other end to read them`);
    else if (this.#canEncodeHeld) this.#schedule();
  };

  readonly #read = (chunk: Buffer): void => {
    const beganMs = performance.now();
    if (chunk.length >= FULL_CHUNK_BYTES) this.onTransfer();
    let frames: unknown[];
    try {
      frames = this.#decoder.decode(chunk);
    } catch (cause) {
      this.close(`Not a frame: ${messageOf(cause)}`);
      return;
    }
    this.#deliverSlice(frames, beganMs);
  };

  /** Delivers frames until the time slice ends, and defers the rest: thousands may arrive at once. */
  #deliverSlice(frames: readonly unknown[], beganMs: number): void {
    const untilMs = (this.#turnBeganMs ?? beganMs) + TURN_MS;
    // Decoding a large frame may already have used up the slice.
    const delivered = performance.now() < untilMs ? this.#deliverAll(frames, untilMs) : 0;
    const nowMs = performance.now();
    if (this.#turnBeganMs === undefined && nowMs - beganMs > NEGLIGIBLE_MS) {
      this.#turnBeganMs = beganMs;
      setImmediate(this.#onNextTurn);
    }
    if (!this.#isOpen || nowMs < untilMs) return;
    this.#isOverrun = delivered === 0 && nowMs - beganMs > TURN_MS;
    this.#unread = frames.slice(delivered);
    this.#socket.pause();
  }

  readonly #onNextTurn = (): void => {
    if (this.#isOverrun) {
      this.#isOverrun = false;
      setImmediate(this.#onNextTurn);
      return;
    }
    this.#turnBeganMs = undefined;
    if (!this.#isOpen || !this.#socket.isPaused()) return;
    const unread = this.#unread;
    this.#unread = [];
    this.#socket.resume();
    this.#deliverSlice(unread, performance.now());
  };

  /** @returns how many frames were delivered before the deadline */
  #deliverAll(frames: readonly unknown[], untilMs = Infinity): number {
    let delivered = 0;
    let messages = 0;
    let requests = 0;
    for (const received of frames) {
      const parsed =
        this.#side === 'worker' ? this.#trustedFrame(received) : this.#checkedFrame(received);
      const frame = parsed && this.#withWholeSets(parsed);
      if (frame === undefined) return delivered;
      // Only messages affect spinning; heartbeats and events do not indicate a waiting caller.
      if (frame.type === 'message') {
        if (messages === 0) this.#noteArrival();
        messages += 1;
        if (isRequest(frame)) requests += 1;
      }
      this.#deliver(frame);
      delivered += 1;
      if (!this.#isOpen) return delivered;
      if (delivered < frames.length && performance.now() >= untilMs) break;
    }
    this.#spinAfterReceive(messages, requests);
    return delivered;
  }

  #spinAfterReceive(messages: number, requests: number): void {
    if (this.#spin.afterReceiveMs === 0 || messages === 0) return;
    if (requests > 1) this.#busyWait.noteContention();
    else this.#busyWait.start(this.#spin.afterReceiveMs);
  }
}
