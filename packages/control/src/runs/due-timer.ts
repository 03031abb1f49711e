/**
 * Wakes suspended runs at their due times. Only the next of those times is in memory.
 */
import type { InvocationId } from '@stormglass/core';
import { type Cancel, ignoreRefusal } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { Scope } from '../service/repeat.ts';
import type { SuspendedStore } from './suspended-store.ts';

const WOKEN_AT_ONCE_MAX = 200;
/** The wall clock may jump, and a timer does not follow it. */
const LOOK_MS_MAX = 10_000;
const CROWDED_MS = 50;
const REFUSED_MS = 1_000;

interface DueTimerOptions {
  readonly store: SuspendedStore;
  readonly scope: () => Scope;
  readonly nowMs: () => number;
  readonly onBug: ControlPorts['onBug'];
  /** Whether the queue takes further runs. */
  readonly hasRoom: () => boolean;
  readonly wake: (id: InvocationId) => Promise<void>;
}

export class DueTimer {
  readonly #options: DueTimerOptions;
  #dueMs = Infinity;
  #cancel: Cancel | undefined;
  #isWaking = false;

  constructor(options: DueTimerOptions) {
    this.#options = options;
  }

  async start(): Promise<void> {
    const { store, scope } = this.#options;
    scope().signal.addEventListener('abort', () => this.#cancel?.());
    const [first] = await store.firstDue(1);
    if (first !== undefined) this.note(first.dueMs);
  }

  /** Call once the index has a run under this time. */
  note(dueMs: number): void {
    if (dueMs >= this.#dueMs) return;
    this.#dueMs = dueMs;
    this.#arm();
  }

  #arm(): void {
    const { scope, nowMs } = this.#options;
    const { timers, signal } = scope();
    this.#cancel?.();
    if (this.#isWaking || this.#dueMs === Infinity || signal.aborted) return;
    const leftMs = Math.min(Math.max(0, Math.ceil(this.#dueMs - nowMs())), LOOK_MS_MAX);
    this.#cancel = timers.after(leftMs, () => {
      if (this.#dueMs > nowMs()) this.#arm();
      else void this.#wakeAll();
    });
  }

  async #wakeAll(): Promise<void> {
    const { nowMs, onBug } = this.#options;
    this.#isWaking = true;
    this.#dueMs = Infinity;
    const nextMs = await this.#wakeDue().catch(ignoreRefusal).catch(onBug);
    this.#dueMs = Math.min(this.#dueMs, nextMs ?? nowMs() + REFUSED_MS);
    this.#isWaking = false;
    this.#arm();
  }

  /** Resolves with the time at which to look again. A run that cannot be woken holds back no other. */
  async #wakeDue(): Promise<number> {
    const { store, scope, nowMs, hasRoom, wake, onBug } = this.#options;
    let againMs = Infinity;
    const onFailed = (error: unknown): void => {
      againMs = nowMs() + REFUSED_MS;
      ignoreRefusal(error);
    };
    for (let after: string | undefined; !scope().signal.aborted;) {
      if (!hasRoom()) return nowMs() + CROWDED_MS;
      const first = await store.firstDue(WOKEN_AT_ONCE_MAX, after);
      const due = first.filter(({ dueMs }) => dueMs <= nowMs());
      await Promise.all(due.map(({ id }) => wake(id).catch(onFailed).catch(onBug)));
      if (due.length < first.length || first.length === 0)
        return Math.min(againMs, first[due.length]?.dueMs ?? Infinity);
      after = due.at(-1)?.key;
    }
    return Infinity;
  }
}
