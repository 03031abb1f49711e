/**
 * A member's lease: the time in which no other can have ended it. Without one the machine is suspended.
 */
import { LEASE_SHARE_RELIED_ON } from '../limits.ts';
import type { Cancel, Timers } from '../ports/timers.ts';

export interface LeaseOptions {
  readonly timers: Timers;
  readonly monotonicMs: () => number;
  readonly leaseMs: number;
  /** Comes a moment after the lease has run out; only {@link Lease.isHeld} is exact. */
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

  /** @param sentMs when the acknowledged beat was sent; nobody can have seen it before */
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
