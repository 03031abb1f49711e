/**
 * One machine's links to all other members. Of two machines the one with the lower number dials. The
 * other accepts only after it has dialled back, so a link proves both addresses.
 */
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type FrameRoute, PeerCalls } from '@stormglass/control/peer-calls';
import { type PeerHandler, PeerUnreachable } from '@stormglass/control/peers';
import { assert, backOffMs, type MachineId, must, numberOfMachine } from '@stormglass/core';
import {
  type Address,
  MACHINE_LINK_VERSION,
  type MachineFrame,
  type MachineHello,
  machineMismatch,
  type MachineNetwork,
  type MachineNetworkListener,
  type MachinePeer,
  PROTOCOL_VERSION,
  type RoleMessage,
} from '@stormglass/runtime';
import type { Log } from '../log.ts';
import { MachineLink } from './machine-link.ts';
import { type Caller, type ListenOptions, MachineSockets, reasonOf } from './machine-sockets.ts';
import type { LinkedPeers } from './peers.ts';

const SILENCE_MS = 4_000;
/** The pause before a link is dialled again doubles from the first of these to the second. */
const REDIAL_MS_MIN = 50;
const REDIAL_MS_MAX = 500;

export interface MachineLinksOptions extends ListenOptions {
  /** A link on which nothing arrives for this long is broken. No shorter than the lease. */
  readonly silenceMs?: number;
}

export interface MarkListener {
  /** All messages with this mark have been sent, and none has left yet. */
  readonly onSent: (mark: number) => void;
  /** Called before the messages with this mark are delivered. */
  readonly onReceived: (from: MachinePeer, mark: number) => void;
}

/** One incarnation of another machine. */
interface Member {
  readonly peer: MachinePeer;
  readonly tunnels: Set<Socket>;
  link: MachineLink | undefined;
  redial: NodeJS.Timeout | undefined;
  /** Why the link is down, as last logged. */
  problem: string | undefined;
}

type TunnelPurpose = 'tunnel' | 'worker';
type AcceptTunnel = (tunnel: Duplex, from: MachineId) => void;
type Named = MachineHello['from'];
const isSame = (a: Named, b: Named): boolean => a.id === b.id && a.incarnation === b.incarnation;
const nameOf = ({ id, incarnation }: Named): string => `${id} (incarnation ${incarnation})`;

export class MachineLinks implements MachineNetwork, LinkedPeers {
  readonly port: number;
  readonly #sockets: MachineSockets;
  readonly #log: Log;
  readonly #silenceMs: number;
  readonly #calls: PeerCalls;
  readonly #members = new Map<MachineId, Member>();
  /** Callers that have the key and are not known as members yet. */
  readonly #unknownPeers = new Set<Caller>();
  readonly #linkListeners = new Set<(machine: MachineId, isUp: boolean) => void>();
  readonly #toSelf: FrameRoute = {
    send: (frame) => queueMicrotask(() => this.#calls.receive(frame, this.self.id, this.#toSelf)),
  };
  readonly #acceptors = new Map<MachineHello['purpose'], AcceptTunnel>();
  #opened: { readonly self: MachinePeer; readonly listener: MachineNetworkListener } | undefined;
  #marks: MarkListener | undefined;
  #nextMark = 1;
  /** Messages have the mark `#nextMark`, which has not been reported. */
  #isMarkInUse = false;
  /** The cluster's version: an older machine refuses a hello with a newer one. */
  #protocol: number = PROTOCOL_VERSION;
  #isClosed = false;

  private constructor(sockets: MachineSockets, { log, silenceMs }: MachineLinksOptions) {
    this.port = sockets.port;
    this.#sockets = sockets;
    this.#log = log;
    this.#silenceMs = silenceMs ?? SILENCE_MS;
    this.#calls = new PeerCalls((from, reason) =>
      log.error({ from, reason }, 'a request of another machine failed'),
    );
  }

  /** Rejects with an error that names the remedy if the port cannot be bound. */
  static async listen(options: MachineLinksOptions): Promise<MachineLinks> {
    return new MachineLinks(await MachineSockets.listen(options), options);
  }

  readonly open = (self: MachinePeer, key: string, listener: MachineNetworkListener): void => {
    assert(this.#opened === undefined, 'The links are opened once');
    this.#opened = { self, listener };
    if (!this.#isClosed) this.#sockets.open(key, (caller) => this.#onCaller(caller));
  };

  readonly setPeers = (peers: readonly MachinePeer[], protocol = PROTOCOL_VERSION): void => {
    if (this.#isClosed) return;
    this.#protocol = protocol;
    const ended = [...this.#members.values()].filter(
      (member) => !peers.some((peer) => isSame(peer, member.peer)),
    );
    for (const member of ended) this.#forget(member);
    for (const peer of peers)
      if (peer.id !== this.self.id && !this.#members.has(peer.id)) this.#add(peer);
    for (const caller of this.#unknownPeers) {
      const member = this.#memberOf(caller.hello.from);
      if (member === undefined) continue;
      this.#unknownPeers.delete(caller);
      this.#admit(caller, member);
    }
    // Last, because a listener may call this method again.
    for (const { link } of ended) link?.close('The machine is not a member any more');
  };

  readonly send = (machine: MachineId, to: Address, message: RoleMessage): boolean => {
    const link = this.#members.get(machine)?.link;
    if (link === undefined) return false;
    if (this.#marks !== undefined && link.mark !== this.#nextMark) this.#sendMark(link);
    link.send({ type: 'message', to, message });
    return true;
  };

  /** Makes the messages of each write to a link follow a numbered mark. Calls and notices have none. */
  carryMarks(listener: MarkListener): void {
    this.#marks = listener;
  }

  /** Reports the current mark if it is in use. Later messages have at least this one. */
  skipMarksTo(mark: number): void {
    this.#endMark();
    this.#nextMark = Math.max(this.#nextMark, mark);
  }

  readonly backlogBytes = (machine: MachineId): number =>
    this.#members.get(machine)?.link?.backlogBytes ?? 0;

  readonly isLinked = (machine: MachineId): boolean => this.#routeTo(machine) !== undefined;

  readonly isQuiet = (machine: MachineId): boolean =>
    this.#members.get(machine)?.link?.isQuiet === true;

  readonly call = (machine: MachineId, topic: string, body: unknown): Promise<unknown> => {
    const route = this.#routeTo(machine);
    if (route !== undefined) return this.#calls.call(route, topic, body);
    return Promise.reject(new PeerUnreachable(`There is no link to ${machine}`));
  };

  readonly notify = (machine: MachineId, topic: string, body: unknown): boolean => {
    const route = this.#routeTo(machine);
    route?.send({ type: 'request', topic, body });
    return route !== undefined;
  };

  readonly serve = (topic: string, handler: PeerHandler): (() => void) =>
    this.#calls.serve(topic, handler);

  readonly onLink = (listener: (machine: MachineId, isUp: boolean) => void): (() => void) => {
    this.#linkListeners.add(listener);
    return () => void this.#linkListeners.delete(listener);
  };

  readonly openTunnel = async (
    machine: MachineId,
    purpose: TunnelPurpose = 'tunnel',
  ): Promise<Duplex> => {
    const member = this.#members.get(machine);
    if (member?.link === undefined) throw new PeerUnreachable(`There is no link to ${machine}`);
    const socket = await this.#dial(member, purpose).catch((cause: unknown) => {
      throw new PeerUnreachable(`No tunnel to ${machine}: ${reasonOf(cause)}`, { cause });
    });
    this.#keepTunnel(member, socket);
    return socket;
  };

  readonly onTunnel = (accept: AcceptTunnel, purpose: TunnelPurpose = 'tunnel'): void => {
    this.#acceptors.set(purpose, accept);
  };

  /** Sends what is buffered, and closes everything. Calls in progress fail; no listener is called again. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#sockets.close();
    for (const member of this.#members.values()) {
      this.#forget(member);
      member.link?.end('This machine is stopping');
    }
  }

  /** Available once the links are open. */
  get self(): MachinePeer {
    return must(this.#opened, 'the links are open').self;
  }

  get #listener(): MachineNetworkListener {
    return must(this.#opened, 'the links are open').listener;
  }

  /** The links that are written in one turn share a mark. It is reported before any of them is written. */
  #sendMark(link: MachineLink): void {
    const number = this.#nextMark;
    link.mark = number;
    link.send({ type: 'mark', number });
    this.#isMarkInUse = true;
    link.beforeFlush(() => {
      if (this.#nextMark === number) this.#endMark();
    });
  }

  #endMark(): void {
    if (!this.#isMarkInUse) return;
    this.#isMarkInUse = false;
    this.#nextMark += 1;
    this.#marks?.onSent(this.#nextMark - 1);
  }

  #routeTo(machine: MachineId): FrameRoute | undefined {
    return machine === this.#opened?.self.id ? this.#toSelf : this.#members.get(machine)?.link;
  }

  #memberOf(named: Named): Member | undefined {
    const member = this.#members.get(named.id);
    return member !== undefined && isSame(member.peer, named) ? member : undefined;
  }

  #isCurrent(member: Member): boolean {
    return this.#members.get(member.peer.id) === member;
  }

  #isDialler({ peer }: Member): boolean {
    return numberOfMachine(this.self.id) < numberOfMachine(peer.id);
  }

  #add(peer: MachinePeer): void {
    const member: Member = {
      peer,
      tunnels: new Set(),
      link: undefined,
      redial: undefined,
      problem: undefined,
    };
    this.#members.set(peer.id, member);
    // The probe tells the dialler of this machine sooner than its next beat would.
    void (this.#isDialler(member) ? this.#connect(member, 0) : this.#probe(member));
  }

  #forget(member: Member): void {
    this.#members.delete(member.peer.id);
    clearTimeout(member.redial);
    for (const tunnel of member.tunnels) tunnel.destroy();
  }

  async #dial(member: Member, purpose: MachineHello['purpose']): Promise<Socket> {
    const { id, incarnation, address } = member.peer;
    const socket = await this.#sockets.dial(address, {
      version: MACHINE_LINK_VERSION,
      protocol: this.#protocol,
      purpose,
      from: { id: this.self.id, incarnation: this.self.incarnation },
      to: { id, incarnation },
    });
    if (this.#isCurrent(member)) return socket;
    socket.destroy();
    throw new Error(`${id} is not a member any more`);
  }

  async #connect(member: Member, redials: number): Promise<void> {
    let socket: Socket;
    try {
      socket = await this.#dial(member, 'link');
    } catch (cause) {
      this.#noteProblem(member, reasonOf(cause));
      this.#connectLater(member, redials);
      return;
    }
    this.#follow(member, socket);
  }

  #connectLater(member: Member, redials: number): void {
    if (!this.#isCurrent(member) || !this.#isDialler(member)) return;
    const pauseMs = backOffMs(redials, REDIAL_MS_MIN, REDIAL_MS_MAX);
    member.redial = setTimeout(() => void this.#connect(member, redials + 1), pauseMs);
  }

  /** Resolves with the reason why the member cannot be dialled, or with `undefined`. */
  async #probe(member: Member): Promise<string | undefined> {
    try {
      (await this.#dial(member, 'probe')).destroy();
      return undefined;
    } catch (cause) {
      this.#noteProblem(member, reasonOf(cause));
      return reasonOf(cause);
    }
  }

  #noteProblem(member: Member, reason: string): void {
    if (!this.#isCurrent(member) || member.problem === reason) return;
    member.problem = reason;
    const { id, address } = member.peer;
    this.#log.warn({ machine: id, address, reason }, 'no link to another machine');
  }

  #onCaller(caller: Caller): void {
    const { hello } = caller;
    const refusal = isSame(hello.to, this.self)
      ? machineMismatch(hello)
      : `This address leads to ${nameOf(this.self)}, not to ${nameOf(hello.to)}`;
    if (refusal !== undefined) {
      caller.refuse(refusal);
      return;
    }
    const member = this.#memberOf(hello.from);
    if (hello.purpose === 'probe') {
      caller.accept();
      caller.socket.resume().end();
    } else if (member === undefined) {
      this.#unknownPeers.add(caller);
      caller.socket.once('close', () => this.#unknownPeers.delete(caller));
    } else this.#admit(caller, member);
    if (member === undefined) this.#listener.onUnknownPeer();
  }

  #admit(caller: Caller, member: Member): void {
    const accept = this.#acceptors.get(caller.hello.purpose);
    if (caller.hello.purpose === 'link') void this.#admitLink(caller, member);
    else if (accept === undefined) caller.refuse('This machine does not accept tunnels yet');
    else {
      caller.accept();
      this.#keepTunnel(member, caller.socket);
      accept(caller.socket, member.peer.id);
    }
  }

  async #admitLink(caller: Caller, member: Member): Promise<void> {
    // The dialler has given up the link that it had.
    member.link?.close('The machine opened a new connection');
    const problem = await this.#probe(member);
    if (problem !== undefined) {
      caller.refuse(`${this.self.id} cannot dial ${member.peer.address}: ${problem}`);
      return;
    }
    if (caller.socket.destroyed) return;
    caller.accept();
    this.#follow(member, caller.socket);
  }

  #keepTunnel({ tunnels }: Member, socket: Socket): void {
    tunnels.add(socket);
    socket.once('close', () => tunnels.delete(socket));
  }

  #follow(member: Member, socket: Socket): void {
    member.link?.close('The machine opened a new connection');
    if (!this.#isCurrent(member)) {
      socket.destroy();
      return;
    }
    const { id } = member.peer;
    const received = (frame: MachineFrame): void => {
      if (frame.type === 'message') this.#listener.onMessage(id, frame.to, frame.message);
      else if (frame.type === 'mark') this.#marks?.onReceived(member.peer, frame.number);
      else if (frame.type !== 'ping') this.#calls.receive(frame, id, link);
    };
    const refused = (frame: MachineFrame, cause: unknown): void => {
      const reason = reasonOf(cause);
      const what = frame.type === 'message' ? frame.message.type : frame.type;
      this.#log.error({ machine: id, frame: what, reason }, 'not sent');
      if (frame.type === 'request' || frame.type === 'reply')
        this.#calls.onRefused(frame, reason, link);
    };
    const closed = (reason: string): void => {
      member.link = undefined;
      this.#calls.onBroken(link, `The link to ${id} broke: ${reason}`);
      this.#noteProblem(member, reason);
      this.#connectLater(member, 0);
      this.#announce(id, false);
    };
    const link: MachineLink = new MachineLink(
      socket,
      { received, refused, closed },
      this.#silenceMs,
    );
    member.link = link;
    member.problem = undefined;
    this.#announce(id, true);
  }

  #announce(machine: MachineId, isUp: boolean): void {
    if (this.#isClosed) return;
    this.#listener.onLink(machine, isUp);
    for (const listener of this.#linkListeners) listener(machine, isUp);
  }
}
