/** Places the labels of lines where they touch no node, no arrowhead and no other label. Pure. */
import type { NodePlace } from '@stormglass/core';
import type { Box } from '../ui/use-box.ts';
import { textWidthOf } from './arrange.ts';
import type { WirePath } from './wire-paths.ts';

type Rectangle = NodePlace & Box;

/** `DagGraph.module.css` has the same measures. */
const LABEL = { height: 22, padding: 16, type: 12 };
const ARROWHEAD = 10;
const GAP = 2;
/** The place on a node's upper border that a badge may take. */
const BADGE = { width: 76, height: 14 };
/** The picture ends this far above the nodes. */
const ABOVE = { x: -1e6, y: -1e6 - 20, width: 2e6, height: 1e6 };
/** A label may stand on its line or beside it. From a narrow gap it goes past the nodes' corners. */
const SHIFTS = [0, -8, 8, -14, 14, -30, 30];
/** The costs of a place, beside a half for each pixel between it and the middle of its line. */
const COSTS = { coveredPixel: 20, badgePixel: 0.2, pointOfOtherLine: 25, shiftedPixel: 3 };

export function labelBoxOf(text: string, { x, y }: NodePlace): Rectangle {
  const [width, height] = [textWidthOf(text, LABEL.type) + LABEL.padding, LABEL.height];
  return { x: x - width / 2, y: y - height / 2, width, height };
}

const overlapOf = (a: Rectangle, b: Rectangle): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) + GAP - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) + GAP - Math.max(a.y, b.y));

const holds = (box: Rectangle, { x, y }: NodePlace): boolean =>
  x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;

/**
 * The middle of each label. Short lines choose first, since they have the fewest places.
 * @param texts in the order of `wires`; empty for a line without a label
 */
export function labelPlacesOf(
  wires: readonly WirePath[],
  texts: readonly string[],
  boxes: readonly Rectangle[],
): readonly NodePlace[] {
  const arrowheads = wires
    .filter(({ edge }) => edge.when !== undefined)
    .map(({ end }) => ({ x: end.x - ARROWHEAD, y: end.y - 4, width: ARROWHEAD, height: 8 }));
  const badges = boxes.map(({ x, y, width }) => ({
    x: x + width - BADGE.width,
    y: y - BADGE.height,
    ...BADGE,
  }));
  const outcomes = wires.flatMap(({ outcomeLabel: label }) =>
    label ? labelBoxOf(label.text, label.place) : [],
  );
  const covered = [ABOVE, ...boxes, ...arrowheads, ...outcomes];
  const places = wires.map(({ middle }) => middle);
  const inTurn = [...wires.entries()].toSorted(([, a], [, b]) => a.points.length - b.points.length);
  for (const [at, wire] of inTurn) {
    const text = texts[at] ?? '';
    if (text === '') continue;
    const { middle, points } = wire;
    const others = wires.flatMap((other) => (other === wire ? [] : other.points));
    const candidates = [middle, ...points]
      .flatMap(({ x, y }) =>
        SHIFTS.map((shift) => ({
          place: { x, y: y + shift },
          least: Math.hypot(x - middle.x, y - middle.y) / 2 + COSTS.shiftedPixel * Math.abs(shift),
        })),
      )
      .toSorted((a, b) => a.least - b.least);
    let best = { place: middle, cost: Infinity };
    for (const { place, least } of candidates) {
      if (least >= best.cost) break;
      const box = labelBoxOf(text, place);
      const cost =
        least +
        COSTS.coveredPixel * covered.reduce((sum, one) => sum + overlapOf(box, one), 0) +
        COSTS.badgePixel * badges.reduce((sum, badge) => sum + overlapOf(box, badge), 0) +
        COSTS.pointOfOtherLine * others.filter((point) => holds(box, point)).length;
      if (cost < best.cost) best = { place, cost };
    }
    places[at] = best.place;
    covered.push(labelBoxOf(text, best.place));
  }
  return places;
}
