/**
 * The runs that wait for the end of a compaction's pause, each with the time since when.
 */
import type { Invocation } from '../state/invocation.ts';

export class ParkedRuns {
  /** Defined during a pause. */
  #sinceUs: Map<Invocation, number> | undefined;

  get isPaused(): boolean {
    return this.#sinceUs !== undefined;
  }

  pause(): void {
    this.#sinceUs ??= new Map();
  }

  /** A run that is parked again keeps its first time. */
  add(invocation: Invocation, sinceUs: number): void {
    if (this.#sinceUs?.has(invocation) === false) this.#sinceUs.set(invocation, sinceUs);
  }

  /** Ends the pause, and returns the runs that still wait. */
  release(): readonly (readonly [Invocation, sinceUs: number])[] {
    const parked = [...(this.#sinceUs ?? [])];
    this.#sinceUs = undefined;
    return parked.filter(([{ attempt }]) => attempt.state.status === 'waiting');
  }
}
