/**
 * A member's lease: the period during which no other member can have evicted it. Without a lease, the machine
 * is suspended.
 */
import { LEASE_SHARE_RELIED_ON } from '../limits.ts';
import type { Cancel, Timers } from '../ports/timers.ts';

export interface LeaseOptions {
  readonly timers: Timers;
  readonly monotonicMs: () => number;
  readonly leaseMs: number;
  /** Called shortly after the lease expires. Only {@link Lease.isHeld} is exact. */
  readonly onLapse: () => void;
}

export class Lease {
  readonly #options: LeaseOptions;
  #untilMs = -Infinity;
  #cancelLapse: Cancel | undefined;

  constructor(options: LeaseOptions) {
    this.#options = options;
  }

  isHeld(): boolean {
    return this.#options.monotonicMs() < this.#untilMs;
  }

  /** @param sentMs when the acknowledged heartbeat was sent; no other member can have seen it earlier */
  renew(sentMs: number): void {
    const { timers, monotonicMs, leaseMs, onLapse } = this.#options;
    this.#untilMs = sentMs + LEASE_SHARE_RELIED_ON * leaseMs;
    this.#cancelLapse?.();
    this.#cancelLapse = timers.after(Math.max(0, this.#untilMs - monotonicMs()), onLapse);
  }

  close(): void {
    this.#untilMs = -Infinity;
    this.#cancelLapse?.();
  }
}
