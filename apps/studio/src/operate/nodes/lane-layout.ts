/** The places of the marks, bars and labels on the lanes of the Nodes page. Pure. */
import type { Outage } from '@stormglass/contract';
import { costText, NO_COST, secondsText } from '../dashboard/outages.ts';
import { type TimeAxis, xOf } from '../dashboard/time-axis.ts';
import { type Lane, predicateOf } from './machine-events.ts';

const CHARACTER_WIDTH = 7.5;
const MARK_WIDTH = 13;

/** A mark that would hide the one before stands just after it. */
export function marksOf({ events }: Lane, axis: TimeAxis) {
  let free = -Infinity;
  return events.map((event) => {
    const x = Math.max(free, xOf(axis, event.atMs));
    free = x + MARK_WIDTH;
    return { x, event };
  });
}

interface Wish {
  readonly x: number;
  /** The longest first. */
  readonly texts: readonly string[];
}

/** Where room is short the newer labels win; the list beside the lanes has them all. */
function placed(wishes: readonly Wish[], axis: TimeAxis) {
  let end = axis.right;
  return wishes.toReversed().flatMap(({ x, texts }) => {
    const startOf = (text: string) => Math.min(x, end - text.length * CHARACTER_WIDTH);
    // Words that reach back over an earlier mark would be read as that one's, so then fewer have to do.
    const earlier = wishes.findLast((wish) => wish.x < x)?.x ?? axis.left;
    const text = texts.find((candidate) => startOf(candidate) >= earlier) ?? texts.at(-1) ?? '';
    const start = startOf(text);
    if (start < axis.left || x > end) return [];
    end = start - MARK_WIDTH;
    return [{ x: start, text }];
  });
}

/** The words over a lane's marks. Marks that touch share one label. */
export function labelsOf(lane: Lane, axis: TimeAxis) {
  const groups: { x: number; lastX: number; words: string[] }[] = [];
  for (const { x, event } of marksOf(lane, axis)) {
    const group = groups.at(-1);
    if (group === undefined || x - group.lastX > 2 * MARK_WIDTH)
      groups.push({ x, lastX: x, words: [predicateOf(event)] });
    else Object.assign(group, { lastX: x, words: [...group.words, predicateOf(event)] });
  }
  const wishes = groups.map(({ x, words }) => ({ x, texts: [words.join(', '), words[0] ?? ''] }));
  return placed(wishes, axis);
}

export const silenceLabelsOf = ({ silences }: Lane, axis: TimeAxis) =>
  placed(
    silences.map(({ fromMs, toMs, isOver }) => ({
      x: xOf(axis, fromMs),
      texts: isOver ? [`silent for ${secondsText(toMs - fromMs)}`, 'silent'] : ['silent'],
    })),
    axis,
  );

export const costLabelsOf = (outages: readonly Outage[], axis: TimeAxis) =>
  placed(
    outages.flatMap((outage) => {
      const text = costText(outage) || (outage.movedAt === undefined ? '' : NO_COST);
      return text === '' ? [] : { x: xOf(axis, Date.parse(outage.silentAt)), texts: [text] };
    }),
    axis,
  );

/** One bar for each listed call. Those of one outage stand below each other. */
export const barsOf = (outages: readonly Outage[], axis: TimeAxis, nowMs: number) =>
  outages.flatMap(({ calls }) =>
    calls
      .toSorted((a, b) => a.from.localeCompare(b.from))
      .map(({ from, to, isFailed }, row) => ({
        left: xOf(axis, Date.parse(from)),
        right: xOf(axis, to === undefined ? nowMs : Date.parse(to)),
        row,
        isFailed,
      })),
  );
