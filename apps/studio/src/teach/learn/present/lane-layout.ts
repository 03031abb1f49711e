/** Places the events of a story as cards on one lane for each machine, from left to right. Pure. */
import type { PlayedStory } from '@stormglass/lessons';
import type { Point } from '../stage/Arrow.tsx';
import { personOf, type Row } from '../stage/rows.ts';
import { CAUSE_WEIGHT, weightOf } from '../stage/main-rows.ts';

// Sizes are pixels on a screen of 1280 × 720. Letter widths are those of the widest system fonts.
export const LANES_HEIGHT = 340;
export const CARD_HEIGHT = 62;
const LANES_MAX = 5;
const LEFT = 122;
const GAP = 22;
/** A card begins at least this far to the right of the one before it on another lane. */
const ADVANCE_MIN = 30;
/** Where it can, an arrow passes other cards at this distance, which clears the heads of their arrows. */
const CLEARANCE = 16;

interface Card {
  readonly row: Row;
  /** Empty for the store. */
  readonly machine: string;
  readonly title: string;
  readonly value: string;
  readonly width: number;
}

export interface PlacedCard extends Card {
  /** The left edge and the vertical middle. */
  readonly x: number;
  readonly y: number;
}

const peopleOn = (story: PlayedStory, rows: readonly Row[], machine: string): string[] => [
  ...new Set(
    rows
      .filter(({ head }) => head.run !== undefined && head.machine === machine)
      .map(({ head }) => personOf(story, head.run)),
  ),
];

/** The replica whose gossip the cell is, also while a question masks it. */
export const senderOf = ({ lines }: PlayedStory, { turnIndex }: Row['head']): string | undefined =>
  /^gossip .+ from (\S+) to /u.exec(lines[turnIndex] ?? '')?.[1];

/** Events without a place, such as waiting, get no card. */
function wordsOf(story: PlayedStory, rows: readonly Row[], { head }: Row): string[] {
  const { event, key = 'flush', value, machine = '', run } = head;
  if (run !== undefined) {
    // A replica's lane does not name the worker, whose share of a counter the write adds to.
    if (head.replica !== undefined) return [`${personOf(story, run)} on ${machine}`, value];
    const isShared = peopleOn(story, rows, machine).length > 1;
    return [isShared ? `${personOf(story, run)}: ${key}` : key, value];
  }
  if (head.replica !== undefined) return [`from ${senderOf(story, head)}`, value];
  if (event?.kind !== 'stage') return [];
  const words: Partial<Record<string, string[]>> = {
    init: [key, value],
    warm: [`copy: ${head.key ?? 'keys'}`, value],
    push: [`news: ${key}`, value],
    clock: ['clock', story.lines[event.lineIndex]?.split(' ')[2] ?? ''],
    crash: ['worker', 'dies'],
  };
  return words[event.verb] ?? [];
}

function cardsOf(story: PlayedStory, rows: readonly Row[]): Card[] {
  return rows.flatMap((row) => {
    const [title, value = ''] = wordsOf(story, rows, row);
    if (title === undefined) return [];
    const markWidth = row.head.event?.kind === 'stage' && row.head.mark === undefined ? 0 : 22;
    const width = Math.max(title.length * 11.4 + markWidth, value.length * 15.7, 70) + 24;
    return { row, machine: row.head.replica ?? row.head.machine ?? '', title, value, width };
  });
}

const machinesOf = (cards: readonly Card[]) => [...new Set(cards.map(({ machine }) => machine))];

/** At a `spread` of 0 the cards of different lanes overlap in time; from 1 on they follow each other. */
function place(cards: readonly Card[], spread: number): PlacedCard[] {
  const machines = machinesOf(cards);
  const laneHeight = LANES_HEIGHT / Math.max(machines.length, 2);
  const placed: PlacedCard[] = [];
  for (const card of cards) {
    const last = placed.at(-1);
    const neighbour = placed.findLast(({ machine }) => machine === card.machine);
    const x = Math.max(
      last === undefined ? LEFT : last.x + ADVANCE_MIN + last.width * spread,
      neighbour === undefined ? LEFT : neighbour.x + neighbour.width + GAP,
    );
    placed.push({ ...card, x, y: (machines.indexOf(card.machine) + 0.5) * laneHeight });
  }
  return placed;
}

const SPREADS = Array.from({ length: 13 }, (_, index) => 1.2 - index / 10);

/** Leaves out cards until the rest fits `width`, but never that of the selected `event`. */
export function layOutLanes(
  story: PlayedStory,
  rows: readonly Row[],
  event: number,
  width: number,
) {
  const all = cardsOf(story, rows);
  const fits = (cards: readonly Card[], spread: number) =>
    machinesOf(cards).length <= LANES_MAX &&
    place(cards, spread).every((card) => card.x + card.width < width);
  const dispensable = all
    .filter(({ row }) => row.number !== event)
    .toSorted((a, b) => weightOf(a.row, rows) - weightOf(b.row, rows));
  let kept = all;
  for (const card of dispensable) {
    const isLoneInitial = card.machine === '' && kept !== all;
    if (isLoneInitial || !fits(kept, weightOf(card.row, rows) < CAUSE_WEIGHT ? 0.4 : 0))
      kept = kept.filter((each) => each !== card);
  }
  const machines = machinesOf(kept);
  return {
    cards: place(kept, SPREADS.find((spread) => fits(kept, spread)) ?? 0),
    laneHeight: LANES_HEIGHT / Math.max(machines.length, 2),
    lanes: machines.map((machine) => ({
      machine,
      people: peopleOn(story, rows, machine),
      isReplica: rows.some(({ head }) => head.replica === machine),
    })),
  };
}

function touches(points: readonly Point[], card: PlacedCard, margin = 0): boolean {
  return points.some(([x, y], index) => {
    const [fromX, fromY] = points[index - 1] ?? [x, y];
    return (
      Math.max(x, fromX) > card.x - margin &&
      Math.min(x, fromX) < card.x + card.width + margin &&
      Math.max(y, fromY) > card.y - CARD_HEIGHT / 2 &&
      Math.min(y, fromY) < card.y + CARD_HEIGHT / 2
    );
  });
}

/** The arrows with at most one corner that touch no card: first into the left edge, then from above. */
export function routesBetween(from: PlacedCard, to: PlacedCard, cards: readonly PlacedCard[]) {
  const edge = Math.sign(to.y - from.y) * (CARD_HEIGHT / 2 + 2);
  const right: Point = [from.x + from.width + 2, from.y];
  const left: Point = [to.x - 3, to.y];
  const [early, late] = [from.x + 14, to.x + to.width - 18];
  const routes: Point[][] =
    edge === 0
      ? [[right, left]]
      : [
          [[early, from.y + edge], [early, to.y], left],
          [right, [late, from.y], [late, to.y - edge]],
        ];
  const free = routes.filter((points) => !cards.some((card) => touches(points, card)));
  const others = cards.filter((card) => card !== from && card !== to);
  const clear = free.filter((points) => !others.some((card) => touches(points, card, CLEARANCE)));
  return clear.length > 0 ? clear : free;
}
