/** The one linear scale of a run's bars. A wait that is longer than all the work is folded. Pure. */
import { coveredUs, type RunTime, type Span } from './run-time.ts';

/** Shares of the axis: of one fold, and of all together. */
const FOLD_SHARE = 0.13;
const FOLDS_SHARE_MAX = 0.3;

interface Tick {
  /** From 0 to 1. */
  readonly place: number;
  readonly text: string;
}

export interface TimeScale {
  /** From 0 to 1. */
  readonly placeOf: (at: number) => number;
  readonly folds: readonly Span[];
  /** They count the time outside the folds. */
  readonly ticks: readonly Tick[];
}

const UNITS = [
  ['h', 3_600_000_000],
  ['min', 60_000_000],
  ['s', 1_000_000],
  ['ms', 1_000],
  ['µs', 1],
] as const;
const STEPS_MAX = 5;
/** A tick's text needs this share of the axis to its right. */
const TICK_ROOM = 0.08;

export function timeScaleOf({ from, to, suspensions, workUs }: RunTime): TimeScale {
  const folds = suspensions.filter((wait) => wait.to - wait.from > workUs);
  const foldShare = Math.min(FOLD_SHARE, FOLDS_SHARE_MAX / folds.length);
  const lengthUs = Math.max(1, to - from - coveredUs(folds));
  const perUs = (1 - foldShare * folds.length) / lengthUs;
  const placeOf = (at: number): number => {
    let place = (at - from) * perUs;
    for (const fold of folds) {
      const foldUs = fold.to - fold.from;
      const withinUs = Math.min(Math.max(0, at - fold.from), foldUs);
      place += withinUs * (foldShare / foldUs - perUs);
    }
    return Math.min(Math.max(0, place), 1);
  };
  const [unit, unitUs] = UNITS.find(([, us]) => lengthUs >= 2 * us) ?? ['µs', 1];
  const least = lengthUs / unitUs / STEPS_MAX;
  const power = 10 ** Math.floor(Math.log10(least));
  const step = ([1, 2, 5].find((factor) => factor * power >= least) ?? 10) * power;
  const ticks = Array.from({ length: STEPS_MAX }, (_, index) => {
    let at = from + index * step * unitUs;
    for (const fold of folds) if (at > fold.from) at += fold.to - fold.from;
    const text = index === 0 ? '0' : `${Number((index * step).toPrecision(3))} ${unit}`;
    return { place: placeOf(at), text };
  });
  const hasRoom = ({ place }: Tick) =>
    [1, ...folds.map((fold) => placeOf(fold.from))].every(
      (edge) => edge < place || edge - place > TICK_ROOM,
    );
  return { placeOf, folds, ticks: ticks.filter(hasRoom) };
}
