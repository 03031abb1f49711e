/**
 * Buffers messages for storage nodes that cannot receive yet, because the machine is suspended or has not
 * learned that it holds the node. Messages expire after a short time, which bounds memory use. Once the node
 * can receive, the senders of expired messages are notified and resend what they still need.
 */
import type { MachineId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../limits.ts';
import type { Address } from '../ports/transport.ts';
import type { RoleMessage } from '../protocol/role-message.ts';

const HELD_MAX = 10_000;

interface Held {
  readonly from: MachineId | undefined;
  readonly to: Address;
  readonly message: RoleMessage;
  readonly atMs: number;
}

/** Returns false if the node cannot receive. */
type Deliver = (to: Address, message: RoleMessage, from: Held['from']) => boolean;

export class StorageInbox {
  readonly #monotonicMs: () => number;
  readonly #deliver: Deliver;
  /** Oldest first. */
  readonly #held = new Set<Held>();
  /** Node → the senders of the messages for it that were dropped. */
  readonly #losses = new Map<Address, Set<Held['from']>>();
  #isFlushing = false;

  constructor(monotonicMs: () => number, deliver: Deliver) {
    this.#monotonicMs = monotonicMs;
    this.#deliver = deliver;
  }

  /** @param from absent for this machine's own roles and workers */
  receive(to: Address, message: RoleMessage, from?: MachineId): void {
    // During a flush a new message must not overtake those that are held.
    if (!this.#isFlushing && this.#deliver(to, message, from)) return;
    const atMs = this.#monotonicMs();
    this.#expire(atMs);
    if (this.#held.size < HELD_MAX) this.#held.add({ from, to, message, atMs });
    else this.noteLoss(to, from);
  }

  /** Delivers the held messages. Call this when the machine has gained its lease or a node. */
  flush(): void {
    this.#expire(this.#monotonicMs());
    this.#isFlushing = true;
    try {
      for (const held of this.#held) {
        if (this.#deliver(held.to, held.message, held.from)) this.#held.delete(held);
      }
    } finally {
      this.#isFlushing = false;
    }
  }

  noteLoss(to: Address, from: Held['from']): void {
    this.#losses.set(to, (this.#losses.get(to) ?? new Set<Held['from']>()).add(from));
  }

  /** Returns the senders whose messages to the node were dropped since the last call. */
  takeLosses(node: Address): ReadonlySet<Held['from']> | undefined {
    const senders = this.#losses.get(node);
    this.#losses.delete(node);
    return senders;
  }

  /** Drops the messages from a machine that has ended, because no node may accept them. */
  dropFrom(machine: MachineId): void {
    for (const held of this.#held) if (held.from === machine) this.#held.delete(held);
  }

  /**
   * Drops this machine's own messages to a node. They were meant for the term that has ended, and are resent
   * to the next term.
   */
  dropOwnTo(node: Address): void {
    for (const held of this.#held)
      if (held.to === node && held.from === undefined) this.#held.delete(held);
  }

  /** Drops the held messages for which `isOver` returns true. */
  drop(isOver: (message: RoleMessage) => boolean): void {
    for (const held of this.#held) if (isOver(held.message)) this.#held.delete(held);
  }

  #expire(nowMs: number): void {
    for (const held of this.#held) {
      if (nowMs - held.atMs <= REQUEST_RETRY_MS) return;
      this.#held.delete(held);
      this.noteLoss(held.to, held.from);
    }
  }
}
