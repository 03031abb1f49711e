/**
 * A worker's links to other workers. The first message opens a link, which then serves both directions.
 * If two workers connect to each other simultaneously, both links are read.
 */
import { createConnection, type Socket } from 'node:net';
import type { WorkerId } from '@stormglass/core';
import {
  type CausalKnowledge,
  type LinkFrame,
  type LinkFrameOf,
  type Peer,
  PROTOCOL_VERSION,
  protocolMismatch,
} from '@stormglass/runtime';
import type { Log } from '../log.ts';
import { type LinkListener, Link } from './link.ts';

/** The backlog from which a link is in the middle of a large transfer. */
const TRANSFER_BYTES_MIN = 64 * 1024;

export interface PeerLinksOptions {
  readonly worker: WorkerId;
  readonly incarnation: number;
  /** The token that a peer's `hello` must carry. */
  readonly token: string;
  readonly knowledge: CausalKnowledge;
  readonly log: Log;
  readonly receive: (frame: LinkFrameOf<'message'>) => void;
  /** Called for a frame that could not be encoded and was not sent. */
  readonly refused: LinkListener['refused'];
}

interface OpenLink {
  readonly incarnation: number;
  readonly link: Link;
}

export class PeerLinks {
  readonly #options: PeerLinksOptions;
  readonly #peers = new Map<WorkerId, Peer>();
  /** The link used for sending, by worker. */
  readonly #links = new Map<WorkerId, OpenLink>();
  /** Every socket, those without a `hello` included. */
  readonly #sockets = new Set<Link>();

  constructor(options: PeerLinksOptions) {
    this.#options = options;
  }

  join(peer: Peer): void {
    this.leave(peer.worker, peer.incarnation - 1);
    this.#peers.set(peer.worker, peer);
  }

  /** Forgets this incarnation of the worker and all earlier ones, and closes their link. */
  leave(worker: WorkerId, incarnation: number): void {
    const peer = this.#peers.get(worker);
    if (peer !== undefined && peer.incarnation <= incarnation) this.#peers.delete(worker);
    const open = this.#links.get(worker);
    if (open === undefined || open.incarnation > incarnation) return;
    this.#links.delete(worker);
    open.link.close('The worker left');
  }

  /** Opens the link if needed. Returns `undefined` for a worker that the server has not announced. */
  linkTo(worker: WorkerId): Link | undefined {
    const open = this.#links.get(worker);
    if (open !== undefined) return open.link;
    const peer = this.#peers.get(worker);
    return peer === undefined ? undefined : this.#open(peer);
  }

  /** Takes a connection from another worker, whose first frame must be `hello`. */
  accept(socket: Socket): void {
    const link = this.#follow(socket, (frame) => this.#greet(link, frame));
  }

  get isTransferring(): boolean {
    return this.#links.values().some(({ link }) => link.backlogBytes >= TRANSFER_BYTES_MIN);
  }

  get hasPending(): boolean {
    for (const { link } of this.#links.values()) if (link.hasPending) return true;
    return false;
  }

  flush(): void {
    for (const { link } of this.#links.values()) link.flush();
  }

  close(): void {
    for (const socket of this.#sockets) socket.close('This worker is stopping');
  }

  #open(peer: Peer): Link {
    const { worker, incarnation, knowledge } = this.#options;
    const link = this.#follow(createConnection(peer.path), (frame) => this.#receive(link, frame));
    link.carryCauses(knowledge);
    link.send({
      type: 'hello',
      protocol: PROTOCOL_VERSION,
      worker,
      incarnation,
      token: peer.token,
    });
    this.#links.set(peer.worker, { incarnation: peer.incarnation, link });
    return link;
  }

  #greet(link: Link, hello: LinkFrame): void {
    const { token, knowledge } = this.#options;
    if (hello.type !== 'hello') {
      link.close(`Expected hello, not ${hello.type}`);
      return;
    }
    if (hello.token !== token || protocolMismatch(hello.protocol) !== undefined) {
      link.close(`A hello of protocol ${hello.protocol} that is not meant for this worker`);
      return;
    }
    link.carryCauses(knowledge);
    link.receiveWith((frame) => this.#receive(link, frame));
    const open = this.#links.get(hello.worker);
    if (open === undefined || open.incarnation < hello.incarnation) {
      this.#links.set(hello.worker, { incarnation: hello.incarnation, link });
    }
  }

  #receive(link: Link, frame: LinkFrame): void {
    if (frame.type !== 'message') {
      link.close(`A worker must not send ${frame.type} here`);
      return;
    }
    if (frame.causes !== undefined) link.markKnown(frame.causes);
    this.#options.receive(frame);
  }

  #follow(socket: Socket, received: LinkListener['received']): Link {
    const { log, refused } = this.#options;
    const followed: Link = new Link(socket, {
      received,
      closed: (reason) => {
        this.#sockets.delete(followed);
        for (const [worker, { link }] of this.#links) {
          if (link === followed) this.#links.delete(worker);
        }
        log.debug({ reason }, 'a link to another worker ended');
      },
      refused,
    });
    this.#sockets.add(followed);
    return followed;
  }
}
