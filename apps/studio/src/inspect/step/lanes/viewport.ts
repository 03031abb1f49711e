/** Which steps the lanes show, and where. Pure. */
import type { Bar } from './lane-layout.ts';

/** The width of the label column, in SVG units. */
export const GUTTER = 164;
/** Room for writes that were stored before the run. */
const LEAD = 26;
const END_MARGIN = 16;
const STEP_WIDTH_MIN = 22;
/** Steps may shrink to this width if the whole run then fits. */
const WHOLE_RUN_STEP_WIDTH_MIN = 12;
const STEP_WIDTH_MAX = 96;
/** Coordinates are clamped to this distance outside the view, so that no shape is huge. */
const OVERHANG = 200;

/** @param wanted the first step in view, as far as the ends of the run allow */
export function viewportOf(width: number, count: number, wanted: number) {
  const left = GUTTER + LEAD;
  const room = Math.max(STEP_WIDTH_MIN, width - left - END_MARGIN);
  const shown =
    count * WHOLE_RUN_STEP_WIDTH_MIN <= room ? count : Math.floor(room / STEP_WIDTH_MIN);
  const stepWidth = Math.min(STEP_WIDTH_MAX, room / shown);
  const first = Math.max(0, Math.min(count - shown, Math.round(wanted)));
  const xOf = (step: number): number => {
    const x =
      step < 0 ? left - LEAD / 2 - first * stepWidth : left + (step - first + 0.5) * stepWidth;
    return Math.max(-OVERHANG, Math.min(width + OVERHANG, x));
  };
  return {
    width,
    left,
    right: left + shown * stepWidth,
    first,
    shown,
    stepWidth,
    xOf,
    stepAt: (x: number) => first + Math.floor((x - left) / stepWidth),
    shows: (from: number, to = from) => to >= first - 1 && from <= first + shown,
    edgesOf: ({ from, to, isHandedTo, handsOn }: Bar) => ({
      left: xOf(from) + (isHandedTo ? 2 : -9),
      right: xOf(to) + (handsOn ? -2 : 9),
    }),
  };
}

export type Viewport = ReturnType<typeof viewportOf>;

/** The smallest move of the first step in view that keeps the line in the middle third. */
export const firstAround = ({ first, shown }: Viewport, step: number): number =>
  Math.max(step - Math.floor((shown * 2) / 3), Math.min(step - Math.floor(shown / 3), first));

/** An SVG path that follows the first point's lane, then curves to the second point. */
export function bend(x1: number, y1: number, x2: number, y2: number): string {
  const turn = Math.min(52, x2 - x1);
  return `M${x1} ${y1}H${x2 - turn}C${x2 - turn / 2} ${y1} ${x2 - turn / 2} ${y2} ${x2} ${y2}`;
}
