/**
 * Streams the event log to viewers. A connection holds only a cursor into the log and sends as much as its
 * socket takes, so a slow viewer builds up no queue.
 */
import {
  type Down,
  type PersonDetail,
  type Problem,
  CONTRACT_VERSION,
  up,
  type Up,
} from '@stormglass/contract';
import { type EventLog, maskLinks } from '@stormglass/control';
import { type InvocationId, maskSealed } from '@stormglass/core';
import type { TrafficFeed } from '@stormglass/history';
import { turns } from '@stormglass/node';
import { Lane } from '@stormglass/runtime';
import type { WebSocket } from 'ws';
import type { ClassConnection, ClassStream } from '../../class/classroom/class-stream.ts';
import type { ImageSource } from '../../adapters/cluster/cluster-image.ts';
import { problemFor, schemaProblem } from '../../http/problem-document.ts';
import { checkTokenRole } from '../../access/role-needed.ts';
import { Subscription } from './subscription.ts';
import { TrafficWatches } from './traffic-watches.ts';

/** Sending events pauses while the socket has buffered this many bytes. */
const BUFFERED_BYTES_MAX = 1024 * 1024;
const UNREAD_BYTES_MAX = 16 * BUFFERED_BYTES_MAX;
/** Frames sent in one turn, so that one viewer catching up does not hold up the others. */
const FRAMES_IN_TURN_MAX = 4;

const FRAME_INTERVAL_MS = 16;
const POLICY_VIOLATION = 1008;
const SERVICE_RESTART = 1012;

/** All viewers that are behind share one job, so that a large class does not crowd out other work. */
const catchingUp = new Lane(turns);

const isImageFrame = (text: string): boolean => text.startsWith('{"type":"image"');

type State =
  | { readonly status: 'greeted' }
  | {
      readonly status: 'streaming';
      readonly subscription: Subscription;
      readonly source: LiveSource;
    }
  | { readonly status: 'closed' };

/** The events of one space. */
interface LiveSource {
  readonly space: string;
  readonly log: EventLog;
  readonly images: ImageSource;
  /** Changes with every start of the cluster, and differs between spaces. */
  readonly cluster: string;
  /** `undefined` for an invocation that does not run. */
  readonly whenSettled: (invocation: InvocationId) => Promise<unknown> | undefined;
  readonly trafficFeed: Pick<TrafficFeed, 'watch'>;
}

export interface LiveDependencies {
  /** The space that the socket's address names. */
  readonly space?: string | undefined;
  /** Without a name, the caller's own space. */
  readonly sourceFor: (
    caller: PersonDetail,
    space: string | undefined,
  ) => LiveSource | { readonly problem: Problem };
  readonly classStream: ClassStream;
  readonly readClock: () => Omit<Extract<Down, { type: 'pong' }>, 'type'>;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

class LiveConnection {
  readonly #deps: LiveDependencies;
  readonly #socket: WebSocket;
  readonly #onBug: (error: unknown) => void;
  #state: State = { status: 'greeted' };
  readonly #watched = new Set<InvocationId>();
  /** A viewer that is behind skips seconds: the next frame replaces this one anyway. */
  readonly #traffic = new TrafficWatches((frame) => {
    if (this.#socket.bufferedAmount < 2 * BUFFERED_BYTES_MAX)
      this.#guarded(() => this.#send(frame));
  });
  /** The space of the watched traffic. */
  #trafficSource: LiveSource | undefined;
  #isTurnPlanned = false;
  #caller: PersonDetail;
  /** Absent until the viewer sends a frame of the class. */
  #class: ClassConnection | undefined;

  constructor(
    deps: LiveDependencies,
    socket: WebSocket,
    caller: PersonDetail,
    onBug: (error: unknown) => void,
  ) {
    this.#caller = caller;
    this.#onBug = onBug;
    this.#deps = deps;
    this.#socket = socket;
    const source = this.#admitTo(undefined);
    if (source === undefined) {
      this.close();
      socket.close(POLICY_VIOLATION, 'The space cannot be read.');
      return;
    }
    const { log, cluster } = source;
    const hello = { type: 'hello', seq: log.newest, oldest: log.oldest };
    this.#send(
      JSON.stringify({
        ...hello,
        protocol: CONTRACT_VERSION,
        cluster,
      }),
    );
  }

  /** Handles a frame from the viewer. An invalid frame is refused and leaves the subscription unchanged. */
  readonly receive = (text: string): void => {
    this.#guarded(() => {
      this.#receive(text);
    });
  };

  /** Sends pending events until the socket's buffer is full. */
  readonly pump = (): void => {
    this.#guarded(this.#pump);
  };

  readonly close = (): void => {
    this.#state = { status: 'closed' };
    this.#traffic.clear();
    this.#class?.close();
    this.#class = undefined;
  };

  /** The log that the viewer has subscribed to. */
  get streamedLog(): EventLog | undefined {
    return this.#state.status === 'streaming' ? this.#state.source.log : undefined;
  }

  /** Takes over a change of the viewer's rights, and ends a subscription that is no longer allowed. */
  setCaller(caller: PersonDetail): void {
    this.#class?.setCaller(caller);
    this.#caller = caller;
    if (this.#state.status === 'streaming' && !this.#mayContinue(this.#state.source))
      this.#state = { status: 'greeted' };
    if (this.#trafficSource === undefined || this.#mayContinue(this.#trafficSource)) return;
    this.#trafficSource = undefined;
    this.#traffic.clear();
  }

  #mayContinue({ space, log }: LiveSource): boolean {
    const source = this.#admitTo(space);
    if (source?.log === log) return true;
    // A new space has taken the name, so the viewer needs a new `hello`.
    if (source !== undefined) this.#socket.close(SERVICE_RESTART, 'The space was emptied.');
    return false;
  }

  /** The space of the subscription, or else that of the address. */
  #currentSource(): LiveSource | undefined {
    return this.#state.status === 'streaming' ? this.#state.source : this.#admitTo(undefined);
  }

  /** Sends the refusal if the viewer may not read the space. */
  #admitTo(space: string | undefined): LiveSource | undefined {
    const source = this.#deps.sourceFor(this.#caller, space ?? this.#deps.space);
    if ('log' in source) return source;
    this.#refuse(source.problem);
    return undefined;
  }

  /** An error in `step` closes only this connection. */
  #guarded(step: () => void): void {
    try {
      step();
    } catch (error) {
      this.close();
      this.#onBug(error);
      this.#socket.terminate();
    }
  }

  #receive(text: string): void {
    if (this.#state.status === 'closed') return;
    const json = parse(text);
    if (json === undefined) {
      this.#refuse(
        problemFor(
          'malformed-json',
          'A frame must be one JSON object, such as {"type":"subscribe"}.',
        ),
      );
      return;
    }
    const message = up.safeParse(json);
    if (!message.success) {
      this.#refuse(schemaProblem(message.error, json, 'frame'));
      return;
    }
    this.#accept(message.data);
  }

  #accept(message: Up): void {
    const { readClock } = this.#deps;
    switch (message.type) {
      case 'subscribe': {
        const source = this.#admitTo(message.space);
        if (source === undefined) break;
        const subscription = new Subscription(source.log, source.images, message, this.pump);
        this.#state = { status: 'streaming', subscription, source };
        this.#pump();
        break;
      }
      case 'unsubscribe':
        this.#state = { status: 'greeted' };
        break;
      case 'watch-traffic': {
        const source = this.#currentSource();
        if (source === undefined) break;
        this.#trafficSource = message.dags.length === 0 ? undefined : source;
        this.#traffic.replace(source.trafficFeed, message);
        break;
      }
      case 'follow':
      case 'lead':
      case 'here': {
        const refusal = checkTokenRole(this.#caller, 'owner', 'Taking part in the class');
        if (refusal !== undefined) {
          this.#refuse(refusal);
          break;
        }
        this.#class ??= this.#deps.classStream.connect(this.#socket, this.#caller);
        const problem = this.#class.receive(message);
        if (problem !== undefined) this.#refuse(problem);
        break;
      }
      case 'ping':
        this.#answer({ type: 'pong', ...readClock() });
        break;
      case 'watch':
        void this.#watch(message.invocation);
        break;
    }
  }

  async #watch(invocation: InvocationId): Promise<void> {
    if (this.#watched.has(invocation)) return;
    const source = this.#currentSource();
    if (source === undefined) return;
    this.#watched.add(invocation);
    await source.whenSettled(invocation);
    this.#watched.delete(invocation);
    this.#guarded(() => this.#answer({ type: 'ended', invocation }));
  }

  /** Replies cannot wait in the log, so a viewer that keeps requesting without reading is disconnected. */
  #answer(message: Down): void {
    if (this.#state.status === 'closed') return;
    if (this.#socket.bufferedAmount < UNREAD_BYTES_MAX) {
      this.#send(JSON.stringify(message));
      return;
    }
    this.close();
    this.#socket.terminate();
  }

  readonly #pump = (): void => {
    if (this.#state.status !== 'streaming') return;
    const { subscription } = this.#state;
    for (let frames = 0; frames < FRAMES_IN_TURN_MAX; frames += 1) {
      if (this.#socket.bufferedAmount >= BUFFERED_BYTES_MAX) return;
      const frame = subscription.next();
      if (frame === undefined) return;
      this.#send(frame);
    }
    this.#planTurn();
  };

  #send(whole: string): void {
    const text = this.#caller.tokenRole === 'read' ? maskLinks(whole) : whole;
    // Only images are compressed: they are large and rare, while events would cost CPU for every viewer.
    this.#socket.send(maskSealed(text), { compress: isImageFrame(text) }, (error) => {
      // The frame has left the buffer, so there may be room for more.
      if ((error === undefined || error === null) && !this.#isTurnPlanned) this.pump();
    });
  }

  #planTurn(): void {
    if (this.#isTurnPlanned) return;
    this.#isTurnPlanned = true;
    catchingUp.add(() => {
      this.#isTurnPlanned = false;
      this.pump();
    });
  }

  #refuse(problem: Problem): void {
    this.#answer({ type: 'problem', problem });
  }
}

/**
 * All open connections. Events are batched per frame interval; the first after a pause goes out immediately.
 */
export class Viewers {
  readonly #connections = new Map<WebSocket, LiveConnection>();
  readonly #silent = new WeakSet<WebSocket>();
  readonly #identify = new WeakMap<WebSocket, () => PersonDetail | undefined>();
  readonly #onBug: (error: unknown) => void;
  #lastFlushMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(onBug: (error: unknown) => void) {
    this.#onBug = onBug;
  }

  readonly add = (
    socket: WebSocket,
    deps: LiveDependencies,
    identify: () => PersonDetail | undefined,
  ): void => {
    const caller = identify();
    if (caller === undefined) {
      socket.terminate();
      return;
    }
    this.#identify.set(socket, identify);
    const connection = new LiveConnection(deps, socket, caller, this.#onBug);
    this.#connections.set(socket, connection);
    socket.on('message', (data: Buffer, isBinary: boolean) => {
      // The timer that reports an expiry is late after a laptop has slept.
      if (socket.readyState === socket.OPEN && identify() === undefined) this.reviewAccess();
      connection.receive(isBinary ? '' : data.toString('utf8'));
    });
    // A frame that breaks the protocol: `ws` closes the socket after this.
    socket.on('error', () => undefined);
    socket.on('pong', () => {
      this.#silent.delete(socket);
    });
    socket.on('close', () => {
      connection.close();
      this.#connections.delete(socket);
    });
  };

  readonly onAppend = (): void => {
    if (this.#timer !== undefined || this.#connections.size === 0) return;
    const sinceFlushMs = performance.now() - this.#lastFlushMs;
    this.#timer = setTimeout(this.#flush, Math.max(0, FRAME_INTERVAL_MS - sinceFlushMs));
  };

  isStreaming(log: EventLog): boolean {
    return this.#connections.values().some(({ streamedLog }) => streamedLog === log);
  }

  /** A stream lasts no longer than the sign-in that opened it. */
  readonly reviewAccess = (): void => {
    for (const [socket, connection] of this.#connections) {
      const caller = this.#identify.get(socket)?.();
      if (caller !== undefined) {
        connection.setCaller(caller);
        continue;
      }
      connection.close();
      socket.close(POLICY_VIOLATION, 'Signed out.');
    }
  };

  readonly ping = (): void => {
    this.reviewAccess();
    for (const socket of this.#connections.keys()) {
      if (this.#silent.has(socket)) socket.terminate();
      else {
        this.#silent.add(socket);
        socket.ping();
      }
    }
  };

  readonly close = (): void => {
    clearTimeout(this.#timer);
    for (const socket of this.#connections.keys()) socket.terminate();
  };

  readonly #flush = (): void => {
    this.#timer = undefined;
    this.#lastFlushMs = performance.now();
    for (const connection of this.#connections.values()) connection.pump();
  };
}
