/** The lines of the Live view's charts: a point for each second, from 0 to 1 on both axes. Pure. */
import type { DagTraffic } from '@stormglass/contract';
import { readsOf, recentSecondsOf } from './figures.ts';

type Second = DagTraffic['series'][number];

export interface Lines {
  /** SVG paths in a box of 1 by 1. A lone point is a line without length, which its caps make a dot. */
  readonly settled: string;
  readonly provisional: string;
  /** The area below both. */
  readonly area: string;
}

export const hitShareOf = (second: Second): number | undefined => {
  const { hits, all } = readsOf([second]);
  return all === 0 ? undefined : hits / all;
};

export const xOf = (series: readonly Second[], index: number): number =>
  Math.min(1, Math.max(0, index / Math.max(1, series.length - 1)));

/** A second without a value, or with a silent machine, interrupts the line. */
export function linesOf(
  series: readonly Second[],
  heightOf: (second: Second) => number | undefined,
): Lines {
  const points = series.map((second, index) => {
    const height = second.incomplete === true ? undefined : heightOf(second);
    if (height === undefined) return undefined;
    return `${Number(xOf(series, index).toFixed(4))} ${Number((1 - height).toFixed(4))}`;
  });
  const pathOf = (isProvisional: boolean) => {
    const isDrawn = (index: number) =>
      points[index] !== undefined && (series[index]?.provisional === true) === isProvisional;
    return points
      .map((point, index) => {
        if (!isDrawn(index)) return '';
        return `${isDrawn(index - 1) ? '' : `M${points[index - 1] ?? point}`}L${point}`;
      })
      .join('');
  };
  const area = points.map((point, index) => {
    if (point === undefined) return '';
    const start = points[index - 1] === undefined ? `M${point.split(' ')[0]} 1` : '';
    return `${start}L${point}${points[index + 1] === undefined ? 'V1Z' : ''}`;
  });
  return { settled: pathOf(false), provisional: pathOf(true), area: area.join('') };
}

/** The stretches in which a machine was silent. */
export function gapsOf(series: readonly Second[]): readonly { from: number; to: number }[] {
  const gaps: { from: number; to: number }[] = [];
  for (const [index, { incomplete }] of series.entries()) {
    if (incomplete !== true) continue;
    const [last, to] = [gaps.at(-1), xOf(series, index + 0.5)];
    if (last !== undefined && series[index - 1]?.incomplete === true) last.to = to;
    else gaps.push({ from: xOf(series, index - 0.5), to });
  }
  return gaps;
}

/** The top of the scale of runs: 1, 2 or 5 times a power of ten, so that it changes rarely. */
export function runsScaleOf(series: readonly Second[]): number {
  const most = Math.max(1, ...series.map(({ runs, refused = 0 }) => Math.max(runs, refused)));
  const unit = 10 ** Math.floor(Math.log10(most));
  return unit * ([1, 2, 5].find((times) => times * unit >= most) ?? 10);
}

/** Over the last five seconds, like the rates on the nodes. */
export function runsPerSecondOf(traffic: DagTraffic): number {
  const recent = recentSecondsOf(traffic);
  return recent.reduce((sum, { runs }) => sum + runs, 0) / Math.max(1, recent.length);
}
