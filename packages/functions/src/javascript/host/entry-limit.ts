/**
 * The time limit of an entry, in wall-clock time. The timer of isolated-vm stands still while the host is
 * called, so a loop of such calls would outlast its limit many times over and cost the worker.
 *
 * The longest gap between two calls to the host does not count towards a time slice. It may be a garbage
 * collection or a busy machine, and a cut-off costs every call in the isolate an attempt.
 */
import type { Allowance } from './allowance.ts';
import type { IsolateSandbox } from './sandbox.ts';

/** Lets a loop that awaits its requests yield first, which ends its call and spares the isolate. */
const GRACE_MS = 10;

export class EntryLimit {
  /** Whether {@link enforce} has stopped the latest entry. */
  isExceeded = false;
  #sandbox: IsolateSandbox | undefined;
  #endMs = 0;
  #sliceEndMs = 0;
  #checkedMs = 0;
  #longestGapMs = 0;

  /** @param sliceMs the entry's time slice, or `limitMs` if it has none */
  enter(
    sandbox: IsolateSandbox | undefined,
    nowMs: number,
    limitMs: number,
    sliceMs: number,
  ): void {
    this.isExceeded = false;
    this.#sandbox = sandbox;
    this.#endMs = nowMs + limitMs + GRACE_MS;
    this.#sliceEndMs = nowMs + sliceMs + GRACE_MS;
    this.#checkedMs = nowMs;
    this.#longestGapMs = 0;
  }

  /** The entry's time that is left, and its function's memory. */
  readonly allowance = (): Allowance => ({
    leftMs: Math.max(1, this.#endMs - GRACE_MS - performance.now()),
    memoryBytes: (this.#sandbox?.definition.memoryMb ?? 0) * 2 ** 20,
    owner: this.#sandbox,
  });

  leave(): void {
    this.#sandbox = undefined;
  }

  /**
   * Stops an entry whose time is up, by disposing of its isolate: user code could catch an exception.
   * Every host function that user code can call repeatedly must call this.
   */
  enforce(): void {
    if (this.#sandbox === undefined) return;
    const nowMs = performance.now();
    this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#checkedMs);
    this.#checkedMs = nowMs;
    if (nowMs <= Math.min(this.#endMs, this.#sliceEndMs + this.#longestGapMs)) return;
    this.isExceeded = true;
    this.#sandbox.dispose();
  }
}
