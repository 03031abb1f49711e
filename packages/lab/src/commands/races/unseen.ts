/**
 * The remarks on what a search of `stormglass races` could not see: the effects of other data, another
 * date and other random numbers. A gap leaves the search without a verdict, unless the command has
 * `--no-strict`.
 */
import type { BlindSpot, SearchResult } from '@stormglass/contract/lab';
import { countText } from '@stormglass/contract/text/phrases';
import { valueText } from '@stormglass/contract/text/short-value';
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

/** The runs that have done no work in any of these searches of one pairing. */
export function idleReasonsOf(results: readonly SearchResult[]): InconclusiveReason[] {
  const [first = [], ...others] = results.map(({ coverage }) => coverage?.idleRuns ?? []);
  const texts = first
    .filter(({ target }) => others.every((idle) => idle.some((run) => run.target === target)))
    .map(({ target, result }) => {
      const returned = result === undefined ? 'nothing' : valueText(result);
      return `${target} does no work in any order, and returns ${returned}.`;
    });
  return Array.from(new Set(texts), (text) => ({ cause: 'idle-run', text }));
}

/** @param random the further searches of the same pairing, if its code calls `Math.random()` */
export function gapsOf(
  result: SearchResult,
  random: RandomTrials | undefined,
  allowed: readonly BlindSpot[],
): InconclusiveReason[] {
  const gaps: InconclusiveReason[] = [];
  const all = [result, ...resultsOf(random)];
  if (all.every(({ coverage }) => coverage?.writtenKeys.length === 0))
    gaps.push({
      cause: 'no-writes',
      text: 'No run writes a key. With other data or another rival, one may.',
    });
  const [gap] = random === undefined ? [] : randomGaps(random, allowed);
  if (gap !== undefined)
    gaps.push({
      cause: 'random',
      text: `The lowest and highest values of Math.random() were not searched completely. ${gap}`,
    });
  return gaps;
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
