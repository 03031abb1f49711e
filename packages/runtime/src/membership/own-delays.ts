/**
 * Decides why a lease has lapsed: this process did not get to run, or the engine did not answer.
 */
import { LEASE_SHARE_RELIED_ON } from '../limits.ts';
import type { Cancel } from '../ports/timers.ts';
import type { LeaseOptions } from './lease.ts';
import type { MachineEnd } from './machine-end.ts';

/** `onLapse` is called again a lease after each lapse that was explained. */
interface OwnDelaysOptions extends LeaseOptions {
  readonly delayedMs: () => number;
  readonly onProcessPause: ((detail: string) => void) | undefined;
}

interface Reading {
  readonly atMs: number;
  readonly delayedMs: number;
}

export class OwnDelays {
  readonly #options: OwnDelaysOptions;
  /** At the last beat that gave a lease. */
  #leased: Reading | undefined;
  /** At that beat, or at the last lapse that was explained since. */
  #judged: Reading | undefined;
  #cancelRecheck: Cancel | undefined;

  constructor(options: OwnDelaysOptions) {
    this.#options = options;
  }

  onLease(sentMs: number): void {
    this.close();
    this.#leased = { atMs: sentMs, delayedMs: this.#options.delayedMs() };
    this.#judged = this.#leased;
  }

  /** Whether the process's own delays explain why it has no lease. The first time, it says so. */
  explainLapse(): boolean {
    const { timers, monotonicMs, leaseMs, delayedMs, onLapse, onProcessPause } = this.#options;
    if (this.#cancelRecheck !== undefined) return true;
    if (!this.#isMostlyDelayed()) return false;
    if (this.#judged === this.#leased) onProcessPause?.(this.#describe());
    this.#judged = { atMs: monotonicMs(), delayedMs: delayedMs() };
    this.#cancelRecheck = timers.after(LEASE_SHARE_RELIED_ON * leaseMs, () => {
      this.#cancelRecheck = undefined;
      onLapse();
    });
    return true;
  }

  explainEnd(end: MachineEnd): MachineEnd {
    const isOwn = this.#judged !== this.#leased || this.#isMostlyDelayed();
    if (end.reason !== 'ended' || !isOwn) return end;
    return {
      ...end,
      detail: `The other machines have ended this one. Start it again. ${this.#describe()}`,
    };
  }

  close(): void {
    this.#cancelRecheck?.();
    this.#cancelRecheck = undefined;
  }

  #isMostlyDelayed(): boolean {
    const { monotonicMs, delayedMs } = this.#options;
    const since = this.#judged;
    return since !== undefined && delayedMs() - since.delayedMs > (monotonicMs() - since.atMs) / 2;
  }

  #describe(): string {
    const forMs = Math.round(this.#options.delayedMs() - (this.#leased?.delayedMs ?? 0));
    return (
      `This machine's own process was paused for ${forMs} ms, and missed its heartbeats. It was stopped, ` +
      'frozen or short of CPU time. If this recurs, give it more CPU, or raise LEASE_MS.'
    );
  }
}
