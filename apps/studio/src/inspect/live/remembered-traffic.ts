/** The Live view's memory of one watch of traffic, from each change to the next. Pure. */
import type { Counted } from './figures.ts';
import { type Pace, paceAfter } from './steady-verdict.ts';
import type { Watched } from './traffic-watch.ts';
import { worstLossOf } from './updates.ts';

/** The runs that are watched. Another span of time is the same subject. */
interface Subject {
  readonly dag: string;
  readonly draft?: string | undefined;
}

export interface Remembered extends Watched, Subject {
  readonly pace?: Pace | undefined;
  /**
   * The most updates that the DAG's present code was seen to lose. One later run, as of a schedule, moves the
   * window past them.
   */
  readonly lostMost?: number | undefined;
}

/** Nothing that was seen of another subject counts. */
export const rememberedOf = (last: Remembered | undefined, { dag, draft }: Subject): Remembered =>
  last?.dag === dag && last.draft === draft ? last : { dag, draft };

export function rememberedAfter(before: Remembered, change: Watched): Remembered {
  if (change.traffic === undefined) return { ...before, ...change };
  const pace = paceAfter(before.pace, change.traffic);
  const traffic: Counted = { ...change.traffic, isBehind: pace.heldUntilMs !== undefined };
  const lost = Math.max(before.lostMost ?? 0, worstLossOf(traffic)?.count ?? 0);
  const lostMost = traffic.outdated === undefined && lost > 0 ? lost : undefined;
  return { ...before, ...change, traffic, pace, lostMost };
}
