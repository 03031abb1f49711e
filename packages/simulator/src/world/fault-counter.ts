/**
 * The kinds of fault that the simulator injects, and how often it did.
 */
export type FaultKind =
  /** A message that takes much longer than others. */
  | 'slow message'
  /** A message that others on its link may overtake, or that overtakes them. */
  | 'reordered message'
  | 'duplicated message'
  /** A message lost at random or on a cut link. */
  | 'lost message'
  /** A link, in one direction, that keeps or loses its messages for a while. */
  | 'partition'
  | 'worker crash'
  | 'storage crash'
  | 'server crash'
  /** A change that was on its way to the disk when its process died. */
  | 'lost save'
  /** A machine whose wall clock is skewed or drifts. */
  | 'wrong clock'
  | 'clock jump'
  | 'slow node'
  | 'slow disk'
  | 'tight disk'
  | 'full disk'
  | 'pause'
  | 'eviction'
  /** A value dropped from a storage node's memory. */
  | 'storage eviction'
  | `machine ${'crash' | 'pause' | 'drain' | 'join' | 'partition'}`
  /** A machine that the others have ended, or that has given up. */
  | 'machine ended'
  /** A start of the cluster after all its machines were gone. */
  | 'new generation'
  /** One that has raised the generation. */
  | 'compaction'
  /** No fault, but it meets them. */
  | 'lent worker'
  /** A statement that such a fault has hit. */
  | `engine ${'outage' | 'lost answer' | 'late' | 'deposed' | 'full' | 'slow'}`;

export class FaultCounter {
  readonly #counts = new Map<FaultKind, number>();

  count(kind: FaultKind, times = 1): void {
    if (times > 0) this.#counts.set(kind, (this.#counts.get(kind) ?? 0) + times);
  }

  counts(): ReadonlyMap<FaultKind, number> {
    return this.#counts;
  }
}
