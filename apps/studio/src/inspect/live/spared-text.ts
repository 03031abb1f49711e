/** The line on Live's floor of caches: what the hits have spared. Pure. */
import type { DagTraffic } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';

/** The median of fewer reads says little. */
const READS_MIN = 20;

const msText = (ms: number): string =>
  ms < 0.01
    ? 'under 0.01 ms'
    : `${ms.toLocaleString('en', { maximumSignificantDigits: ms < 1 ? 1 : 2 })} ms`;

/** The median times of a hit and of a miss. `undefined` while there are too few of either. */
export function mediansOf(spared: DagTraffic['spared']) {
  const { hits = 0, misses = 0, hitMs = 0, missMs = 0 } = spared ?? {};
  if (hits < READS_MIN || misses < READS_MIN) return undefined;
  return { hit: msText(hitMs), miss: msText(missMs) };
}

/**
 * The two medians are never multiplied into a time saved: reads overlap, and a miss also waits in queues.
 * @param isEstimate only a sample of the runs was counted
 */
export function sparedText(spared: DagTraffic['spared'], isEstimate: boolean): string | undefined {
  if (spared === undefined || spared.hits === 0) return undefined;
  const medians = mediansOf(spared);
  const count = `${isEstimate ? '≈' : ''}${countText(spared.hits, 'hit')} spared a trip to the store.`;
  if (medians === undefined) return count;
  return `${count} Here a hit took ${medians.hit}, and a miss ${medians.miss} (medians).`;
}
