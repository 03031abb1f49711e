/**
 * How many replicas a key should have, by its writes. Caches spread reads already.
 */

/** A key keeps its replicas until it has been calm for this long. */
export const CALM_MS = 60_000;
/** The share of a machine's storage thread that one replica may take. The rest is for other keys. */
const REPLICA_LOAD_MAX = 0.15;
/** The thread's time for one write, with its part of a commit and of a save. */
export const WRITE_COST_MS = 0.25;

export interface HotKey {
  /** Writes a second, over all replicas. */
  readonly writes: number;
  /** The highest `writes` within {@link CALM_MS}. */
  readonly peakWrites: number;
  /** The owner included, so 1 for an ordinary key. */
  readonly replicas: number;
}

export interface ReplicaLimits {
  /** The writes a second above which a key is hot; with 0, none is. */
  readonly hotKeyWrites: number;
  readonly replicasMax: number;
}

/** `undefined` if the key keeps the replicas that it has. */
export function planReplicas(
  { writes, peakWrites, replicas }: HotKey,
  { hotKeyWrites, replicasMax }: ReplicaLimits,
): { readonly replicas: number; readonly why: string } | undefined {
  const neededAt = (rate: number): number => {
    if (hotKeyWrites === 0 || rate <= hotKeyWrites) return 1;
    const byWork = Math.ceil((rate * WRITE_COST_MS) / 1_000 / REPLICA_LOAD_MAX);
    return Math.min(Math.max(byWork, 2), replicasMax);
  };
  const needed = neededAt(writes);
  if (needed > replicas)
    return {
      replicas: needed,
      why: `It takes ${Math.round(writes)} writes a second, and is hot above ${hotKeyWrites}.`,
    };
  const peak = Math.max(peakWrites, writes);
  // A key near a step keeps its replicas until its writes have halved, because a recall costs a pause.
  if (neededAt(2 * peak) >= replicas) return undefined;
  return {
    replicas: neededAt(peak),
    why: `It has taken at most ${Math.round(peak)} writes a second in the last minute.`,
  };
}
