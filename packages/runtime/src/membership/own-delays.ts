/**
 * Determines why a lease lapsed: either this process did not get to run, or the database did not reply.
 */
import { LEASE_SHARE_RELIED_ON } from '../limits.ts';
import type { Cancel } from '../ports/timers.ts';
import type { LeaseOptions } from './lease.ts';
import type { MachineEnd } from './machine-end.ts';

/** After a lapse is attributed to this process's delays, `onLapse` is called again one lease later. */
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
  /** The reading at the last heartbeat that granted a lease. */
  #leased: Reading | undefined;
  /** The reading at that heartbeat, or at the latest lapse since then that was attributed to delays. */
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

  /**
   * Whether the process's own delays explain why it has no lease. The first time they do, this calls
   * `onProcessPause`.
   */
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
      detail:
        'The other machines removed this machine from the cluster. Start it again. ' +
        this.#describe(),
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
