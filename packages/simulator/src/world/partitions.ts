/**
 * Directed links between machines that hold or lose messages. Several faults may block a link concurrently,
 * each under its own name.
 */
import { assert } from '@stormglass/core';

interface BlockedLink<Delivery> {
  readonly holders: Set<string>;
  readonly losers: Set<string>;
  readonly waiting: Delivery[];
}

const linkOf = (from: string, to: string): string => `${from}\n${to}`;

export class Partitions<Delivery> {
  readonly #partitions = new Map<string, BlockedLink<Delivery>>();
  readonly #release: (waiting: readonly Delivery[]) => void;

  /** @param release receives the held deliveries, in order, when the last hold ends */
  constructor(release: (waiting: readonly Delivery[]) => void) {
    this.#release = release;
  }

  block(
    from: string,
    to: string,
    { by, manner }: { readonly by: string; readonly manner: 'hold' | 'lose' },
  ): void {
    const link = linkOf(from, to);
    const blocked = this.#partitions.get(link) ?? {
      holders: new Set(),
      losers: new Set(),
      waiting: [],
    };
    const others = manner === 'hold' ? blocked.holders : blocked.losers;
    assert(!others.has(by), `${by} has a fault on the link from ${from} to ${to} already`);
    others.add(by);
    this.#partitions.set(link, blocked);
  }

  heal(from: string, to: string, by: string): void {
    const link = linkOf(from, to);
    const blocked = this.#partitions.get(link);
    if (blocked === undefined) return;
    blocked.holders.delete(by);
    blocked.losers.delete(by);
    this.#endIfOver(link, blocked);
  }

  healAll(): void {
    for (const [link, blocked] of this.#partitions) {
      blocked.holders.clear();
      blocked.losers.clear();
      this.#endIfOver(link, blocked);
    }
  }

  loses(from: string, to: string): boolean {
    if (this.#partitions.size === 0) return false;
    return (this.#partitions.get(linkOf(from, to))?.losers.size ?? 0) > 0;
  }

  /** Whether the link is held; the delivery then waits. */
  keeps(from: string, to: string, delivery: Delivery): boolean {
    if (this.#partitions.size === 0) return false;
    const blocked = this.#partitions.get(linkOf(from, to));
    if (blocked === undefined || blocked.holders.size === 0) return false;
    blocked.waiting.push(delivery);
    return true;
  }

  #endIfOver(link: string, { holders, losers, waiting }: BlockedLink<Delivery>): void {
    if (holders.size > 0) return;
    if (losers.size === 0) this.#partitions.delete(link);
    this.#release(waiting.splice(0));
  }
}
