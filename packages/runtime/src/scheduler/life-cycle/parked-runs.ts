/**
 * Holds the runs that are waiting for a compaction to end, with the time at which each began to wait.
 */
import type { Invocation } from '../state/invocation.ts';

export class ParkedRuns {
  /** Defined during a pause. */
  #sinceUs: Map<Invocation, number> | undefined;
  /** The runs that this pause has let continue beyond its grace period. */
  readonly #spared = new Set<Invocation>();

  get isPaused(): boolean {
    return this.#sinceUs !== undefined;
  }

  pause(): void {
    this.#sinceUs ??= new Map();
  }

  /** A run that is parked a second time keeps its original start time. */
  add(invocation: Invocation, sinceUs: number): void {
    if (this.#sinceUs?.has(invocation) === false) this.#sinceUs.set(invocation, sinceUs);
  }

  spare(invocation: Invocation): void {
    this.#spared.add(invocation);
  }

  wasSpared(invocation: Invocation): boolean {
    return this.#spared.has(invocation);
  }

  /** Ends the pause, and returns the runs that still wait. */
  release(): readonly (readonly [Invocation, sinceUs: number])[] {
    const parked = [...(this.#sinceUs ?? [])];
    this.#sinceUs = undefined;
    this.#spared.clear();
    return parked.filter(([{ attempt }]) => attempt.state.status === 'waiting');
  }
}
