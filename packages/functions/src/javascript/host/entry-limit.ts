/**
 * The time limit of an entry, in wall-clock time. The timer of isolated-vm stands still while the host is
 * called, so a loop of such calls would outlast its limit many times over and cost the worker.
 */
import type { Sandbox } from './sandbox.ts';

/** Lets a loop that awaits its requests yield first, which ends its call and spares the isolate. */
const GRACE_MS = 10;

export class EntryLimit {
  /** Whether {@link enforce} has stopped the latest entry. */
  isExceeded = false;
  #sandbox: Sandbox | undefined;
  #endMs = 0;

  enter(sandbox: Sandbox | undefined, endMs: number): void {
    this.isExceeded = false;
    this.#sandbox = sandbox;
    this.#endMs = endMs + GRACE_MS;
  }

  leave(): void {
    this.#sandbox = undefined;
  }

  /**
   * Stops an entry whose time is up, by disposing of its isolate: user code could catch an exception.
   * Every host function that user code can call repeatedly must call this.
   */
  enforce(): void {
    if (this.#sandbox === undefined || performance.now() <= this.#endMs) return;
    this.isExceeded = true;
    this.#sandbox.dispose();
  }
}
