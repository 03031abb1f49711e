/**
 * The Transport port of one process. Messages to local roles are delivered synchronously; all others go
 * over a link. A message without a live recipient is dropped and counted.
 */
import { assert, type WorkerId } from '@stormglass/core';
import type { Address, Role, Transport } from '../ports/transport.ts';
import { parseAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';

/** Limit on nested deliveries. Deeper ones are queued, so a long chain cannot overflow the stack. */
const DEPTH_MAX = 64;

/** Sends a message to the process that hosts `to`. Returns false if there is no such process. */
export type SendOut = (to: Address, message: RoleMessage) => boolean;

/** The worker that hosts the role at an address, or `undefined` for a role of the server. */
export function workerOfAddress(address: Address): WorkerId | undefined {
  const { role, id } = parseAddress(address);
  if (role === 'cache') return id;
  if (role !== 'executor') return undefined;
  const slash = id.indexOf('/');
  return slash === -1 ? undefined : id.slice(0, slash);
}

export interface LinkTransportOptions {
  readonly sendOut: SendOut;
  readonly backlogBytes?: (to: Address) => number;
  readonly isTransferring?: () => boolean;
}

export class LinkTransport implements Transport {
  readonly isLossless = true;
  readonly backlogBytes: (to: Address) => number;
  readonly isTransferring: () => boolean;
  readonly #sendOut: SendOut;
  readonly #roles = new Map<Address, Role>();
  #depth = 0;
  #waiting: { readonly role: Role; readonly message: RoleMessage }[] = [];
  #dropped = 0;

  constructor({
    sendOut,
    backlogBytes = () => 0,
    isTransferring = () => false,
  }: LinkTransportOptions) {
    this.isTransferring = isTransferring;
    this.backlogBytes = backlogBytes;
    this.#sendOut = sendOut;
  }

  /** Messages that had no recipient. */
  get dropped(): number {
    return this.#dropped;
  }

  add(role: Role): void {
    assert(!this.#roles.has(role.address), `Two roles at ${role.address}`);
    this.#roles.set(role.address, role);
  }

  /** Drops further messages to the address. The caller closes the role. */
  remove(address: Address): void {
    this.#roles.delete(address);
  }

  readonly send = (to: Address, message: RoleMessage): void => {
    const role = this.#roles.get(to);
    if (role !== undefined) this.#deliver(role, message);
    else if (!this.#sendOut(to, message)) this.#dropped += 1;
  };

  /** Delivers a message that arrived over a link. Such a message is never forwarded. */
  receive(to: Address, message: RoleMessage): void {
    const role = this.#roles.get(to);
    if (role === undefined) this.#dropped += 1;
    else this.#deliver(role, message);
  }

  #deliver(role: Role, message: RoleMessage): void {
    if (this.#depth >= DEPTH_MAX || this.#waiting.length > 0) {
      this.#waiting.push({ role, message });
      return;
    }
    this.#depth += 1;
    try {
      role.receive(message);
    } finally {
      this.#depth -= 1;
    }
    if (this.#depth === 0) this.#deliverWaiting();
  }

  /** Drains the queue in order, including messages that are queued meanwhile. */
  #deliverWaiting(): void {
    if (this.#waiting.length === 0) return;
    this.#depth += 1;
    try {
      for (let index = 0; index < this.#waiting.length; index += 1) {
        const next = this.#waiting[index];
        if (next !== undefined && this.#roles.get(next.role.address) === next.role) {
          next.role.receive(next.message);
        }
      }
    } finally {
      this.#waiting = [];
      this.#depth -= 1;
    }
  }
}
