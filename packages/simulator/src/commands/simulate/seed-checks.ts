/**
 * The further checks that a seed gets, the same in a sweep and in its trace.
 */
import type { SweepOptions } from './sweep-options.ts';

export type SeedChecks = Pick<SweepOptions, 'isStrict' | 'isTwice'>;

/** One schedule in 64 has every message parsed with its schema, and one in eight of those has machines. */
const STRICT_PERIOD = 512;
const STRICT_SEEDS = new Set([0, 64, 128, 192, 255, 320, 384, 448]);
/** As many run twice, which shows whether a seed still means one history. */
const TWICE_SEEDS = new Set([32, 96, 160, 224, 287, 352, 416, 480]);

/** @param ofAll the checks that the command line gives to every seed */
export const checksOf = (seed: number, ofAll: SeedChecks): SeedChecks => ({
  isStrict: ofAll.isStrict || STRICT_SEEDS.has(seed % STRICT_PERIOD),
  isTwice: ofAll.isTwice || TWICE_SEEDS.has(seed % STRICT_PERIOD),
});
