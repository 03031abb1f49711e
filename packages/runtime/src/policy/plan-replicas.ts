/**
 * Computes how many replicas a key should have from its write rate. Reads do not count, because caches
 * already spread them.
 */

/** A key keeps its replicas until its write rate has been low for this long. */
export const CALM_MS = 60_000;
/** The share of a machine's storage thread that one replica may take. The rest is for other keys. */
const REPLICA_LOAD_MAX = 0.15;
/** The storage thread's time for one write, including the write's share of a commit and of a save. */
export const WRITE_COST_MS = 0.25;

export interface HotKey {
  /** Writes a second, over all replicas. */
  readonly writes: number;
  /** The highest `writes` within {@link CALM_MS}. */
  readonly peakWrites: number;
  /** The number of replicas including the owner, so 1 for an ordinary key. */
  readonly replicas: number;
}

export interface ReplicaLimits {
  /** A key is hot above this many writes per second. With 0, no key is ever hot. */
  readonly hotKeyWrites: number;
  readonly replicasMax: number;
}

/** Returns the new number of replicas, or `undefined` if it should not change. */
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
      why:
        `It receives ${Math.round(writes)} writes a second, and counts as hot above ` +
        `${hotKeyWrites}.`,
    };
  const peak = Math.max(peakWrites, writes);
  // Hysteresis: a key near a threshold keeps its replicas until its write rate has halved, because recalling
  // a replica causes a pause.
  if (neededAt(2 * peak) >= replicas) return undefined;
  return {
    replicas: neededAt(peak),
    why: `It received at most ${Math.round(peak)} writes a second in the last minute.`,
  };
}
