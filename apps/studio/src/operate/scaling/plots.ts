/** The charts of the Scaling page, as series over time with a vertical scale and a sentence. Pure. */
import type { ClusterHistory, ObjectiveStatus, Outage, ScalingSample } from '@stormglass/contract';
import { type Period, type TimeAxis, xOf } from '../dashboard/time-axis.ts';
import { figureText, missedPeriodsOf, missedText, subjectText } from './scaling-view.ts';

export interface Series {
  readonly name: string;
  readonly look: 'line' | 'second' | 'limit' | 'area' | 'wanted';
  /** `undefined` interrupts the line. */
  readonly points: readonly (readonly [atMs: number, value: number | undefined])[];
}

export interface Plot {
  readonly title: string;
  readonly unit: string;
  readonly series: readonly Series[];
  /** Ascending; the first and the last are the ends of the scale. */
  readonly ticks: readonly number[];
  readonly isLogarithmic?: boolean;
  readonly missed?: readonly Period[];
}

const valuesOf = (series: readonly Series[]): number[] =>
  series.flatMap(({ points }) => points.flatMap(([, value]) => value ?? []));

/** Whole numbers from 0, in at most four steps. */
function linearTicksOf(highest: number): readonly number[] {
  const unit = 10 ** Math.floor(Math.log10(Math.max(1, highest / 4)));
  const step = unit * ([1, 2, 5].find((times) => times * unit * 4 >= highest) ?? 10);
  return Array.from({ length: Math.max(1, Math.ceil(highest / step)) + 1 }, (_, at) => at * step);
}

/** Powers of ten, since an overload multiplies latency by hundreds. */
function logarithmicTicksOf(values: readonly number[]): readonly number[] {
  const powers = values.filter((value) => value > 0).map(Math.log10);
  if (powers.length === 0) return [1, 10, 100];
  const high = Math.floor(Math.max(...powers)) + 1;
  const low = Math.max(high - 5, Math.ceil(Math.min(...powers)) - 1);
  return Array.from({ length: high - low + 1 }, (_, at) => 10 ** (low + at));
}

/** @param objective the one whose latency is drawn; without any, the p99 of all calls */
export function plotsOf(
  samples: readonly ScalingSample[],
  objective: ObjectiveStatus | undefined,
  history: ClusterHistory,
): readonly Plot[] {
  const series = (
    name: string,
    look: Series['look'],
    valueOf: (sample: ScalingSample) => number | undefined,
  ): Series => ({
    name,
    look,
    points: samples.map((sample) => [Date.parse(sample.at), valueOf(sample)]),
  });
  const linear = (title: string, unit: string, least: number, ...all: Series[]): Plot => ({
    title,
    unit,
    series: all,
    ticks: linearTicksOf(Math.max(least, ...valuesOf(all))),
  });
  const measured = ({ objectives }: ScalingSample) =>
    objectives.find(({ of }) => of === objective?.of);
  const latency =
    objective === undefined
      ? [series('p99', 'line', ({ p99Ms }) => p99Ms)]
      : [
          series(`p${objective.percentile}`, 'line', (sample) => measured(sample)?.nowMs),
          series('objective', 'limit', (sample) => measured(sample)?.limitMs),
        ];
  return [
    {
      title: `Latency of ${objective === undefined || objective.of === 'cluster' ? 'all calls' : subjectText(objective.of)}`,
      unit: ' ms',
      series: latency,
      ticks: logarithmicTicksOf(valuesOf(latency)),
      isLogarithmic: true,
      ...(objective !== undefined && { missed: missedPeriodsOf(samples, objective.of) }),
    },
    linear(
      'Calls a second',
      '',
      1,
      series('calls', 'line', ({ callsPerSecond }) => callsPerSecond),
    ),
    linear(
      'Load',
      ' %',
      100,
      series('workers', 'line', ({ workersLoad }) => workersLoad * 100),
      series('storage', 'second', ({ storageLoad }) => storageLoad * 100),
    ),
    linear(
      'Machines',
      '',
      2,
      { name: 'serving', look: 'area', points: servingOf(samples, history) },
      series('wanted', 'wanted', ({ wanted }) => wanted),
    ),
  ];
}

/** From 0 at the bottom of the scale to 1 at its top. */
export function heightOf({ ticks, isLogarithmic }: Plot, value: number): number {
  const scale = isLogarithmic === true ? Math.log10 : Number;
  const [low, high] = [scale(ticks[0] ?? 0), scale(ticks.at(-1) ?? 1)];
  return Math.max(0, (scale(value) - low) / (high - low));
}

/** A sample stands for the time before it, where a missed objective is shaded, so the line begins there. */
export function withFirstInterval(series: Series): Series {
  const [first, second] = series.points;
  if (first === undefined || second === undefined) return series;
  return { ...series, points: [[2 * first[0] - second[0], first[1]], ...series.points] };
}

/** Machines and limits change in steps. A lone point is a line without length, which its caps make a dot. */
export function pathOf(
  { look, points }: Series,
  axis: TimeAxis,
  yOf: (value: number) => number,
): string {
  const isStepped = look !== 'line' && look !== 'second';
  return points
    .map(([atMs, value], index) => {
      if (value === undefined) return '';
      const [x, y] = [xOf(axis, atMs).toFixed(1), yOf(value).toFixed(1)];
      if (points[index - 1]?.[1] === undefined) return `M${x} ${y}h0`;
      return isStepped ? `H${x}V${y}` : `L${x} ${y}`;
    })
    .join('');
}

/** The text alternative of a chart. */
export function plotText({ title, unit, series, missed }: Plot): string {
  const sentences = series.map((line) => {
    const values = valuesOf([line]);
    const last = values.at(-1);
    if (last === undefined) return `${line.name}: nothing measured.`;
    const [low, high] = [Math.min(...values), Math.max(...values)].map(figureText);
    return low === high
      ? `${line.name}: ${low}${unit}.`
      : `${line.name}: from ${low} to ${high}${unit}, last ${figureText(last)}${unit}.`;
  });
  return [`${title}.`, ...sentences, ...(missed ? [`${missedText(missed)}.`] : [])].join(' ');
}

const MARK_WIDTH = 24;

/** Decisions too near each other for a mark each share one, as `3–5`. */
export function marksOf(
  decisions: readonly { readonly number: number; readonly atMs: number }[],
  axis: TimeAxis,
) {
  const marks: { x: number; first: number; last: number }[] = [];
  for (const { number, atMs } of decisions) {
    const [x, before] = [xOf(axis, atMs), marks.at(-1)];
    if (before !== undefined && x - before.x < 2 * MARK_WIDTH) before.last = number;
    else marks.push({ x, first: number, last: number });
  }
  return marks.map(({ x, first, last }) => ({
    x,
    text: first === last ? `${first}` : `${first}–${last}`,
  }));
}

const OUTAGE_LABEL_WIDTH = 72;

/** The machine of each outage, above its band. Where room is short the newer one wins. */
export function outageLabelsOf(
  outages: readonly (Period & { readonly outage: Outage })[],
  axis: TimeAxis,
) {
  let end = axis.right;
  return outages.toReversed().flatMap(({ fromMs, outage }) => {
    const x = Math.min(xOf(axis, fromMs), axis.right - OUTAGE_LABEL_WIDTH);
    if (x + OUTAGE_LABEL_WIDTH > end) return [];
    end = x;
    return [{ x, text: `${outage.machine} ${outage.lostAt === undefined ? 'silent' : 'lost'}` }];
  });
}

/**
 * The machines that served, over time. Samples alone would draw a loss late, and miss a short one, so
 * between two samples the count follows the changes of the machines.
 */
function servingOf(
  samples: readonly ScalingSample[],
  { changes, outages }: ClusterHistory,
): Series['points'] {
  const turns = [
    ...outages.map(({ silentAt }) => ({ at: silentAt, by: -1 })),
    ...changes.filter(({ change }) => change === 'machine-left').map(({ at }) => ({ at, by: -1 })),
    ...changes.filter(({ change }) => change === 'machine-joined').map(({ at }) => ({ at, by: 1 })),
  ].map(({ at, by }) => ({ atMs: Date.parse(at), by }));
  // A sample counts a silent machine until it is lost.
  const silentAt = (atMs: number): number =>
    outages.filter(
      ({ silentAt: from, lostAt }) =>
        Date.parse(from) <= atMs && !(Date.parse(lostAt ?? '') <= atMs),
    ).length;
  return samples.flatMap(({ at, machines }, index) => {
    const [fromMs, toMs] = [Date.parse(at), Date.parse(samples[index + 1]?.at ?? '') || Infinity];
    let count = machines - silentAt(fromMs);
    const between = turns
      .filter(({ atMs }) => atMs > fromMs && atMs < toMs)
      .toSorted((a, b) => a.atMs - b.atMs);
    return [
      [fromMs, count] as const,
      ...between.map(({ atMs, by }) => [atMs, (count += by)] as const),
    ];
  });
}
