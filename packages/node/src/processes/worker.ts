/**
 * The inside of a worker process: connects to the server, gives the roles their ports, and delivers
 * their messages. The process exits when its link to the server closes.
 */
import { createConnection, type Server, type Socket } from 'node:net';
import { type MachineId, machineOfWorker, type WorkerId } from '@stormglass/core';
import {
  CausalKnowledge,
  type FunctionHost,
  type LinkFrame,
  type LinkFrameOf,
  LinkTransport,
  PROTOCOL_VERSION,
  type Role,
  type RoleMessage,
  SCHEDULER,
  Timekeeper,
  workerOfAddress,
  type WorkerSetup,
  workerSource,
  type WorkerStats,
} from '@stormglass/runtime';
import { EventOutbox } from '../links/event-outbox.ts';
import { PeerLinks } from '../links/peer-links.ts';
import { failureOfRefused } from '../links/refused-message.ts';
import { listenAt } from '../links/socket-directory.ts';
import { type LinkListener, Link } from '../links/link.ts';
import type { Log } from '../log.ts';
import { machineMonotonicMs, nodeTimers, systemClock, systemRandom } from '../system-ports.ts';
import { CallGuard } from './call-guard.ts';
import { UNAWAITED } from './heartbeat.ts';
import type { WorkerStart } from './worker-start.ts';

export interface HostedRoles {
  readonly all: readonly Role[];
  readonly stats: () => Pick<WorkerStats, 'executors' | 'cache' | 'coldStarts' | 'used'>;
}

export interface WorkerOptions {
  readonly start: WorkerStart;
  /** Every function host that runs user code on this thread must be wrapped with `guard`. */
  readonly createRoles: (
    setup: WorkerSetup & { readonly placeholderKey: string | undefined },
    guard: (host: FunctionHost) => FunctionHost,
  ) => HostedRoles;
  readonly log: Log;
  /** Ends the process. The code is 0 if the server requested the stop. */
  readonly exit: (code: number) => void;
}

/**
 * Roughly the time until a sequential client's next invocation arrives. `afterSendMs` must stay 0: writes
 * would otherwise wait beyond the next read, and two batches of events could wait for each other.
 */
const SPIN_TIMES = { afterSendMs: 0, afterReceiveMs: 1 };

/** Time for the server to react to the outcome of a long call before the next call begins. */
const ANSWER_MS = 1;
const afterNextRead = (callback: () => void): void => {
  setTimeout(() => setImmediate(callback), ANSWER_MS);
};

const EXIT_CODES = { stopped: 0, linkLost: 1 } as const;

/** A delivery that takes longer than this has blocked the thread. */
const BLOCKED_MS = 25;
/** Limit on the reads after such a delivery, because under load there is always more to read. */
const READS_MAX = 10;

export interface InboxOptions {
  readonly nowMs: () => number;
  /** Calls back when the sockets have been read once more. */
  readonly afterReading: (callback: () => void) => void;
  /** Whether a read has left frames for a later turn. */
  readonly hasUnread: () => boolean;
  readonly deliver: (frame: LinkFrameOf<'message'>) => void;
}

/** Lower ranks are delivered first. */
const rankOf = ({ message }: LinkFrameOf<'message'>): number =>
  message.type === 'executor.cancel' ? 0 : 1;

/**
 * Delivers a worker's messages in order, except after a delivery that blocked the thread. The queued
 * messages may be stale by then, so the inbox first reads the sockets again, then delivers
 * cancellations first.
 */
export class Inbox {
  readonly #options: InboxOptions;
  #queued: LinkFrameOf<'message'>[] = [];
  #isReading = false;

  constructor(options: InboxOptions) {
    this.#options = options;
  }

  receive(frame: LinkFrameOf<'message'>): void {
    if (this.#isReading) this.#queued.push(frame);
    else this.#deliver(frame);
  }

  #deliver(frame: LinkFrameOf<'message'>): void {
    const { nowMs, deliver } = this.#options;
    const beganMs = nowMs();
    deliver(frame);
    if (this.#isReading || nowMs() - beganMs <= BLOCKED_MS) return;
    this.#isReading = true;
    this.#read(READS_MAX);
  }

  #read(readsLeft: number): void {
    const { afterReading, hasUnread } = this.#options;
    afterReading(() => (readsLeft > 1 && hasUnread() ? this.#read(readsLeft - 1) : this.#resume()));
  }

  #resume(): void {
    this.#isReading = false;
    const frames = this.#queued.toSorted((a, b) => rankOf(a) - rankOf(b));
    this.#queued = [];
    while (frames.length > 0 && !this.#isReading) {
      const next = frames.shift();
      if (next !== undefined) this.#deliver(next);
    }
    // Messages that arrived during this loop go behind the remaining ones.
    this.#queued = [...frames, ...this.#queued];
  }
}

/** The state that exists once the server has sent `welcome`. */
class WelcomedWorker {
  readonly #server: Link;
  readonly #outbox: EventOutbox;
  readonly #transport: LinkTransport;
  readonly #peers: PeerLinks;
  readonly #guard: CallGuard;
  readonly #roles: HostedRoles;
  readonly #worker: WorkerId;
  readonly #machine: MachineId | undefined;
  readonly #knowledge: CausalKnowledge;
  readonly #log: Log;
  readonly #timekeeper = new Timekeeper(machineMonotonicMs(), Date.now());
  #clusterProtocol: number;
  readonly #inbox = new Inbox({
    nowMs: () => performance.now(),
    afterReading: afterNextRead,
    hasUnread: () => this.#server.hasUnread,
    deliver: (frame) => this.#onMessage(frame),
  });

  constructor(options: WorkerOptions, server: Link, welcome: LinkFrameOf<'welcome'>) {
    const { log, createRoles } = options;
    const { worker, incarnation } = welcome;
    const knowledge = new CausalKnowledge(workerSource(worker, incarnation));
    if (welcome.clockSetting !== undefined) this.#timekeeper.adopt(welcome.clockSetting);
    const system = systemClock(BigInt(welcome.startedAtNs));
    const { wallMs, jumpedAheadMs } = this.#timekeeper;
    const { nowUs } = welcome.machine === undefined ? system : this.#timekeeper;
    const clock = welcome.clockSetting === undefined ? system : { nowUs, wallMs, jumpedAheadMs };
    this.#worker = worker;
    this.#machine = welcome.machine;
    this.#clusterProtocol = welcome.clusterProtocol ?? PROTOCOL_VERSION;
    this.#knowledge = knowledge;
    this.#log = log;
    this.#server = server;
    server.carryCauses(knowledge);
    this.#outbox = new EventOutbox({
      knowledge,
      clock,
      omitsPreviews: welcome.omitsPreviews,
      send: (first, count, lines) => server.sendEvents(first, count, lines),
      atTurnEnd: (callback) => server.beforeFlush(callback),
    });
    this.#transport = new LinkTransport({
      sendOut: (to, message) => this.#sendOut(to, message),
      backlogBytes: (to) => this.#linkTo(to)?.backlogBytes ?? 0,
      isTransferring: () => this.#peers.isTransferring,
    });
    const { token } = welcome;
    const receive = (frame: LinkFrameOf<'message'>): void => this.#inbox.receive(frame);
    const refused = (frame: LinkFrame, cause: unknown): void => this.refused(frame, cause);
    const peers = { worker, incarnation, token, knowledge, log, receive, refused };
    this.#peers = new PeerLinks(peers);
    for (const peer of welcome.peers) this.#peers.join(peer);
    this.#guard = new CallGuard({
      nowMs: () => performance.now(),
      hasMessages: () => this.#peers.hasPending || this.#server.hasPending,
      flush: () => this.#flush(),
      gatherEvents: () => this.#outbox.gather(),
    });
    this.#roles = createRoles(
      {
        worker,
        incarnation,
        executors: welcome.executors,
        storages: welcome.storageNodes,
        family: welcome.family,
        era: welcome.era,
        placeholderKey: welcome.placeholderKey,
        machine: welcome.machine,
        ports: {
          clock,
          timers: nodeTimers,
          random: systemRandom(),
          transport: this.#transport,
          events: this.#outbox,
          clusterProtocol: () => this.#clusterProtocol,
        },
      },
      (host) => this.#guard.wrap(host),
    );
    for (const role of this.#roles.all) this.#transport.add(role);
  }

  accept(socket: Socket): void {
    this.#peers.accept(socket);
  }

  /** Returns false for a frame that the protocol does not allow at this point. */
  receive(frame: LinkFrame): boolean {
    switch (frame.type) {
      case 'message':
        this.#inbox.receive(frame);
        return true;
      case 'ping':
        if (frame.clockSetting !== undefined) this.#timekeeper.adopt(frame.clockSetting);
        this.#clusterProtocol = frame.clusterProtocol ?? this.#clusterProtocol;
        this.#server.send({ type: 'pong', number: frame.number, stats: this.#stats() });
        return true;
      case 'events-ack':
        this.#outbox.onAcknowledged(frame.length, frame.isLogBehind);
        return true;
      case 'peer-joined':
        this.#peers.join(frame.peer);
        return true;
      case 'peer-left':
        this.#peers.leave(frame.worker, frame.incarnation);
        this.#knowledge.forget(workerSource(frame.worker, frame.incarnation));
        return true;
      default:
        return false;
    }
  }

  /** Handles a frame that could not be encoded, on any link. */
  refused(frame: LinkFrame, cause: unknown): void {
    this.#log.error({ frame: frame.type, cause: String(cause) }, 'not sent');
    const failed = failureOfRefused(frame, cause);
    if (failed !== undefined) this.#server.sendMessage(SCHEDULER, failed);
  }

  /** Closes the roles and flushes their last statistics, messages and events. */
  close(): void {
    this.#server.send({ type: 'pong', number: UNAWAITED, stats: this.#stats() });
    for (const role of this.#roles.all) {
      this.#transport.remove(role.address);
      role.close();
    }
    this.#flush();
    this.#peers.close();
  }

  #onMessage({ to, message, causes }: LinkFrameOf<'message'>): void {
    if (causes !== undefined) this.#knowledge.learn(causes);
    this.#transport.receive(to, message);
  }

  #sendOut(to: string, message: RoleMessage): boolean {
    const link = this.#linkTo(to);
    this.#outbox.release();
    link?.sendMessage(to, message);
    return link !== undefined;
  }

  /** The link towards an address; `undefined` for one of this worker or of an unknown worker. */
  #linkTo(to: string): Link | undefined {
    const worker = workerOfAddress(to);
    if (worker === undefined) return this.#server;
    // A worker has no network, so the server relays to the workers of other machines.
    if (this.#machine !== undefined && machineOfWorker(worker) !== this.#machine)
      return this.#server;
    if (worker === this.#worker) return undefined;
    // A lent worker has no peers, and is nobody's peer.
    return this.#peers.linkTo(worker) ?? (this.#machine === undefined ? undefined : this.#server);
  }

  #flush(): void {
    this.#outbox.release();
    this.#outbox.flush();
    this.#server.flush();
    this.#peers.flush();
  }

  #stats(): WorkerStats {
    const { user, system } = process.cpuUsage();
    return {
      ...this.#roles.stats(),
      cpuUs: user + system,
      rssBytes: process.memoryUsage.rss(),
      dropped: this.#transport.dropped,
    };
  }
}

/** Resolves once the process listens for peers and has queued `ready`. The server drives the rest. */
export async function runWorker(options: WorkerOptions): Promise<void> {
  const { start, log, exit } = options;
  let welcomed: WelcomedWorker | undefined;
  /** Peers that connected before this process had read its `welcome`. */
  const early: Socket[] = [];
  const peerServer: Server = await listenAt(start.listenPath, (socket) => {
    if (welcomed === undefined) early.push(socket);
    else welcomed.accept(socket);
  });
  const stop = (): void => {
    welcomed?.close();
    peerServer.close();
    server.end('The server asked for it');
  };
  let code: number = EXIT_CODES.linkLost;
  const listener: LinkListener = {
    received: (frame) => {
      if (frame.type === 'stop') {
        code = EXIT_CODES.stopped;
        stop();
      } else if (frame.type === 'welcome' && welcomed === undefined) {
        welcomed = new WelcomedWorker(options, server, frame);
        for (const socket of early) welcomed.accept(socket);
      } else if (welcomed?.receive(frame) !== true) {
        server.close(`The server must not send ${frame.type} here`);
      }
    },
    closed: (reason) => {
      log.info({ reason }, 'the link to the server ended');
      exit(code);
    },
    refused: (frame, cause) => welcomed?.refused(frame, cause),
  };
  const connection = createConnection(start.serverPath);
  const server: Link = new Link(connection, listener, {
    side: 'worker',
    numbersValues: true,
    spin: SPIN_TIMES,
  });
  server.send({ type: 'ready', protocol: PROTOCOL_VERSION, token: start.token });
}
