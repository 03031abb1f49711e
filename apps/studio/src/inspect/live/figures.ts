/** A DAG's traffic as words and addresses, shared by the parts of the Live view. Pure. */
import type { Query } from '@stormglass/client';
import type { DagTraffic, TrafficNode } from '@stormglass/contract';
import { runsAddress } from '../../base/address/addresses.ts';
import { levelWords } from '../../base/text/levels.ts';
import { countText, durationText, percentText } from '../../base/text/format-amount.ts';

/** A number, or a few words, with the address of the runs behind it. */
export interface Figure {
  readonly text: string;
  /** Absent if there are no such runs. */
  readonly href?: string | undefined;
  /** Colours the figure. */
  readonly part?: string;
}

/** Figures, and whose they are. Without `of`, those of all published runs. */
export interface Counted extends DagTraffic {
  readonly of?: 'draft' | 'newest';
  /** The updates that were lost in runs which are not counted, since they ran older versions. */
  readonly lostBefore?: number | undefined;
  /** Judging has lately fallen behind the traffic, so even complete figures count as estimates. */
  readonly isBehind?: boolean | undefined;
}

export const mostOf = <T>(
  items: readonly T[],
  countOf: (item: T) => number | undefined,
): T | undefined =>
  items
    .filter((item) => (countOf(item) ?? 0) > 0)
    .toSorted((a, b) => (countOf(b) ?? 0) - (countOf(a) ?? 0))[0];

export const listText = (items: readonly string[]): string =>
  new Intl.ListFormat('en').format(items);

/** ` at Causal`, with each level that a counted run had. */
export const atLevelsText = ({ levels = [] }: Pick<DagTraffic, 'levels'>): string =>
  levels.length === 0
    ? ''
    : ` at ${listText(levels.map(({ consistency }) => levelWords(consistency)))}`;

export const isSampled = ({ runs, judged, untraced, isBehind }: Counted): boolean =>
  judged > 0 && (judged < runs - untraced || isBehind === true);

/** The Runs page with the counted runs since the traffic's first second, or since a selection's first. */
export const runsOf = ({ kind, dag, series, of, since }: Counted, filters: Query = {}): string =>
  runsAddress({ [kind ?? 'dag']: dag, from: (of && since) ?? series[0]?.at, ...filters });

/** An estimate keeps two digits: more would be noise. */
const rounded = (value: number): number => Number(value.toPrecision(2));

/** A count that needs traces, with *about* if it comes from a sample. */
export const tracedCountText = (
  traffic: DagTraffic,
  count: number,
  singular: string,
  plural?: string,
): string =>
  isSampled(traffic)
    ? `about ${countText(Math.ceil(rounded(count)), singular, plural)}`
    : countText(count, singular, plural);

/** A rate in at most four characters: `0.4`, `11`, `1.2k`. */
export function rateText(perSecond: number): string {
  if (perSecond >= 999.5) return `${rounded(perSecond / 1_000)}k`;
  return String(perSecond < 10 ? Number(perSecond.toFixed(1)) : Math.round(perSecond));
}

/** The seconds over which rates are taken. */
export const recentSecondsOf = ({ series }: DagTraffic) => series.slice(-5);

/** Runs ended in the last seconds, but none of them was counted: they are untraced, or the history lags. */
const isRecentUnknown = (traffic: DagTraffic): boolean =>
  recentSecondsOf(traffic).some(({ runs }) => runs > 0) &&
  traffic.nodes.every(({ callsPerSecond = 0 }) => callsPerSecond === 0);

/** A rate that needs traces, with `≈` if it comes from a sample, and `?` if it is unknown. */
export function tracedRateText(traffic: DagTraffic, perSecond: number): string {
  if (perSecond === 0) return isRecentUnknown(traffic) ? '?' : '0';
  return isSampled(traffic) ? `≈${rateText(rounded(perSecond))}` : rateText(perSecond);
}

/** Never rounds a few to none, or most to all. */
export function shareText(part: number, whole: number): string {
  const share = part / whole;
  if (share > 0 && share < 0.01) return '<1 %';
  return percentText(share < 1 ? Math.min(share, 0.99) : 1);
}

export const latencyText = (ms: number): string =>
  ms >= 10 && ms < 100 ? `${Math.round(ms)} ms` : durationText(ms * 1_000);

export interface Reads {
  readonly hits: number;
  readonly misses: number;
  readonly stale: number;
  readonly all: number;
}

export function readsOf(parts: readonly Pick<TrafficNode, 'hits' | 'misses' | 'stale'>[]): Reads {
  const sum = (kind: 'hits' | 'misses' | 'stale') =>
    parts.reduce((total, part) => total + (part[kind] ?? 0), 0);
  const [hits, misses, stale] = [sum('hits'), sum('misses'), sum('stale')];
  return { hits, misses, stale, all: hits + misses + stale };
}

export const spanText = (seconds: number): string =>
  seconds === 60 ? 'minute' : `${seconds / 60} minutes`;

/** A percentile comes from a histogram and may lie above every call, so its link begins a little lower. */
export const slowestFromMs = (p95Ms: number): number => Math.floor(p95Ms * 90) / 100;
