/** Where lines leave and reach cards that somebody has placed by hand, in a DAG that runs downward. Pure. */
import type { Rect } from '@xyflow/react';
import { EDITOR_SPACING } from '../../../base/graph/automatic-places.ts';
import type { OutcomeSize, PlacedExit } from '../../../base/graph/downward-layout.ts';
import { GRID } from '../../../base/graph/node-geometry.ts';
import { upToGrid } from '../measure/card-geometry.ts';

const { rail, label, lane } = EDITOR_SPACING;
/** A line keeps this distance from a card's rounded corner. */
const CORNER = 12;

export const isBelow = (target: Rect, source: Rect): boolean =>
  target.y >= source.y + source.height + 2 * GRID;

export const isWithin = (x: number, card: Rect): boolean =>
  x >= card.x + rail && x <= card.x + card.width - CORNER;

interface Outlet extends OutcomeSize {
  /** The cards to which its lines lead. */
  readonly targets: readonly Rect[];
}

/** Puts each label above its branch if the way there is free, and otherwise below its own card. */
export function freeExitsOf(
  card: Rect,
  outlets: readonly Outlet[],
  cards: readonly Rect[],
): PlacedExit[] {
  const [right, bottom] = [card.x + card.width, card.y + card.height];
  const isFreeTo = (x: number) =>
    cards.every(
      (other) =>
        other.x < right ||
        other.x > x + rail ||
        other.y > bottom + 2 * label ||
        other.y + other.height < card.y,
    );
  let wanted = card.x + rail;
  const ranked = outlets.map((outlet) => {
    const [target] = outlet.targets.toSorted((a, b) => a.x - b.x);
    // An outcome without a line stays beside the one before it.
    if (target !== undefined) wanted = Math.max(card.x, target.x) + rail;
    const isAbove = target !== undefined && isBelow(target, card) && isFreeTo(wanted);
    return { ...outlet, wanted, x: isAbove ? wanted : 0, depth: target?.y ?? -Infinity };
  });
  let taken = -Infinity;
  const lanes = ranked
    // Of two branches in one column, the line to the lower one passes on the left.
    .toSorted((a, b) => a.wanted - b.wanted || b.depth - a.depth || 0)
    .map(({ id, labelWidth, targets, x: above }, at) => {
      const left = targets.length > 0 ? labelWidth / 2 : Math.min(labelWidth / 2, rail);
      const isPlain = labelWidth === 0 && at === 0;
      const least = Math.max(card.x + rail, upToGrid(taken + lane + left));
      const free =
        isPlain || (above === 0 && targets.length === 0) ? least : Math.max(least, above);
      const x = Math.abs(free - right) < CORNER ? upToGrid(right + CORNER) : free;
      taken = x + labelWidth - left;
      return { id, x, y: bottom + (labelWidth > 0 ? label : 0) };
    });
  const beside = lanes.filter(({ x }) => x > right).toReversed();
  return lanes.map((own) => {
    const { id, x, y } = own;
    const side =
      card.y +
      Math.round((Math.min(card.height, 72) * (beside.indexOf(own) + 1)) / (beside.length + 1));
    const start =
      x > right
        ? [
            { x: right, y: side },
            { x, y: side },
          ]
        : [{ x, y: bottom }];
    return { outcome: id, stem: [...start, { x, y }] };
  });
}

/**
 * Returns where each line meets a card's top, so that each has its own arrowhead.
 * @param starts the horizontal position at which each line leaves its source
 */
export function freeArrivalsOf(card: Rect, starts: readonly number[]): number[] {
  const arrivals: number[] = [];
  let least = card.x + rail;
  for (const [at, start] of [...starts.entries()].toSorted(([, a], [, b]) => a - b)) {
    const x = isWithin(start, card) ? Math.max(least, start) : least;
    arrivals[at] = Math.min(x, card.x + card.width - CORNER);
    least = x + lane;
  }
  return arrivals;
}
