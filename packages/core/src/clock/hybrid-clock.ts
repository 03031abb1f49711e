/**
 * Hybrid logical clock (docs/internals/protocol.md#versions): the wall time, or one tick more than the
 * largest timestamp seen if that is later. A writer that has read a version therefore always writes a larger
 * timestamp, however wrong its wall clock is.
 */
import { assert } from '../base/assert.ts';
import type { WriterId } from '../base/ids.ts';
import { MACHINES_MAX, NUMBERS_PER_MACHINE } from '../base/machine.ts';

/** Hybrid logical clock: wall milliseconds × 4096 plus a logical part. A safe integer until 2039. */
export type HybridTimestamp = number;

export const HYBRID_TICKS_PER_MS = 4096;

/**
 * Each worker issues timestamps congruent to its number modulo this constant, so workers do not tie. An
 * LWW version is identified by its timestamp alone, so a tie would make two writes look like one. Ties
 * would be common: two writers whose clocks lag behind the same version both add one tick to it.
 */
const RESIDUES = 64;
/** The modulus in a cluster, where every worker and every gateway has its own number. */
export const CLUSTER_RESIDUES = MACHINES_MAX * NUMBERS_PER_MACHINE;

/**
 * @param previous the largest timestamp that this writer has issued or seen; 0 if there is none
 * @param wallMs milliseconds since 1970, with fraction
 * @param writer selects the residue; pass it if other writers may write the same key
 */
export function nextTimestamp(
  previous: HybridTimestamp,
  wallMs: number,
  writer?: WriterId,
  residues = RESIDUES,
): HybridTimestamp {
  const earliest = Math.max(previous + 1, Math.floor(wallMs * HYBRID_TICKS_PER_MS));
  const next =
    writer === undefined ? earliest : firstOfResidue(earliest, numberOf(writer), residues);
  assert(Number.isSafeInteger(next), () => `timestamp ${next} is not a safe integer`);
  return next;
}

function firstOfResidue(
  earliest: HybridTimestamp,
  residue: number,
  residues: number,
): HybridTimestamp {
  const ahead = (residue - (earliest % residues)) % residues;
  return earliest + (ahead < 0 ? ahead + residues : ahead);
}

/** The worker number in a writer id, such as 12 for `w12.3`. It is 0 if the id has no number. */
const numberOf = (writer: WriterId): number => Number(/^[^.]*?(\d+)/u.exec(writer)?.[1] ?? 0);

/** The wall milliseconds of a timestamp, its logical part cut off. */
export const wallMsOf = (timestamp: HybridTimestamp): number =>
  Math.floor(timestamp / HYBRID_TICKS_PER_MS);
