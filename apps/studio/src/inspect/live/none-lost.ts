/** The good news under the headline: no update is lost, or none any more. Pure. */
import type { DagTraffic } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';
import { isSampled } from './figures.ts';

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
  const run = keys.find((one) => one.key === key)?.lostUpdateRun;
  const knownAt = series.at(-1)?.at;
  if (run === undefined || knownAt === undefined) return undefined;
  return run === before?.run ? before : { run, knownAt };
}

/** Says nothing unless every run was judged: a loss may be among the others. */
export function noneLostText(traffic: DagTraffic, loss?: NewestLoss): string | undefined {
  const { keys, nodes, series, untraced, truncated = 0, silentMachines = [] } = traffic;
  const unseen = untraced + truncated + silentMachines.length;
  if (unseen > 0 || isSampled(traffic) || keys.some(({ incomplete }) => incomplete))
    return undefined;
  if (loss !== undefined) {
    const runs = series
      .filter(({ at, provisional }) => at > loss.knownAt && provisional !== true)
      .reduce((sum, second) => sum + second.runs, 0);
    return runs < RUNS_MIN ? undefined : `Since then, ${countText(runs, 'run')} lost none.`;
  }
  const isLost =
    keys.some(({ lostUpdates }) => lostUpdates > 0) ||
    nodes.some(({ lostUpdates = [] }) => lostUpdates.length > 0);
  return !isLost && keys.some(({ updates }) => updates > 0) ? 'No update was lost.' : undefined;
}
