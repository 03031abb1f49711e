/** Where new cards go, and how the others make room. Pure. */
import type { NodePlace, Note } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { START } from '../../base/blocks/drawing.ts';
import type { Command } from '../../base/document/command.ts';
import type { DagDocument } from '../../base/document/document.ts';
import type { Shape } from '../../base/graph/fit-to-shape.ts';
import { BLOCK_WIDTH, GRID, INDENT, NODE_WIDTH } from '../../base/graph/node-geometry.ts';
import { stackLayout } from '../../base/graph/stack-layout.ts';
import { keepsFirstWay, MEASURES } from './measure/card-geometry.ts';
import { startHeightOf } from './measure/start-rows.ts';
import { frameAround, holds } from './note-geometry.ts';
import {
  cardMeasurer,
  gapBelow,
  outerCards,
  type Placed,
  placeKeyOf,
  type Scene,
  sceneAfter,
} from './scene.ts';

type Places = ReadonlyMap<string, NodePlace>;

export const onGrid = ({ x, y }: NodePlace): NodePlace => ({
  x: Math.round(x / GRID) * GRID,
  y: Math.round(y / GRID) * GRID,
});

/** The least distance between the corners of two nodes, on at least one axis. */
const CASCADE_STEP = 4 * GRID;

/** Returns the smallest diagonal shift after which no place in `wanted` hides a node of the document. */
export function freeShift(
  document: DagDocument,
  wanted: readonly NodePlace[],
): (place: NodePlace) => NodePlace {
  const taken = [...document.places.values()];
  let offset = 0;
  const shift = ({ x, y }: NodePlace) => ({ x: x + offset, y: y + offset });
  const isTaken = ({ x, y }: NodePlace) =>
    taken.some(
      (other) => Math.abs(other.x - x) < CASCADE_STEP && Math.abs(other.y - y) < CASCADE_STEP,
    );
  while (wanted.map(shift).some(isTaken)) offset += CASCADE_STEP;
  return shift;
}

/** How far apart the columns of a DAG of functions stand. */
const COLUMN = NODE_WIDTH + 7 * GRID;

/** Moves cards with all their nodes. Those that the scene has drawn apart keep the places that were seen. */
export function moveCommand(scene: Scene, places: Places): Command {
  const { drawing } = scene.input.sketch;
  const cards = places.size === 0 ? [] : outerCards(scene);
  return {
    type: 'move-nodes',
    places: cards.flatMap(({ id, card, x, y }) =>
      (card?.nodes ?? [placeKeyOf(drawing, id) ?? '']).map(
        (node) => [node, places.get(id) ?? { x, y }] as const,
      ),
    ),
  };
}

export const framesOf = ({ input }: Scene): Note[] =>
  (input.sketch.document.notes ?? []).filter(({ corner }) => corner !== undefined);

/** The frame that holds each card. Of two, that is the later one. */
export const membersOf = (scene: Scene): ReadonlyMap<string, number> =>
  new Map(
    framesOf(scene).flatMap((frame) =>
      outerCards(scene).flatMap((card) =>
        holds(frame, card) ? [[card.id, frame.id] as const] : [],
      ),
    ),
  );

/** The commands that move cards, and draw these frames around their cards again. */
export function withFrames(
  scene: Scene,
  places: Places,
  members: ReadonlyMap<string, number>,
): Command[] {
  const move = moveCommand(scene, places);
  if (members.size === 0) return [move];
  const cards = outerCards(sceneAfter(scene, scene.input.sketch.after([move])));
  return [
    move,
    ...framesOf(scene).flatMap((frame): Command | [] => {
      const own = cards.filter(({ id }) => members.get(id) === frame.id);
      return own.length === 0 ? [] : { ...frame, ...frameAround(own), type: 'set-note' };
    }),
  ];
}

/** Column by column, each from its top. */
export function inReadingOrder(cards: readonly Placed[]): Placed[] {
  const columns: Placed[][] = [];
  for (const card of cards.toSorted((a, b) => a.x - b.x)) {
    const last = columns.at(-1);
    if (last !== undefined && card.x - (last[0]?.x ?? 0) <= 2 * INDENT) last.push(card);
    else columns.push([card]);
  }
  return columns.flatMap((column) => column.toSorted((a, b) => a.y - b.y));
}

/** @param order by default the layout chooses which branch is indented */
export function stackedPlaces(
  scene: Scene,
  shape: Shape | undefined,
  order?: readonly string[],
): Places {
  const [measureCard, members] = [cardMeasurer(scene.input), membersOf(scene)];
  const ids = order ?? inReadingOrder(outerCards(scene)).map(({ id }) => id);
  const cards = [...new Set([START, ...ids])].map((id) => {
    const card = scene.byId.get(id)?.card;
    const roomAt = (width: number): number => {
      const geometry = card && measureCard(card, width).geometry;
      return (geometry?.height ?? startHeightOf(scene.input.start, width)) + gapBelow(geometry);
    };
    return { id, roomAt, frame: members.get(id) };
  });
  const { sketch } = scene.input;
  const lines = sketch.drawing.lines.map((line) => ({
    ...line,
    isAside: order !== undefined && keepsFirstWay(sketch.card(line.from)),
  }));
  return stackLayout({ cards, lines, shape, isOrdered: order !== undefined });
}

/** The top left corner of a drawing that is still the one column in which the canvas has stacked it. */
function stackCornerOf(scene: Scene): NodePlace | undefined {
  const cards = outerCards(scene);
  const corner = {
    x: Math.min(...cards.map(({ x }) => x)),
    y: Math.min(...cards.map(({ y }) => y)),
  };
  const isStack = cards.every(({ x }) => [0, INDENT, 2 * INDENT].includes(x - corner.x));
  return isStack && framesOf(scene).length === 0 ? corner : undefined;
}

/**
 * Stacks such a column anew after an edit. `undefined` for a drawing that its author has arranged.
 * @param added a new card, which usually comes right after the card that leads to it
 */
export function restackCommands(
  before: Scene,
  after: Scene,
  added?: string,
): Command[] | undefined {
  const corner = after.isStacked ? stackCornerOf(before) : undefined;
  if (corner === undefined) return undefined;
  const { lines } = after.input.sketch.drawing;
  const yOf = (id: string | undefined) => before.byId.get(id ?? '')?.y;
  const [source, target] = [
    lines.find(({ to }) => to === added)?.from,
    lines.find(({ from }) => from === added)?.to,
  ];
  // The way that was kept for it leads past the side branch.
  const isLast =
    keepsFirstWay(before.input.sketch.card(source)) &&
    !keepsFirstWay(after.input.sketch.card(source));
  const rank = (id: string) =>
    yOf(id) ?? (yOf(target) ?? (isLast ? Infinity : (yOf(source) ?? Infinity) + 1)) - 0.5;
  const order = outerCards(after)
    .map(({ id }) => id)
    .toSorted((a, b) => rank(a) - rank(b));
  const places = [...stackedPlaces(after, undefined, order)].map(
    ([id, { x, y }]) => [id, { x: corner.x + x, y: corner.y + y }] as const,
  );
  return [moveCommand(after, new Map(places))];
}

const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** `wanted`, or the first place below it at which a function covers no card. */
export function clearPlace(scene: Scene, wanted: NodePlace): NodePlace {
  const cards = outerCards(scene).filter(({ card }) => card !== undefined);
  const covered = (place: NodePlace) =>
    cards.find((card) =>
      overlap(card, { ...place, width: NODE_WIDTH, height: 3 * MEASURES.title }),
    );
  let place = onGrid(wanted);
  for (let other = covered(place); other !== undefined; other = covered(place))
    place = onGrid({ x: place.x, y: other.y + other.height + MEASURES.foot + gapBelow(undefined) });
  return place;
}

/** Right of all cards. */
export function nextPlace(scene: Scene): NodePlace {
  const cards = outerCards(scene).filter(({ card }) => card !== undefined);
  const [start] = scene.cards;
  if (cards.length === 0 && start)
    return { x: start.x, y: start.y + start.height + gapBelow(undefined) };
  const right = Math.max(...cards.map(({ x, width }) => x + width));
  return onGrid({ x: right + 10 * GRID, y: Math.min(...cards.map(({ y }) => y)) });
}

/** Puts a function right of `source`, and shifts `target` and all beyond it as far as needed. */
function roomInRow(
  before: Scene,
  id: string,
  source: Placed,
  target: Placed,
  place: NodePlace,
): Places {
  if (target.x <= source.x) return new Map([[id, place]]);
  const x = Math.max(source.x + COLUMN, Math.min(place.x, target.x - COLUMN));
  const shift = Math.max(0, x + COLUMN - target.x);
  const beyond = outerCards(before).filter((card) => card.x >= target.x);
  return new Map([
    ...beyond.map((one) => [one.id, { x: one.x + shift, y: one.y }] as const),
    [id, { x, y: place.y }],
  ]);
}

/** Puts a card below `source`, and shifts what stands below it in that column as far as needed. */
function roomInColumn(before: Scene, after: Scene, added: Placed, source: Placed): Places {
  const { lines } = after.input.sketch.drawing;
  const isBranch = lines.some(({ from, to }) => from === source.id && to !== added.id);
  const x = source.x + (isBranch ? INDENT : 0);
  const y = source.y + source.height + gapBelow(after.byId.get(source.id)?.geometry);
  const below = outerCards(before).filter(
    (card) =>
      card.id !== added.id &&
      card.y > source.y &&
      card.x < x + NODE_WIDTH &&
      x < card.x + card.width,
  );
  const end = y + added.height + gapBelow(added.geometry);
  const shift = Math.max(0, end - Math.min(...below.map((one) => one.y)));
  return new Map([
    ...outerCards(before).map(
      (card) => [card.id, { x: card.x, y: card.y + (below.includes(card) ? shift : 0) }] as const,
    ),
    [added.id, { x, y }],
  ]);
}

/**
 * Gives a card that has just been added or inserted its place, and makes room for it.
 * @param pointed where the user has put it, if anywhere
 */
export function roomCommands(
  before: Scene,
  after: Scene,
  id: string,
  pointed?: NodePlace,
): Command[] {
  const added = after.byId.get(id);
  if (added === undefined) return [];
  const { lines } = after.input.sketch.drawing;
  const source = before.byId.get(lines.find(({ to }) => to === id)?.from ?? '');
  const target = before.byId.get(lines.find(({ from }) => from === id)?.to ?? '');
  const isAside =
    pointed !== undefined && Math.abs(pointed.x - (source ?? pointed).x) > BLOCK_WIDTH - INDENT;
  const stacked = isAside ? undefined : restackCommands(before, after, id);
  if (stacked !== undefined) return stacked;
  const members = new Map(membersOf(before));
  if (added.box !== undefined) return withFrames(after, new Map(), members);
  if (!after.isStacked) {
    const isFree = source === undefined || source.id === START;
    const beside = isFree ? nextPlace(before) : { x: source.x + COLUMN, y: source.y };
    const place = pointed ?? (target === undefined ? clearPlace(before, beside) : beside);
    const places =
      source && target ? roomInRow(before, id, source, target, place) : new Map([[id, place]]);
    return [moveCommand(after, places)];
  }
  if (source === undefined || (pointed !== undefined && target === undefined && isAside))
    return [moveCommand(after, new Map([[id, pointed ?? nextPlace(before)]]))];
  const frame = members.get(source.id);
  if (frame !== undefined) members.set(id, frame);
  return withFrames(after, roomInColumn(before, after, added, source), members);
}
