/** Draws interleavings at random until the two levels differ in one. */
import type { Experiment } from '@stormglass/contract/lab';
import { compareToEnd, type Comparison } from './comparison.ts';
import { isSubstantial } from './differences.ts';

const DRAWS_MAX = 200;
/** After so many known interleavings in a row, further draws are unlikely to find a new one. */
const REPEATS_MAX = 40;

/** `onTried` gets the number of distinct interleavings that showed no difference. */
export async function findInterleaving(
  experiment: Experiment,
  signal: AbortSignal,
  onTried: (count: number) => void,
): Promise<Comparison | undefined> {
  const tried = new Set<string>();
  for (let draw = 0, repeats = 0; draw < DRAWS_MAX && repeats < REPEATS_MAX; draw += 1) {
    // Ranked draws find stale reads, which need a long delay. The others find close races.
    const isRanked = draw % 2 === 0;
    const drawn = await compareToEnd(
      { ...experiment, schedule: '' },
      `${experiment.seed}/${draw}`,
      isRanked,
    );
    if (signal.aborted) break;
    if (drawn.differences.some(isSubstantial)) return drawn;
    repeats = tried.has(drawn.experiment.schedule) ? repeats + 1 : 0;
    onTried(tried.add(drawn.experiment.schedule).size);
  }
  return undefined;
}
