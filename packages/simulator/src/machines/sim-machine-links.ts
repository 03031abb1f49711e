/**
 * The MachineNetwork and Peers ports between simulated hosts. Two machines have a connection while each lists
 * the other. It delivers once and in order until it breaks, which each end notices after a delay.
 */
import { type MarkedLinks, type Peers, PeerUnreachable } from '@stormglass/control';
import { type FrameRoute, PeerCalls } from '@stormglass/control/peer-calls';
import { must } from '@stormglass/core';
import type {
  Address,
  MachineNetwork,
  MachineNetworkListener,
  MachinePeer,
  PeerFrame,
  Random,
  RoleMessage,
} from '@stormglass/runtime';
import type { Host } from '../schedule/machines-plan.ts';
import type { Tracer } from '../trace/trace-step.ts';
import { drawChance, drawInteger, type Range } from '../world/draws.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter } from '../world/fault-counter.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import type { MessageCodec, NetworkOptions } from '../world/sim-network.ts';

/** How long an end takes to notice that nothing arrives any more. */
const SILENCE_US: Range = { min: 0, max: 3_000_000 };
const REDIAL_US = 200_000;
const LINK_END: Address = 'link';

/** Each message has a mark of its own, once the joint log asks for marks. */
interface Marks {
  listener?: Parameters<MarkedLinks['carryMarks']>[0];
  next: number;
}

interface Endpoint {
  readonly host: Host;
  readonly lifetime: SimLifetime;
  readonly self: MachinePeer;
  readonly listener: MachineNetworkListener;
  readonly calls: PeerCalls;
  readonly marks: Marks;
  peers: readonly MachinePeer[];
  /** Machine id → this end of the connection, while this machine takes it for open. */
  readonly sockets: Map<string, Socket>;
}

/** One end of a connection. */
interface Socket extends FrameRoute {
  readonly own: Endpoint;
  readonly other: Endpoint;
  /** The parcels that the other end has sent, oldest first; `undefined` is the end of the stream. */
  readonly inbox: (Parcel | undefined)[];
  /** How many of them have come as far as this host. */
  arrived: number;
  arrivedUntilUs: number;
  /** Absent once the connection is broken. */
  remote: Socket | undefined;
}

type Parcel =
  | {
      readonly to: Address;
      readonly message: RoleMessage;
      readonly sentUs: number;
      readonly mark?: number;
    }
  | { readonly frame: PeerFrame };

export interface SimLinksPort extends MachineNetwork, Peers, Omit<MarkedLinks, 'self' | 'onLink'> {
  readonly isLinked: (machine: string) => boolean;
}

export interface SimMachineLinksOptions {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly network: NetworkOptions;
  readonly faults: FaultCounter;
  readonly codec: MessageCodec | undefined;
  readonly trace: Tracer | undefined;
  readonly onSent: ((message: RoleMessage) => void) | undefined;
  /** Sees each call, notice and answer that arrives. */
  readonly onFrame?: ((to: Host, frame: PeerFrame) => void) | undefined;
}

const isSame = (a: MachinePeer, b: MachinePeer): boolean =>
  a.id === b.id && a.incarnation === b.incarnation;

const lists = (a: Endpoint, b: Endpoint): boolean => a.peers.some((peer) => isSame(peer, b.self));

const pairOf = (a: Host, b: Host): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

export class SimMachineLinks {
  readonly #options: SimMachineLinksOptions;
  readonly #endpoints = new Map<Host, Endpoint>();
  /** The id of a partition → what it does, and to which pairs of hosts. */
  readonly #partitions = new Map<string, { manner: 'hold' | 'cut'; pairs: ReadonlySet<string> }>();
  #slowShare: number;
  #isDialPlanned = false;

  constructor(options: SimMachineLinksOptions) {
    this.#options = options;
    this.#slowShare = options.network.slowShare;
  }

  /** A handler that throws stops the run. */
  portOf(host: Host, lifetime: SimLifetime): SimLinksPort {
    const { queue } = this.#options;
    let endpoint: Endpoint | undefined;
    const calls = new PeerCalls((_from, reason) => {
      if (lifetime.isAlive) queue.throwSoon(new Error(reason));
    });
    const marks: Marks = { next: 1 };
    const linkListeners = new Set<MachineNetworkListener['onLink']>();
    const toSelf: FrameRoute = {
      send: (frame) => {
        const receive = (): void => calls.receive(frame, must(endpoint, 'open').self.id, toSelf);
        queue.after(0, () => lifetime.run(queue, receive));
      },
    };
    const routeTo = (machine: string): FrameRoute | undefined =>
      machine === endpoint?.self.id ? toSelf : endpoint?.sockets.get(machine);
    return {
      open: (self, _key, given) => {
        if (!lifetime.isAlive) return;
        const onLink: typeof given.onLink = (machine, isUp) => {
          for (const notify of [given.onLink, ...linkListeners]) notify(machine, isUp);
        };
        const listener = { ...given, onLink };
        endpoint = { host, lifetime, self, listener, calls, marks, peers: [], sockets: new Map() };
        this.#endpoints.set(host, endpoint);
      },
      call: (machine, topic, body) => {
        const route = routeTo(machine);
        if (route !== undefined) return calls.call(route, topic, body);
        return Promise.reject(new PeerUnreachable(`There is no link to ${machine}`));
      },
      notify: (machine, topic, body) => {
        const route = routeTo(machine);
        route?.send({ type: 'request', topic, body });
        return route !== undefined;
      },
      serve: (topic, handler) => calls.serve(topic, handler),
      onLink: (listener) => {
        linkListeners.add(listener);
        return () => void linkListeners.delete(listener);
      },
      isLinked: (machine) => routeTo(machine) !== undefined,
      setPeers: (peers) => {
        if (endpoint !== undefined) this.#setPeers(endpoint, peers);
      },
      send: (machine, to, message) => {
        const socket = endpoint?.sockets.get(machine);
        if (socket !== undefined && lifetime.isAlive) this.#send(socket, to, message);
        return socket !== undefined;
      },
      backlogBytes: () => 0,
      carryMarks: (listener) => void (marks.listener = listener),
      skipMarksTo: (mark) => void (marks.next = Math.max(marks.next, mark)),
    };
  }

  /** The host's machine has ended. After a silent end, what it has sent last never arrives. */
  close(host: Host, { isSilent }: { readonly isSilent: boolean }): void {
    const endpoint = this.#endpoints.get(host);
    this.#endpoints.delete(host);
    for (const socket of endpoint?.sockets.values() ?? []) {
      if (isSilent) this.#break(socket);
      else this.#hangUp(socket);
    }
  }

  partition(id: string, manner: 'hold' | 'cut', host: Host, peers: readonly Host[]): void {
    this.#partitions.set(id, { manner, pairs: new Set(peers.map((peer) => pairOf(host, peer))) });
    for (const socket of this.#sockets()) if (this.#has('cut', socket)) this.#break(socket);
  }

  heal(id: string): void {
    this.#partitions.delete(id);
    for (const socket of this.#sockets()) this.#receive(socket);
  }

  /** The state of the link from one host's machine to the other's. */
  stateOf(from: Host, to: Host): 'open' | 'stalled' | 'closed' {
    const sockets = this.#endpoints.get(from)?.sockets.values();
    const socket = sockets?.find(({ other, remote }) => other.host === to && remote !== undefined);
    if (socket === undefined) return 'closed';
    return this.#has('hold', socket) ? 'stalled' : 'open';
  }

  /** No message is slow any more. */
  calm(): void {
    this.#slowShare = 0;
  }

  #sockets(): readonly Socket[] {
    return [...this.#endpoints.values()].flatMap(({ sockets }) => [...sockets.values()]);
  }

  #has(manner: 'hold' | 'cut', { own, other }: Pick<Socket, 'own' | 'other'>): boolean {
    if (this.#partitions.size === 0) return false;
    const pair = pairOf(own.host, other.host);
    return this.#partitions
      .values()
      .some((partition) => partition.manner === manner && partition.pairs.has(pair));
  }

  #setPeers(endpoint: Endpoint, peers: readonly MachinePeer[]): void {
    endpoint.peers = peers;
    for (const [machine, socket] of endpoint.sockets) {
      if (lists(endpoint, socket.other)) continue;
      endpoint.sockets.delete(machine);
      endpoint.calls.onBroken(socket, `${machine} is not a member any more`);
      this.#hangUp(socket);
    }
    this.#options.queue.after(this.#delayUs(), () => this.#dialAll());
  }

  /** Continues for as long as a live machine lacks a link to another. */
  #dialAll(): void {
    let isMissing = false;
    for (const own of this.#endpoints.values()) {
      for (const peer of own.peers) {
        const other = this.#endpoints.get(peer.address);
        if (other === undefined || other === own || !isSame(peer, other.self)) continue;
        if (!own.sockets.has(peer.id) && !this.#dial(own, other)) isMissing = true;
      }
    }
    if (isMissing) this.#dialLater();
  }

  #dialLater(): void {
    if (this.#isDialPlanned) return;
    this.#isDialPlanned = true;
    this.#options.queue.after(REDIAL_US, () => {
      this.#isDialPlanned = false;
      this.#dialAll();
    });
  }

  #dial(own: Endpoint, other: Endpoint): boolean {
    const isRunning = ({ lifetime }: Endpoint): boolean =>
      lifetime.isRunningAt(this.#options.queue.nowUs);
    if (!isRunning(own) || !isRunning(other)) return false;
    if (this.#has('cut', { own, other }) || this.#has('hold', { own, other })) return false;
    if (!lists(other, own)) {
      other.listener.onUnknownPeer();
      return false;
    }
    // A new connection tells the other end that its old one is broken.
    const stale = other.sockets.get(own.self.id);
    if (stale !== undefined) this.#drop(stale);
    const [here, there] = [this.#socketOf(own, other), this.#socketOf(other, own)];
    here.remote = there;
    there.remote = here;
    own.sockets.set(other.self.id, here);
    other.sockets.set(own.self.id, there);
    for (const [sender, recipient] of [
      [own, other],
      [other, own],
    ] as const) {
      const passage = { from: LINK_END, to: LINK_END, message: NOTHING };
      this.#options.codec?.disconnect({ ...passage, sender: sender.lifetime, recipient });
    }
    own.listener.onLink(other.self.id, true);
    if (isOpen(there)) other.listener.onLink(own.self.id, true);
    return true;
  }

  #socketOf(own: Endpoint, other: Endpoint): Socket {
    const send = (frame: PeerFrame): void => {
      if (socket.remote !== undefined && own.lifetime.isAlive)
        this.#transmit(socket.remote, { frame });
    };
    const empty = { inbox: [], arrived: 0, arrivedUntilUs: 0, remote: undefined };
    const socket: Socket = { own, other, send, ...empty };
    return socket;
  }

  #send({ own, other, remote }: Socket, to: Address, sent: RoleMessage): void {
    const { queue, codec, faults, onSent } = this.#options;
    if (remote === undefined) {
      faults.count('lost message');
      return;
    }
    onSent?.(sent);
    const passage = { from: LINK_END, to: LINK_END, sender: own.lifetime, recipient: other };
    const message = codec?.carry({ ...passage, message: sent }) ?? sent;
    const { listener, next: mark } = own.marks;
    own.marks.next += 1;
    listener?.onSent(mark);
    this.#transmit(remote, { to, message, sentUs: queue.nowUs, ...(listener && { mark }) });
  }

  #transmit(socket: Socket, parcel: Parcel | undefined): void {
    const { queue, random, network, faults } = this.#options;
    const isSlow = drawChance(random, this.#slowShare / 4);
    if (isSlow) faults.count('slow message');
    const delayUs = this.#delayUs() + (isSlow ? drawInteger(random, network.slowUs) : 0);
    socket.arrivedUntilUs = Math.max(socket.arrivedUntilUs, queue.nowUs + delayUs);
    socket.inbox.push(parcel);
    queue.at(socket.arrivedUntilUs, () => {
      socket.arrived += 1;
      this.#receive(socket);
    });
  }

  /** Delivers one message a turn, so that promises settle in between. */
  #receive(socket: Socket): void {
    const { queue, trace } = this.#options;
    const { own, other, inbox } = socket;
    own.lifetime.run(queue, () => {
      if (socket.arrived === 0 || inbox.length === 0) return;
      if (!isOpen(socket) || this.#has('hold', socket)) return;
      socket.arrived -= 1;
      const parcel = inbox.shift();
      if (socket.arrived > 0) queue.after(0, () => this.#receive(socket));
      if (parcel === undefined) {
        this.#drop(socket);
        return;
      }
      if ('frame' in parcel) {
        this.#options.onFrame?.(own.host, parcel.frame);
        own.calls.receive(parcel.frame, other.self.id, socket);
        return;
      }
      const route = { from: other.self.id, fromMachine: other.host, toMachine: own.host };
      trace?.({ kind: 'message', atUs: queue.nowUs, outcome: 'arrived', ...route, ...parcel });
      if (parcel.mark !== undefined) own.marks.listener?.onReceived(other.self, parcel.mark);
      own.listener.onMessage(other.self.id, parcel.to, parcel.message);
    });
  }

  /** The other end gets what was sent, and then the end of the stream. */
  #hangUp(socket: Socket): void {
    const { remote } = socket;
    socket.remote = undefined;
    if (remote === undefined) return;
    remote.remote = undefined;
    this.#transmit(remote, undefined);
  }

  /** Parcels in flight in either direction are lost. */
  #break(socket: Socket): void {
    const { queue, random, faults } = this.#options;
    const { remote } = socket;
    if (remote === undefined) return;
    for (const end of [socket, remote]) {
      end.remote = undefined;
      faults.count('lost message', end.inbox.splice(0).length);
      const noticeUs = drawChance(random, 0.5) ? this.#delayUs() : drawInteger(random, SILENCE_US);
      queue.after(noticeUs, () => end.own.lifetime.run(queue, () => this.#drop(end)));
    }
  }

  #drop(socket: Socket): void {
    const { own, other } = socket;
    if (!isOpen(socket)) return;
    own.sockets.delete(other.self.id);
    own.calls.onBroken(socket, `The link to ${other.self.id} broke`);
    own.listener.onLink(other.self.id, false);
    this.#dialLater();
  }

  #delayUs(): number {
    return drawInteger(this.#options.random, this.#options.network.delayUs);
  }
}

const NOTHING: RoleMessage = { type: 'storage.forget', cache: '' };

const isOpen = (socket: Socket): boolean => socket.own.sockets.get(socket.other.self.id) === socket;
