/** The line under the headline which says that no update is lost, or none any more. Pure. */
import type { DagTraffic } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';
import type { Counted } from './figures.ts';
import { isAllJudged, keptOf } from './updates.ts';

/** Fewer runs without a loss say little about a remedy. */
const RUNS_MIN = 20;

/** The newest run that lost an update of a key, and the second in which the page first knew of it. */
export interface NewestLoss {
  readonly run: string;
  readonly knownAt: string;
}

/** Returns `before` itself while the key has no newer loss. */
export function newestLossOf(
  { keys, series }: DagTraffic,
  key: string | undefined,
  before: NewestLoss | undefined,
): NewestLoss | undefined {
  const run = keys.find((candidate) => candidate.key === key)?.lostUpdateRun;
  const knownAt = series.at(-1)?.at;
  if (run === undefined || knownAt === undefined) return undefined;
  return run === before?.run ? before : { run, knownAt };
}

/** Says nothing unless every run was judged: a loss may be among the others. */
export function noneLostText(traffic: Counted, loss?: NewestLoss): string | undefined {
  const { series } = traffic;
  if (!isAllJudged(traffic) || traffic.isBehind === true) return undefined;
  if (loss !== undefined) {
    const runs = series
      .filter(({ at, provisional }) => at > loss.knownAt && provisional !== true)
      .reduce((sum, second) => sum + second.runs, 0);
    return runs < RUNS_MIN ? undefined : `Since then, ${countText(runs, 'run')} lost none.`;
  }
  return keptOf(traffic)?.noun === 'update' ? 'No update was lost.' : undefined;
}
