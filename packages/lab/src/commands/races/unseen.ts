/**
 * The remarks on what a search of `stormglass races` could not see: the effects of other data, another
 * date and other random numbers. A warning leaves the exit code at 0, unless the command has `--strict`.
 */
import type { BlindSpot, SearchResult } from '@stormglass/contract/lab';
import { countText } from '@stormglass/contract/text/phrases';
import {
  type InconclusiveReason,
  inconclusiveReasonsOf,
} from '../../races/inconclusive-reasons.ts';
import type { RandomTrials } from '../isolated/find-races.ts';

/** A rare branch may end its run early, which hides nothing. These causes leave a part of it unsearched. */
const HIDING_CAUSES = new Set<InconclusiveReason['cause']>([
  'cut-off',
  'missing-response',
  'missing-callee',
  'blind-spot',
]);

export const resultsOf = (random: RandomTrials | undefined): SearchResult[] =>
  random?.trials.flatMap(({ result }) => result ?? []) ?? [];

function randomGaps({ trials, isCutOff }: RandomTrials, allowed: readonly BlindSpot[]): string[] {
  const ofTrials = trials.flatMap(({ result, problem }) =>
    result === undefined
      ? (problem ?? [])
      : inconclusiveReasonsOf(result, allowed)
          .filter(({ cause }) => HIDING_CAUSES.has(cause))
          .map(({ text }) => text),
  );
  return [...ofTrials, ...(isCutOff ? ['Too many of its values change what the runs do.'] : [])];
}

/** @param random the further searches of the same pairing, if its code calls `Math.random()` */
export function warningsOf(
  result: SearchResult,
  random: RandomTrials | undefined,
  allowed: readonly BlindSpot[],
): InconclusiveReason[] {
  const warnings: InconclusiveReason[] = [];
  if ([result, ...resultsOf(random)].every(({ coverage }) => coverage?.writtenKeys.length === 0))
    warnings.push({
      cause: 'no-writes',
      text: 'No run writes a key. With other data or another rival, one may.',
    });
  const [gap] = random === undefined ? [] : randomGaps(random, allowed);
  if (gap !== undefined)
    warnings.push({
      cause: 'random',
      text: `The lowest and highest values of Math.random() were not searched completely. ${gap}`,
    });
  return warnings;
}

export function randomRemark({ trials }: RandomTrials): string {
  const searches = countText(trials.length, 'further search', 'further searches');
  return `The code calls Math.random(). Besides seeded values, ${searches} tried its lowest and highest values, but none between them.`;
}

/** @param starts for each search, the time at which its runs began, if a function has read the date */
export function dateRemarks(starts: readonly (number | undefined)[]): string[] {
  const startMs = starts.find((ms) => ms !== undefined);
  if (startMs === undefined) return [];
  const time = new Date(startMs).toISOString().replace(/\.\d+Z$/u, 'Z');
  return [`The code reads the time. The runs started at ${time}, and no other time was searched.`];
}
