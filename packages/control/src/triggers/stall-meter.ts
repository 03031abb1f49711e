/**
 * Measures for how long the platform stands still, so that a run which a fault has held up is not taken for
 * a slow function. Leases notice a fault only after seconds, and a schedule may be due every second.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { Machines } from '../ports/machines.ts';
import { PROBE } from '../protocol/run-topics.ts';
import type { Scope } from '../service/repeat.ts';
import { type Cancel, failureOfRefusal, type Store } from '@stormglass/runtime';

/** The pause between probes. A run that is shorter causes none. */
const PROBE_MS = 250;

const canRead = async (store: Pick<Store, 'load'>): Promise<boolean> =>
  (await store.load('probe').then(() => undefined, failureOfRefusal)) === undefined;

/** A machine that has lost the engine still answers its peers, while its storage nodes hold up every run. */
export function serveProbes({ calls, store }: Machines, signal: AbortSignal): void {
  calls.serve(PROBE, () => store === undefined || canRead(store), signal);
}

/** Whether every machine answers and can read its store. Hangs for as long as one of them does. */
export async function probeCluster({ ownStore, machines }: ControlCluster): Promise<boolean> {
  const serving = machines
    .view()
    // A machine that drains still has runs and storage nodes.
    .machines.filter(({ id, state }) => state !== 'joining' && id !== machines.self);
  const asked = serving.map(({ id }) => machines.calls.call(id, PROBE, null, Infinity));
  return (await Promise.all([canRead(ownStore), ...asked])).every((isWell) => isWell === true);
}

interface StallMeterDependencies extends Scope {
  readonly probe: () => Promise<boolean>;
  readonly nowMs: () => number;
}

export class StallMeter {
  readonly #deps: StallMeterDependencies;
  #measurements = 0;
  /** The sum of the stalls that have ended. */
  #stalledMs = 0;
  /** When the last probe succeeded, or the first measurement began. */
  #wellAtMs = 0;
  #cancelTimer: Cancel | undefined;
  #isProbing = false;

  constructor(deps: StallMeterDependencies) {
    this.#deps = deps;
    deps.signal.addEventListener('abort', () => this.#cancelTimer?.());
  }

  /** Begins a measurement. The returned function ends it, and gives the milliseconds of stalls in it. */
  measure(): () => number {
    this.#measurements += 1;
    if (this.#measurements === 1) {
      this.#wellAtMs = this.#deps.nowMs();
      this.#probeLater();
    }
    const beforeMs = this.#totalMs();
    return () => {
      this.#measurements -= 1;
      if (this.#measurements === 0) this.#cancelTimer?.();
      return this.#totalMs() - beforeMs;
    };
  }

  /** A timer that is late counts like a probe that is, since this process may be the one that was paused. */
  #totalMs(): number {
    return this.#stalledMs + Math.max(0, this.#deps.nowMs() - this.#wellAtMs - PROBE_MS);
  }

  #probeLater(): void {
    if (this.#isProbing || this.#deps.signal.aborted || this.#measurements === 0) return;
    this.#cancelTimer = this.#deps.timers.after(PROBE_MS, () => void this.#probe());
  }

  async #probe(): Promise<void> {
    this.#isProbing = true;
    if (await this.#deps.probe()) {
      this.#stalledMs = this.#totalMs();
      this.#wellAtMs = this.#deps.nowMs();
    }
    this.#isProbing = false;
    this.#probeLater();
  }
}
