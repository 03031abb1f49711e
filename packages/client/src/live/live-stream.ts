/**
 * The cluster's live stream over a WebSocket. Delivers events in order and without duplicates, and
 * resumes after the last one when the connection is lost.
 */
import { type Down, down, CONTRACT_VERSION, type EventKind, type Up } from '@stormglass/contract';
import { retryDelayMs } from '../backoff.ts';
import { type ClientOptions, parseJsonOrText, urlOf } from '../http/client.ts';
import { queryText } from '../http/query.ts';
import { fieldOf, rawEventsOf, skippingUnknownEvents } from '../unknown-values.ts';
import {
  type Connection,
  type ConnectionInput,
  INITIAL_CONNECTION,
  isCurrent,
  nextConnection,
} from './connection.ts';
import { TrafficWatches } from './traffic-watches.ts';

/** The part of a WebSocket that browsers, Node and the `ws` package have in common. */
interface Socket {
  readonly readyState: number;
  send(text: string): void;
  close(): void;
  addEventListener(
    type: 'message' | 'close' | 'error',
    listener: (event: { readonly type: string; readonly data?: unknown }) => void,
  ): void;
}

export interface LiveStreamOptions extends ClientOptions {
  /** Defaults to the global class. Node 20 has none: pass that of the `ws` package. */
  readonly WebSocket?: new (url: string) => Socket;
  /** Limits the stream to these kinds. It then begins with those that the server still has. */
  readonly kinds?: readonly EventKind[];
  /** The clock of `lostAtMs` and `retryAtMs`. Defaults to `Date.now`. */
  readonly nowMs?: () => number;
  /** Called for each heartbeat, with the server's clock and `performance.now()` at the time of the ping. */
  readonly onPong?: (pong: Extract<Down, { type: 'pong' }>, sentAtMs: number) => void;
}

type ConnectionListener = (connection: Connection, previous: Connection) => void;

/** A read-only store that fits React's `useSyncExternalStore` and zustand's `useStore`. */
export interface ConnectionStore {
  readonly getState: () => Connection;
  readonly getInitialState: () => Connection;
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: ConnectionListener) => () => void;
}

const SOCKET_OPEN = 1;
const HELLO_TIMEOUT_MS = 5_000;
const HEARTBEAT_INTERVAL_MS = 2_000;
const SILENT_BEATS_MAX = 3;
/** With a longer log, a new subscriber starts from an image: a replay can be up to 16 MB. */
const FIRST_REPLAY_EVENTS_MAX = 100;
/** The oldest share of a full log, which a filtered replay leaves out. */
const REPLAY_MARGIN = 0.1;

const frameSchema = skippingUnknownEvents(down);

function isFrameOfLaterVersion(frame: unknown): boolean {
  const type = fieldOf(frame, 'type');
  return typeof type === 'string' && down.options.every(({ shape }) => shape.type.value !== type);
}

/** Node and `ws` send the token as a header. Browsers refuse that, and offer it as a subprotocol. */
function openSocket(SocketClass: new (url: string) => Socket, url: string, token?: string): Socket {
  const open = (options: unknown): Socket => Reflect.construct(SocketClass, [url, options]);
  if (token === undefined) return open([]);
  try {
    return open({ headers: { authorization: `Bearer ${token}` } });
  } catch {
    const hex = Array.from(new TextEncoder().encode(token), (byte) =>
      byte.toString(16).padStart(2, '0'),
    );
    // The server answers with the first one, so the token is not echoed.
    return open(['stormglass', `bearer.${hex.join('')}`]);
  }
}

export class LiveStream {
  readonly #options: LiveStreamOptions;
  readonly #listeners = new Set<(message: Down) => void>();
  readonly #connectionListeners = new Set<ConnectionListener>();
  #connection = INITIAL_CONNECTION;
  #socket: Socket | undefined;
  /** The hello timeout, the next heartbeat or the next attempt. Absent while the stream is closed. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #cluster: string | undefined;
  /** The sequence number of the last event delivered or skipped. */
  #seq = 0;
  /** The newest sequence number at the time of `hello`. The stream is live once `#seq` reaches it. */
  #helloSeq = 0;
  #silentBeats = 0;
  /** When the unanswered ping was sent. */
  #pingSentAtMs: number | undefined;
  /** The socket has had its `hello`. */
  #isGreeted = false;
  readonly #pauses = new Set<symbol>();
  /** Events were paused, and no image has made up for them yet. */
  #needsImage = false;
  readonly #traffic = new TrafficWatches((message) => {
    if (this.#isGreeted) this.send(message);
  });

  constructor(options: LiveStreamOptions) {
    this.#options = options;
  }

  readonly connection: ConnectionStore = {
    getState: () => this.#connection,
    getInitialState: () => INITIAL_CONNECTION,
    subscribe: (listener) => {
      this.#connectionListeners.add(listener);
      return () => this.#connectionListeners.delete(listener);
    },
  };

  /** Listens to validated messages. Returns a function that unsubscribes. */
  readonly subscribe = (listener: (message: Down) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /**
   * Drops the message while disconnected, so repeat a `watch` after each `hello`. The stream sends its
   * own `subscribe`; a filtered one would look like lost events.
   */
  readonly send = (message: Up): void => {
    if (this.#socket?.readyState === SOCKET_OPEN) this.#socket.send(JSON.stringify(message));
  };

  /** Calls the listener with a DAG's or function's traffic each second, until the returned function is called. */
  readonly watchTraffic = this.#traffic.add;

  /**
   * Stops the events until the returned function is called, and those of all other pauses. The stream stays
   * `live`. A `gap` and an `image` then stand for the events that it has missed.
   */
  readonly pauseEvents = (): (() => void) => {
    const pause = Symbol('pause');
    this.#pauses.add(pause);
    if (this.#pauses.size === 1 && this.#isGreeted) this.#unsubscribe();
    return () => {
      if (this.#pauses.delete(pause) && this.#pauses.size === 0 && this.#isGreeted)
        this.#subscribe();
    };
  };

  /** Connects, and reconnects until {@link close}. Does nothing if the stream is open. */
  readonly open = (): void => {
    if (this.#timer === undefined) this.#connect();
  };

  readonly close = (): void => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const socket = this.#socket;
    this.#socket = undefined;
    this.#isGreeted = false;
    socket?.close();
  };

  /** Skips the back-off before the next attempt, for example when the network is back. */
  readonly retryNow = (): void => {
    if (this.#socket === undefined && this.#timer !== undefined) this.#connect();
  };

  /** Gives up the current socket, if any, and reconnects after the back-off. */
  readonly abandon = (reason: string): void => {
    if (this.#socket === undefined) return;
    this.close();
    const delayMs = retryDelayMs(this.#connection.failures + 1, Math.random());
    const atMs = this.#options.nowMs?.() ?? Date.now();
    this.#setTimer(delayMs, this.retryNow);
    this.#transition({ type: 'lost', atMs, retryAtMs: atMs + delayMs, reason });
  };

  #setTimer(delayMs: number, wake: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(wake, delayMs);
  }

  #transition(input: ConnectionInput): void {
    const previous = this.#connection;
    this.#connection = nextConnection(previous, input);
    if (this.#connection === previous) return;
    for (const listener of this.#connectionListeners) listener(this.#connection, previous);
  }

  #connect(): void {
    const { url, token, space } = this.#options;
    const query = queryText({ space, images: 'true' });
    const address = urlOf(url, `/api/v1/events${query}`).replace(/^http/u, 'ws');
    const socket = openSocket(this.#options.WebSocket ?? WebSocket, address, token);
    const onLost = () => {
      if (this.#socket === socket) this.abandon('The connection to the server was lost.');
    };
    socket.addEventListener('message', ({ data }) => {
      if (this.#socket === socket) this.#receive(data);
    });
    socket.addEventListener('close', onLost);
    socket.addEventListener('error', onLost);
    this.#socket = socket;
    this.#setTimer(HELLO_TIMEOUT_MS, () => this.abandon('The server did not answer.'));
    this.#transition({ type: 'attempt' });
  }

  #receive(text: unknown): void {
    const frame = typeof text === 'string' && parseJsonOrText(text);
    this.#silentBeats = 0;
    if (isFrameOfLaterVersion(frame)) return;
    const message = frameSchema.safeParse(frame).data;
    if (message === undefined) {
      this.abandon(
        'The server sent a message that this client does not know. Reload the page or update the client.',
      );
      return;
    }
    switch (message.type) {
      case 'hello':
        this.#onHello(message);
        break;
      case 'events':
        this.#onEvents(message, rawEventsOf(frame));
        break;
      case 'image':
        if (this.#needsImage && message.seq > this.#seq)
          this.#emit({ type: 'gap', from: this.#seq + 1, to: message.seq });
        this.#needsImage = this.#pauses.size > 0;
        this.#seq = Math.max(this.#seq, message.seq);
        this.#emit(message);
        break;
      case 'gap':
        this.#seq = Math.max(this.#seq, message.to);
        this.#emit(message);
        // The stream has not caught up until the image that follows a gap has arrived.
        return;
      case 'pong':
        this.#onPong(message);
        return;
      case 'traffic':
        this.#traffic.receive(message);
        return;
      case 'problem':
      case 'ended':
      case 'lead':
      case 'question':
      case 'people':
      case 'rounds':
      case 'me':
        this.#emit(message);
        return;
    }
    if (this.#seq >= this.#helloSeq) this.#transition({ type: 'caught-up' });
  }

  #emit(message: Down): void {
    for (const listener of this.#listeners) listener(message);
  }

  #onHello(hello: Extract<Down, { type: 'hello' }>): void {
    if (hello.protocol !== CONTRACT_VERSION) {
      this.abandon(
        `The server speaks protocol ${hello.protocol}, this client ${CONTRACT_VERSION}. ` +
          'Reload the page or update the client.',
      );
      return;
    }
    // Sequence numbers start over when the server restarts.
    if (this.#cluster !== hello.cluster || hello.seq < this.#seq) this.#seq = 0;
    this.#cluster = hello.cluster;
    const { kinds } = this.#options;
    // A filtered stream cannot tell when its replay is over.
    this.#helloSeq = kinds === undefined ? hello.seq : 0;
    this.#setTimer(HEARTBEAT_INTERVAL_MS, this.#beat);
    this.#transition({ type: 'greeted' });
    this.#emit(hello);
    this.#ping();
    this.#isGreeted = this.#socket !== undefined;
    this.#traffic.renew();
    if (kinds !== undefined && hello.oldest > 1) {
      // A full log keeps dropping its oldest events, and a replay that begins among those is skipped.
      const margin = Math.floor((hello.seq - hello.oldest) * REPLAY_MARGIN);
      this.#seq = Math.max(this.#seq, hello.oldest - 1 + Math.max(0, margin));
    }
    if (this.#pauses.size === 0) this.#subscribe();
    else this.#unsubscribe();
  }

  #unsubscribe(): void {
    this.#needsImage = true;
    this.#helloSeq = 0;
    this.send({ type: 'unsubscribe' });
    this.#transition({ type: 'caught-up' });
  }

  #subscribe(): void {
    const { kinds } = this.#options;
    const wantsImage =
      this.#needsImage || (this.#seq === 0 && this.#helloSeq > FIRST_REPLAY_EVENTS_MAX);
    this.send({
      type: 'subscribe',
      since: this.#seq,
      ...(kinds !== undefined && { kinds: [...kinds] }),
      ...(wantsImage && { image: true }),
    });
  }

  /** @param sent all events of the frame: those that were skipped still count in the sequence */
  #onEvents(message: Extract<Down, { type: 'events' }>, sent: readonly unknown[]): void {
    const seqs = sent
      .map((event) => Number(fieldOf(event, 'seq')))
      .filter((seq) => seq > this.#seq);
    const [first] = seqs;
    if (first === undefined) return;
    if (first !== this.#seq + 1 && this.#options.kinds === undefined) {
      this.abandon(`Events ${this.#seq + 1} to ${first - 1} are missing.`);
      return;
    }
    const events = message.events.filter(({ seq }) => seq > this.#seq);
    this.#seq = seqs.at(-1) ?? first;
    if (events.length > 0) this.#emit({ type: 'events', events });
  }

  /**
   * Detects a dead socket, which can look open for minutes. Pings go over the stream because an HTTP
   * request may queue for one of the six connections that all tabs share. Hidden pages skip their beats.
   */
  readonly #beat = (): void => {
    this.#setTimer(HEARTBEAT_INTERVAL_MS, this.#beat);
    if (!isCurrent(this.#connection) || globalThis.document?.visibilityState === 'hidden') return;
    this.#silentBeats += 1;
    if (this.#silentBeats >= SILENT_BEATS_MAX) this.abandon('The server no longer answers.');
    else if (this.#pingSentAtMs === undefined) this.#ping();
  };

  #ping(): void {
    this.#pingSentAtMs = performance.now();
    this.send({ type: 'ping' });
  }

  #onPong(pong: Extract<Down, { type: 'pong' }>): void {
    const sentAtMs = this.#pingSentAtMs;
    this.#pingSentAtMs = undefined;
    this.#emit(pong);
    if (sentAtMs === undefined) return;
    this.#options.onPong?.(pong, sentAtMs);
    this.#transition({ type: 'measured', latencyMs: performance.now() - sentAtMs });
  }
}
