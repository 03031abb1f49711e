/**
 * Strict mode: every message between two processes passes the codec of real links, and must come out as it
 * went in. Each pair of processes has its own connection, so a restart begins with empty tables.
 *
 * The recipient gets a parsed copy of the original. The decoded message shares other objects, which a cache
 * counts differently against its budget, and a seed must mean the same run in both modes.
 */
import { assert } from '@stormglass/core';
import {
  type Address,
  FrameParts,
  LinkDecoder,
  LinkEncoder,
  LINK_LIMITS,
  type LinkFrame,
  type LinkLimits,
  type LinkSide,
  parseAddress,
  type RoleMessage,
} from '@stormglass/runtime';
import { differenceOf } from './data-difference.ts';
import type { SimLifetime } from './sim-lifetime.ts';
import type { MessageCodec, Passage } from './sim-network.ts';

/** So small that a drawn scenario, with its few keys, meets every encoding and fills every table. */
const LIMITS: LinkLimits = {
  ...LINK_LIMITS,
  plansMax: 2,
  packedEntriesMin: 2,
  dependencies: { keysMin: 2, entriesMax: 24, largeEntriesMin: 4, smallAgeMax: 3 },
  parts: { writesMax: 2, keysMax: 12 },
};

interface Connection {
  readonly encoder: LinkEncoder;
  readonly decoder: LinkDecoder;
}

function isOnWorker(address: Address): boolean {
  const { role } = parseAddress(address);
  return role === 'cache' || role === 'executor';
}

/** Scheduler and storage nodes share a real process. Here they have links, of the kind between workers. */
function sideOf(own: Address, other: Address): LinkSide {
  if (isOnWorker(own) === isOnWorker(other)) return 'peer';
  return isOnWorker(own) ? 'worker' : 'server';
}

/**
 * The scheduler keeps one plan, with its measured times, for each object of definitions that runs bring. A
 * copy for each message would make it forget those times, and so place runs differently.
 */
function withSameDefinitions(sent: RoleMessage, copy: RoleMessage): RoleMessage {
  if (sent.type !== 'scheduler.invoke' || copy.type !== sent.type) return copy;
  const { program, definitions } = sent;
  return { ...copy, ...(program && { program }), ...(definitions && { definitions }) };
}

export class StrictLinks implements MessageCodec {
  /** Sender → recipient → their connection. */
  readonly #connections = new Map<SimLifetime, Map<SimLifetime, Connection>>();
  readonly #parser = new LinkDecoder('peer');
  readonly #onWireFrame: ((wire: object) => void) | undefined;

  constructor(onWireFrame?: (wire: object) => void) {
    this.#onWireFrame = onWireFrame;
  }

  copy(message: RoleMessage): RoleMessage {
    const parsed = messageIn(this.#parser.decode({ type: 'message', to: '', message }));
    return withSameDefinitions(message, parsed);
  }

  carry(passage: Passage): RoleMessage {
    const { from, to, message } = passage;
    const connection = this.#connectionOf(passage);
    const sent = frameOf(passage);
    const wireFrames = wireFramesOf(connection, sent);
    const arrived = messageIn(this.#transmit(connection, wireFrames));
    // The decoder has parsed a frame that travelled as it is, which is all that `copy` would do.
    if (wireFrames[0] === sent && arrived !== message) return withSameDefinitions(message, arrived);
    const path = differenceOf(message, arrived);
    if (path === undefined) return this.copy(message);
    throw new Error(`The link from ${from} to ${to} has changed ${message.type}${path}`);
  }

  /** As when a message turns out too large: it is encoded, but at most its parts are sent. */
  drop(passage: Passage): void {
    const connection = this.#connectionOf(passage);
    const parts = wireFramesOf(connection, frameOf(passage)).slice(0, -1);
    this.#transmit(connection, [...parts, connection.encoder.reset()]);
  }

  disconnect({ sender, recipient }: Passage): void {
    this.#connections.get(sender)?.delete(recipient.lifetime);
  }

  /** @returns the frame that the last wire frame completes */
  #transmit({ decoder }: Connection, wireFrames: readonly object[]): LinkFrame | undefined {
    let frame: LinkFrame | undefined;
    for (const wire of wireFrames) {
      this.#onWireFrame?.(wire);
      frame = decoder.decode(wire);
    }
    return frame;
  }

  #connectionOf({ from, to, sender, recipient }: Passage): Connection {
    const ofSender = this.#connections.get(sender) ?? new Map<SimLifetime, Connection>();
    const known = ofSender.get(recipient.lifetime);
    if (known !== undefined) return known;
    const connection = {
      encoder: new LinkEncoder(sideOf(from, to), LIMITS),
      decoder: new LinkDecoder(sideOf(to, from), LIMITS),
    };
    this.#connections.set(sender, ofSender.set(recipient.lifetime, connection));
    return connection;
  }
}

function messageIn(frame: LinkFrame | undefined): RoleMessage {
  assert(frame?.type === 'message', 'a message comes out of its link');
  return frame.message;
}

const frameOf = ({ to, message }: Passage): LinkFrame => ({ type: 'message', to, message });

function wireFramesOf({ encoder }: Connection, frame: LinkFrame): readonly object[] {
  const wire = encoder.encode(frame);
  return wire instanceof FrameParts ? [...wire.frames] : [wire];
}
