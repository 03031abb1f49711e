/** The reasons why a search without a find does not show that every order holds. Pure. */
import {
  type BlindSpot,
  blindSpotsText,
  conclusionOf,
  coverageCaveats,
  type SearchResult,
} from '@stormglass/contract/lab';
import { countText, namesText } from '@stormglass/contract/text/phrases';

export interface InconclusiveReason {
  readonly cause:
    | 'cut-off'
    | 'nothing-concurrent'
    | 'failed-runs'
    | 'unjudged'
    | 'missing-response'
    | 'missing-callee'
    | 'no-data'
    | 'unread-key'
    | 'missing-name'
    | 'blind-spot'
    | 'idle-run'
    | 'no-writes'
    | 'random';
  /** A sentence. */
  readonly text: string;
}

/** Code that finds no data often returns before the write that could race. */
const lacksData = ({ coverage }: SearchResult): boolean =>
  coverage?.writtenKeys.length === 0 && coverage.absentKeys.length > 0;

/**
 * Empty only if every order holds. A cause comes before those that it brings about.
 * @param allowed the blind spots that the user accepts
 */
export function inconclusiveReasonsOf(
  result: SearchResult,
  allowed: readonly BlindSpot[] = [],
): InconclusiveReason[] {
  const { status, tried, unjudged, unfinishedReason, coverage, missing, missingKeys } = result;
  const reasons: InconclusiveReason[] = coverageCaveats(result);
  const add = (cause: InconclusiveReason['cause'], text: string) => reasons.push({ cause, text });
  if (unjudged > 0 && reasons.length === 0) {
    const reason = unfinishedReason === undefined ? '' : ` ${unfinishedReason}`;
    add('unjudged', `${unjudged} of ${tried} orders did not get far enough to be judged.${reason}`);
  }
  const hasRun = reasons.length === 0;
  if (status !== 'complete')
    add('cut-off', `The search was cut off after ${countText(tried, 'order')}. There are more.`);
  if (hasRun && conclusionOf(result) === 'nothing-concurrent')
    add('nothing-concurrent', 'Nothing ran side by side.');
  if (hasRun && lacksData(result))
    add('no-data', `No run writes, and none finds ${namesText(coverage?.absentKeys ?? [])}.`);
  else if (hasRun)
    for (const { target, keys } of coverage?.runsWithoutData ?? [])
      add('no-data', `${target} writes nothing, and finds no ${namesText(keys)}.`);
  const names = [...missingKeys.map((key) => `a key ${key}`), ...missing];
  if (hasRun && names.length > 0)
    add('missing-name', `The rule asks for ${namesText(names)}, which no order has.`);
  const blindSpots = result.blindSpots?.filter((spot) => !allowed.includes(spot)) ?? [];
  if (blindSpots.length > 0) add('blind-spot', blindSpotsText(blindSpots));
  return reasons;
}
