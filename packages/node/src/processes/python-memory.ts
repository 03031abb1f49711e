/**
 * Holds the Python jails of all workers of a machine to `PYTHON_MEMORY_MB`. Each worker learns how much the
 * others leave it, and keeps to that by evicting and waiting. Running calls can still grow beyond it, and
 * then the largest jail loses an instance.
 */
import type { LeaseNotice, Timers } from '@stormglass/runtime';

/** Changes are gathered for this long. */
const GATHER_MS = 50;
/** The workers have so many rounds to evict idle jails before a call is ended. */
const ROUNDS_BEFORE_SHEDDING = 5;

export interface JailAccount {
  readonly holder: string;
  readonly tell: (notice: LeaseNotice) => void;
}

export class MachineMemory {
  readonly #limitBytes: number;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #jails = new Map<JailAccount, { bytes: number; allowance?: number }>();
  #isDue = false;
  #roundsBeyond = 0;

  constructor(limitMb: number, timers: Pick<Timers, 'after'>) {
    this.#limitBytes = limitMb * 2 ** 20;
    this.#timers = timers;
  }

  get bytes(): number {
    return this.#jails.values().reduce((sum, { bytes }) => sum + bytes, 0);
  }

  set(jail: JailAccount, bytes: number): void {
    this.#jails.set(jail, { ...this.#jails.get(jail), bytes });
    this.#shareLater();
  }

  delete(jail: JailAccount): void {
    if (this.#jails.delete(jail)) this.#shareLater();
  }

  #shareLater(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    this.#timers.after(GATHER_MS, () => {
      this.#isDue = false;
      this.#share();
    });
  }

  #share(): void {
    const held = new Map<string, number>();
    let freeBytes = this.#limitBytes;
    for (const [{ holder }, { bytes }] of this.#jails) {
      held.set(holder, (held.get(holder) ?? 0) + bytes);
      freeBytes -= bytes;
    }
    for (const [{ holder, tell }, state] of this.#jails) {
      const bytes = freeBytes + (held.get(holder) ?? 0);
      // Beyond the limit it is repeated, since jails may have become idle.
      if (bytes !== state.allowance || freeBytes < 0) tell({ type: 'allowance', bytes });
      state.allowance = bytes;
    }
    this.#roundsBeyond = freeBytes < 0 ? this.#roundsBeyond + 1 : 0;
    if (freeBytes < 0) this.#shareLater();
    if (this.#roundsBeyond <= ROUNDS_BEFORE_SHEDDING) return;
    this.#roundsBeyond = 0;
    const [largest] = [...this.#jails].toSorted(([, a], [, b]) => b.bytes - a.bytes);
    largest?.[0].tell({ type: 'shed' });
  }
}
