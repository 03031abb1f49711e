/**
 * Receives every request of a machine in a cluster, and gives it to the machine's app, or through a tunnel
 * to the controller's.
 */
import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { must } from '@stormglass/core';
import { CONTROLLER, ENGINE_STORE_TIMEOUT_MS, type Holder } from '@stormglass/runtime';
import {
  CONTROLLER_CLOSING,
  hasSuccessor,
  machineOfInvocation,
  type Machines,
} from '@stormglass/control';
import type { Tunnels } from '@stormglass/node';
import { writeProblem } from '../../http/answer.ts';
import { runAwaitedBy } from '../../http/awaited-run.ts';
import { problemFor } from '../../http/problem-document.ts';
import { type Destination, type DestinationOf, ENDPOINT_HEADER, isRead } from './destination.ts';
import { Forwarder, MACHINE_HEADER } from './forwarder.ts';
import { StalledRequests } from './stalled-requests.ts';
import { LOOK_MS, Unanswered, until, whenPresentOver } from './unanswered.ts';

const CONTROLLER_WAIT_MS = 10_000;
/** The longest that a controller which stops has requests kept back, well within their wait for the next. */
const CLOSED_MS_MAX = 6_000;

const NO_LEASE =
  'This machine cannot reach the database. This request had no effect; try again in a moment.';
const NO_CONTROLLER =
  'The controller is moving to another machine. This request had no effect; try again in a moment.';
const CONTROLLER_GONE =
  'The controller became unavailable while it was handling this request, which may have ' +
  'taken effect. Try again in a moment.';

export interface RequestRouterOptions {
  readonly server: Server;
  readonly machines: Machines & { readonly peers: Tunnels };
  readonly onForwarded: () => void;
  /** A client has sent a request to this machine. */
  readonly onRequest?: RequestListener;
  /** Another machine has opened a tunnel for its clients' requests. */
  readonly onTunnel?: (tunnel: Duplex) => void;
}

interface App {
  readonly route: RequestListener;
  readonly destinationOf: DestinationOf;
}

/** The term of this machine's controller. */
export interface Term {
  /** The runs whose callers need this controller until they are answered. */
  readonly neededBy: () => readonly unknown[];
  /** Stops the controller's services. */
  readonly end: () => Promise<void>;
}

/** Whether the request waits for a synchronous call of `main`, which then needs no controller. */
const outlastsTerm = ({ req }: ServerResponse): boolean =>
  machineOfInvocation(runAwaitedBy(req) ?? '') !== undefined;

export class RequestRouter {
  /** The requests of clients, and those for the controller that this machine has from anywhere. */
  readonly ofClients = new Unanswered();
  readonly atController = new Unanswered();
  /** By the term of the controller that has them. */
  readonly #forwarded = new Map<number, Unanswered>();
  readonly #options: RequestRouterOptions;
  readonly #forwarder: Forwarder;
  readonly #stalled: StalledRequests;
  readonly #tunnels = new WeakSet<Duplex>();
  #app: App | undefined;
  /** The phase of this machine's term. While it is `closed`, the controller's requests wait here. */
  #phase: 'none' | 'open' | 'closed' | 'ended' = 'none';
  #ownTerm = 0;
  #closedTerm = 0;

  constructor(options: RequestRouterOptions) {
    const { server, machines } = options;
    this.#options = options;
    this.#forwarder = new Forwarder(machines.peers);
    const heldUpMs = (): number => {
      const { engineMs, storageMs } = machines.waits();
      return Math.max(engineMs, storageMs);
    };
    this.#stalled = new StalledRequests(heldUpMs, ENGINE_STORE_TIMEOUT_MS);
    machines.peers.onTunnel((tunnel) => {
      this.#tunnels.add(tunnel);
      options.onTunnel?.(tunnel);
      server.emit('connection', tunnel);
    });
    machines.calls.serve(CONTROLLER_CLOSING, async ({ term, waitMs, isCalledOff }) => {
      if (isCalledOff !== true) this.#closedTerm = Math.max(term, this.#closedTerm);
      else if (term === this.#closedTerm) this.#closedTerm -= 1;
      await this.#forwarded.get(term)?.whenOver(performance.now() + waitMs);
      return null;
    });
  }

  /** Call this before the first request is routed. */
  useApp(app: App): void {
    this.#app = app;
  }

  /** Call this when the controller's services have started on this machine. */
  beginTerm(): void {
    this.#phase = 'open';
    this.#ownTerm = this.#options.machines.view().holders.get(CONTROLLER)?.term ?? 0;
  }

  get isController(): boolean {
    return this.#phase === 'open';
  }

  /** For the API's port, where only another machine can say that a request is for an endpoint. */
  readonly route = (request: IncomingMessage, response: ServerResponse): void => {
    if (ENDPOINT_HEADER in request.headers && !this.#tunnels.has(request.socket))
      Reflect.deleteProperty(request.headers, ENDPOINT_HEADER);
    this.routeAsMarked(request, response);
  };

  readonly routeAsMarked = (request: IncomingMessage, response: ServerResponse): void => {
    const { machines } = this.#options;
    if (!this.#tunnels.has(request.socket)) {
      response.setHeader(MACHINE_HEADER, machines.self);
      // The client then connects again, and its load balancer picks another machine.
      if (machines.isStopping()) response.setHeader('connection', 'close');
      this.ofClients.add(request, response);
      this.#options.onRequest?.(request, response);
    }
    const destination = this.#ownApp.destinationOf(request);
    if (!destination.needsLease || machines.hasLease()) this.#pass(destination, request, response);
    else void this.#passWithLease(destination, request, response);
  };

  /** Where the controller runs, its live stream has a listener of its own. */
  readonly upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    if (this.#options.server.listenerCount('upgrade') > 1) return;
    // Without a listener, a client that gives up would end the process.
    socket.on('error', () => socket.destroy());
    void this.#passUpgrade(request, socket, head);
  };

  /**
   * Ends the term before the machine's own calls have ended, as soon as no request needs it. From then on,
   * every new request goes to the next controller. Resolves to false if that moment has not come in time, or
   * no machine could then begin a term.
   */
  async handOver(term: Term, deadlineMs: number, closedMsMax = CLOSED_MS_MAX): Promise<boolean> {
    const { changes, reads } = this.atController;
    const inProgress = () => [
      ...changes.keys().filter((key) => !outlastsTerm(key)),
      ...term.neededBy(),
    ];
    const close = async (untilMs: number): Promise<boolean> => {
      this.#phase = 'closed';
      // Not awaited: a request that is on its way here is forwarded to the next controller.
      void this.#tellClosing({ waitMs: 0 });
      await this.atController.whenReadsOver(untilMs);
      return until(() => inProgress().length === 0, untilMs);
    };
    if (!(await this.#whenClosed(inProgress, close, deadlineMs, closedMsMax))) return false;
    // Without any controller, the calls here would lose their records and handlers.
    if (!hasSuccessor(this.#options.machines)) {
      await this.#reopen();
      return false;
    }
    this.#phase = 'ended';
    await term.end();
    // Nothing would answer them any more. A machine that has passed one on asks the next controller.
    for (const response of reads.keys()) if (!response.writableEnded) response.destroy();
    return true;
  }

  /** Resolves when the requests that other machines have sent to this one's term are over. Call it last. */
  async closeController(deadlineMs: number, closedMsMax = CLOSED_MS_MAX): Promise<void> {
    const close = async (untilMs: number): Promise<boolean> => {
      await this.#tellClosing({ waitMs: Math.max(0, untilMs - performance.now()) });
      await this.atController.whenOver(untilMs);
      return this.atController.changes.size === 0;
    };
    if (this.#phase === 'ended') await close(deadlineMs);
    else if (this.#phase === 'open')
      await this.#whenClosed(
        () => this.atController.changes.keys(),
        close,
        deadlineMs,
        closedMsMax,
      );
  }

  /**
   * Makes the other machines keep their requests for the next controller, and finishes those in flight. While
   * a long one is in progress, the controller serves on: nobody else could meanwhile.
   */
  async #whenClosed(
    inProgress: () => Iterable<unknown>,
    close: (untilMs: number) => Promise<boolean>,
    deadlineMs: number,
    closedMsMax: number,
  ): Promise<boolean> {
    for (;;) {
      await whenPresentOver(inProgress, deadlineMs);
      const untilMs = Math.min(deadlineMs, performance.now() + closedMsMax);
      if (await close(untilMs)) return true;
      if (untilMs === deadlineMs) return false;
      await this.#reopen();
    }
  }

  async #reopen(): Promise<void> {
    this.#phase = 'open';
    await this.#tellClosing({ waitMs: 0, isCalledOff: true });
    // The requests that have waited get their turn, before the next try takes stock.
    await delay(2 * LOOK_MS);
  }

  async #tellClosing(how: { readonly waitMs: number; readonly isCalledOff?: true }): Promise<void> {
    const { machines } = this.#options;
    const { machines: members } = machines.view();
    const body = { term: this.#ownTerm, ...how };
    const others = members.filter(({ id, state }) => id !== machines.self && state !== 'joining');
    await Promise.all(others.map(({ id }) => machines.calls.call(id, CONTROLLER_CLOSING, body)));
  }

  close(): void {
    this.#forwarder.close();
    this.#stalled.close();
  }

  get #ownApp(): App {
    return must(this.#app, 'requests wait until the app is ready');
  }

  #pass({ by, needsLease }: Destination, request: IncomingMessage, response: ServerResponse): void {
    // A machine that has handed over still has that controller's view of names and runs.
    const isForwarded =
      by === 'controller' ? !this.isController : needsLease && this.#phase === 'ended';
    if (needsLease) this.#stalled.watch(response, () => this.#waitsElsewhere(request, isForwarded));
    if (isForwarded) {
      void this.#passToController(request, response);
      return;
    }
    if (by === 'controller') this.atController.add(request, response);
    this.#ownApp.route(request, response);
  }

  /**
   * A run has its timeout, and the controller watches the requests that it has. Without a lease no run is
   * answered, and nobody replaces a controller that hangs.
   */
  #waitsElsewhere(request: IncomingMessage, isForwarded: boolean): boolean {
    const { machines } = this.#options;
    const run = runAwaitedBy(request);
    return machines.hasLease() && (isForwarded || (run !== undefined && machines.isRunning(run)));
  }

  async #passWithLease(
    destination: Destination,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const isLeased = await until(
      this.#options.machines.hasLease,
      performance.now() + ENGINE_STORE_TIMEOUT_MS,
    );
    if (response.closed) return;
    if (isLeased) this.#pass(destination, request, response);
    else writeProblem(response, problemFor('unavailable', NO_LEASE));
  }

  /**
   * The other machine that takes requests for the controller. What came through a tunnel goes further only
   * to a later term, and so never in a circle.
   */
  #controllerFor({ socket }: IncomingMessage): Holder | undefined {
    const { machines } = this.#options;
    const holder = machines.view().holders.get(CONTROLLER);
    if (holder === undefined || holder.term <= this.#closedTerm) return undefined;
    const mayContinue = this.#phase === 'ended' || !this.#tunnels.has(socket);
    return holder.machine !== machines.self && mayContinue ? holder : undefined;
  }

  async #passToController(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const deadlineMs = performance.now() + CONTROLLER_WAIT_MS;
    while (!response.closed) {
      if (this.isController) {
        this.#pass({ by: 'controller', needsLease: true }, request, response);
        return;
      }
      const to = this.#controllerFor(request);
      const outcome = to === undefined ? 'not-sent' : await this.#forward(to, request, response);
      if (outcome === 'over') return;
      const isInDoubt = outcome === 'unanswered' && !isRead(request);
      if (isInDoubt || performance.now() >= deadlineMs) {
        const detail = isInDoubt ? CONTROLLER_GONE : NO_CONTROLLER;
        writeProblem(response, problemFor('unavailable', detail));
        return;
      }
      await delay(LOOK_MS);
    }
  }

  async #forward({ machine, term }: Holder, request: IncomingMessage, response: ServerResponse) {
    const forwarded = this.#forwarded.get(term) ?? new Unanswered();
    this.#forwarded.set(term, forwarded);
    const uncount = forwarded.add(request, response);
    const outcome = await this.#forwarder.forward(machine, request, response);
    if (outcome === 'over') this.#options.onForwarded();
    else uncount();
    return outcome;
  }

  async #passUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const deadlineMs = performance.now() + CONTROLLER_WAIT_MS;
    while (!socket.destroyed && performance.now() < deadlineMs) {
      if (this.#options.server.listenerCount('upgrade') > 1) {
        this.#options.server.emit('upgrade', request, socket, head);
        return;
      }
      const to = this.#controllerFor(request)?.machine;
      if (to !== undefined && (await this.#forwarder.forwardUpgrade(to, request, socket, head)))
        return;
      await delay(LOOK_MS);
    }
    socket.destroy();
  }
}
