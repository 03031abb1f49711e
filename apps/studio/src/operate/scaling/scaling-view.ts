/** The words and figures of the Scaling page. Pure. */
import type {
  ObjectiveStatus,
  ScalingDecision,
  ScalingSample,
  ScalingStatus,
} from '@stormglass/contract';
import type { Period } from '../dashboard/time-axis.ts';
import { countText } from '../../base/text/format-amount.ts';

/** Two digits are all that a measured figure is worth below 10. */
export const figureText = (value: number): string =>
  (value < 10 ? Number(value.toPrecision(2)) : Math.round(value)).toLocaleString('en');

export const msText = (ms: number): string => `${figureText(ms)} ms`;

/** `All calls`, or the name of the function or DAG. */
export const subjectText = (of: string): string =>
  of === 'cluster' ? 'All calls' : of.slice(of.indexOf('/') + 1);

/** The objective that is missed, or nearest to that. */
export const tightestOf = (objectives: readonly ObjectiveStatus[]): ObjectiveStatus | undefined =>
  objectives.toSorted(
    (a, b) => Number(a.isMet) - Number(b.isMet) || b.nowMs / b.limitMs - a.nowMs / a.limitMs,
  )[0];

export function headlineOf({ objectives, machines, wanted }: ScalingStatus): string {
  const tightest = tightestOf(objectives);
  if (tightest === undefined || tightest.nowMs === 0) {
    if (wanted !== machines)
      return `${countText(wanted, 'machine is', 'machines are')} wanted, and ${countText(machines, 'serves', 'serve')}`;
    return `${countText(machines, 'machine serves', 'machines serve')}, as wanted`;
  }
  const { of, nowMs, limitMs, isMet } = tightest;
  const calls = of === 'cluster' ? 'Calls' : `Calls of ${subjectText(of)}`;
  return isMet
    ? `${calls} take ${msText(nowMs)} of the allowed ${limitMs}`
    : `${calls} take ${msText(nowMs)}, but the limit is ${limitMs}`;
}

/** The 0.1 % of 30 days in which an objective may be missed. */
const BUDGET_MINUTES = 43.2;

export function budgetText(budgetLeft: number): string {
  if (budgetLeft <= 0) return 'used up';
  const minutes = Math.floor(budgetLeft * BUDGET_MINUTES);
  return `${minutes === 0 ? 'under 1' : minutes} of ${Math.floor(BUDGET_MINUTES)} min`;
}

const PARTS = ['waiting', 'computing', 'reading', 'storing'] as const;

export function timePartsOf({ time }: ObjectiveStatus) {
  if (time === undefined) return [];
  const totalMs = PARTS.reduce((sum, part) => sum + time[`${part}Ms`], 0);
  return PARTS.map((part) => {
    const ms = time[`${part}Ms`];
    return { part, ms, share: totalMs === 0 ? 0 : ms / totalMs };
  });
}

/** The stretches in which an objective was missed. A sample stands for the time since the one before. */
export function missedPeriodsOf(samples: readonly ScalingSample[], of: string): readonly Period[] {
  const periods: Period[] = [];
  const ends = samples.map(({ at }) => Date.parse(at));
  ends.forEach((toMs, index) => {
    if (samples[index]?.objectives.find((objective) => objective.of === of)?.isMet !== false)
      return;
    const fromMs = ends[index - 1] ?? 2 * toMs - (ends[1] ?? toMs);
    const joined = periods.at(-1)?.toMs === fromMs ? periods.pop() : undefined;
    periods.push({ fromMs: joined?.fromMs ?? fromMs, toMs });
  });
  return periods;
}

export function missedText(periods: readonly Period[]): string {
  if (periods.length === 0) return 'Met all the time';
  const seconds = Math.round(
    periods.reduce((sum, period) => sum + period.toMs - period.fromMs, 0) / 1_000,
  );
  const length =
    seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return `Not met for ${length}${periods.length > 1 ? `, in ${periods.length} stretches` : ''}`;
}

export interface DecisionRow {
  /** Counts from the oldest that is known, so that it stays when time passes. */
  readonly number: number;
  readonly atMs: number;
  readonly title: string;
  readonly why: string;
  readonly key: string | undefined;
}

function titleOf(decision: ScalingDecision): string {
  if (decision.type === 'replicas')
    return decision.replicas > 1
      ? `is on ${decision.replicas} storage nodes`
      : 'is with its owner alone';
  const { add, wanted } = decision;
  return `${countText(Math.abs(add), 'machine')} ${add > 0 ? 'more' : 'fewer'}: ${wanted} wanted`;
}

export const decisionRowsOf = (
  decisions: readonly ScalingDecision[],
  { fromMs }: Period,
): readonly DecisionRow[] =>
  decisions
    .map((decision, index) => ({
      number: index + 1,
      atMs: Date.parse(decision.at),
      title: titleOf(decision),
      why: decision.why,
      key: decision.type === 'replicas' ? decision.key : undefined,
    }))
    .filter(({ atMs }) => atMs >= fromMs);
