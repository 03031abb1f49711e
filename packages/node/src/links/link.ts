/**
 * A link: a connection between two processes of a cluster, with the runtime's codec. Its messages and
 * events carry their causes.
 */
import type { Duplex } from 'node:stream';
import { encodedBytes } from '@stormglass/core';
import {
  type Address,
  type CausalKnowledge,
  type Causes,
  linkCodec,
  type LinkFrame,
  type LinkSide,
  type MachineFrame,
  type RoleMessage,
  SentCauses,
} from '@stormglass/runtime';
import { BusyWait } from './busy-wait.ts';
import { Connection, type ConnectionListener } from './connection.ts';
import { LinkSpinner, type SpinTimes } from './link-spinner.ts';

/** The assumed size of a held frame, besides the payload of a push or of mail. */
const FRAME_BYTES = 256;
const NO_SPIN: SpinTimes = { afterSendMs: 0, afterReceiveMs: 0 };

export type LinkListener = ConnectionListener<LinkFrame>;

export interface LinkOptions {
  /** This process's end of the link; `peer` by default. */
  readonly side?: LinkSide;
  /** A worker and the server that has started it, which are of one release, send a written value once. */
  readonly numbersValues?: boolean;
  readonly spin?: SpinTimes;
  readonly busyWait?: BusyWait;
}

/**
 * The size of a push or of mail, whose senders hold back when the backlog is large. Other frames belong to
 * invocations in progress, which keep their values in memory anyway.
 */
function payloadBytes(message: RoleMessage): number {
  switch (message.type) {
    case 'cache.update':
      return encodedBytes(message.capsule);
    case 'cache.updates':
      return message.writes.reduce((sum, [, capsule]) => sum + encodedBytes(capsule), 0);
    case 'executor.deliver':
      return message.message.length;
    case 'storage.relay':
      return payloadBytes(message.message);
    default:
      return 0;
  }
}

export const heldBytesOf = (frame: LinkFrame | MachineFrame): number =>
  FRAME_BYTES + (frame.type === 'message' ? payloadBytes(frame.message) : 0);

export class Link extends Connection<LinkFrame> {
  #sentCauses: SentCauses | undefined;

  constructor(
    stream: Duplex,
    listener: LinkListener,
    {
      side = 'peer',
      numbersValues = false,
      spin = NO_SPIN,
      busyWait = new BusyWait(),
    }: LinkOptions = {},
  ) {
    const refused = (frame: LinkFrame, cause: unknown): void => {
      if ('causes' in frame && frame.causes !== undefined)
        this.#sentCauses?.markUnsent(frame.causes);
      listener.refused(frame, cause);
    };
    super(
      stream,
      { ...listener, refused },
      {
        ...linkCodec(side, numbersValues),
        heldBytesOf,
        observer: new LinkSpinner(spin, busyWait),
      },
    );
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
}
