/**
 * Measures how long the platform stalls, so that a run delayed by a fault is not mistaken for a slow
 * function. Leases take seconds to detect a fault, and a schedule may be due every second.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { Machines } from '../ports/machines.ts';
import { PING, PROBE } from '../protocol/run-topics.ts';
import type { Scope } from '../service/repeat.ts';
import { type Cancel, failureOfRefusal, type Store } from '@stormglass/runtime';

/** The pause between probes. A shorter run causes no probe. */
const PROBE_MS = 250;

const canRead = async (store: Pick<Store, 'load'>): Promise<boolean> =>
  (await store.load('probe').then(() => undefined, failureOfRefusal)) === undefined;

const areAllTrue = async (answers: readonly Promise<boolean | undefined>[]): Promise<boolean> =>
  (await Promise.all(answers)).every((answer) => answer === true);

/** Calls without a timeout, because the time spent waiting is the stall being measured. */
const askOthers = (
  { view, self, calls }: Machines,
  question: typeof PROBE,
): readonly Promise<boolean | undefined>[] =>
  view()
    // A machine that drains still has runs and storage nodes.
    .machines.filter(({ id, state }) => state !== 'joining' && id !== self)
    .map(({ id }) => calls.call(id, question, null, Infinity));

/**
 * Answers probes by checking this machine's store and links. A machine that has lost the database, or its
 * link to a third machine, can still reach the controller while runs wait for the storage nodes behind that
 * link.
 */
export function serveProbes(machines: Machines, signal: AbortSignal): void {
  const { calls, store } = machines;
  const isWell = (): Promise<boolean> =>
    areAllTrue([...(store === undefined ? [] : [canRead(store)]), ...askOthers(machines, PING)]);
  calls.serve(PING, () => true, signal);
  calls.serve(PROBE, isWell, signal);
}

/** Whether every machine reaches the others and can read its store. Hangs for as long as one of them does. */
export const probeCluster = ({ ownStore, machines }: ControlCluster): Promise<boolean> =>
  areAllTrue([canRead(ownStore), ...askOthers(machines, PROBE)]);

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

  /** A late timer counts like a late probe, because this process may be the one that was paused. */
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
