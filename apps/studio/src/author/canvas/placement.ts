/** Where new cards go, and how the others make room. Pure. */
import type { NodePlace, Note } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { type Drawing, START } from '../../base/blocks/drawing.ts';
import type { Command } from '../../base/document/command.ts';
import type { MoveNodes } from '../../base/document/commands/move-nodes.ts';
import type { DagDocument } from '../../base/document/document.ts';
import type { Places } from '../../base/graph/card-graph.ts';
import { BLOCK_WIDTH, GRID, INDENT, NODE_WIDTH } from '../../base/graph/node-geometry.ts';
import { MEASURES } from './measure/card-geometry.ts';
import { frameAround, holds } from './note-geometry.ts';
import { gapBelow, outerCards, type Placed, placeKeyOf, type Scene, sceneAfter } from './scene.ts';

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

/** Stores the places of cards for all their nodes. */
export const storeCommand = (drawing: Drawing, places: Places): MoveNodes => ({
  type: 'move-nodes',
  places: [...places].flatMap(([id, { x, y }]) =>
    (drawing.cardById.get(id)?.nodes ?? [placeKeyOf(drawing, id) ?? '']).map(
      (node) => [node, { x, y }] as const,
    ),
  ),
});

/** Moves cards. The others keep the places at which they were seen, which may differ from the stored ones. */
export function moveCommand(scene: Scene, places: Places): MoveNodes {
  const cards = places.size === 0 ? [] : outerCards(scene);
  const seen = cards.map((card) => [card.id, places.get(card.id) ?? card] as const);
  return storeCommand(scene.input.sketch.drawing, new Map(seen));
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

/** Puts a card below `source`, and shifts what stands there as far as needed. A further branch goes beside. */
function roomInColumn(before: Scene, after: Scene, added: Placed, source: Placed): Places {
  const { lines } = after.input.sketch.drawing;
  const isBranch = lines.some(({ from, to }) => from === source.id && to !== added.id);
  const { x } = source;
  const y = source.y + source.height + gapBelow(after.byId.get(source.id)?.geometry);
  if (isBranch) {
    const level = outerCards(before).filter(
      (card) => card.id !== added.id && card.y < y + added.height && card.y + card.height > y,
    );
    const free = Math.max(x + INDENT, ...level.map((card) => card.x + card.width + 3 * GRID));
    return new Map([[added.id, { x: free, y }]]);
  }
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
 * Gives a card that has just been added or inserted its place, and makes room for it. That place lasts only
 * in a drawing that somebody has arranged. Any other is then laid out again.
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
  const members = new Map(membersOf(before));
  if (added.box !== undefined) return withFrames(after, new Map(), members);
  if (!after.isStacked) {
    const isFree = source === undefined || source.id === START;
    const beside = isFree ? nextPlace(before) : { x: source.x + COLUMN, y: source.y };
    const place = pointed ?? (target === undefined ? clearPlace(before, beside) : beside);
    const places =
      source && target ? roomInRow(before, id, source, target, place) : new Map([[id, place]]);
    // A function that was dropped on the blank canvas stays where it was put.
    const isByHand =
      pointed !== undefined && isFree && target === undefined && before.cards.length > 1;
    return [{ ...moveCommand(after, places), isByHand }];
  }
  if (source === undefined || (pointed !== undefined && target === undefined && isAside))
    return [moveCommand(after, new Map([[id, pointed ?? nextPlace(before)]]))];
  const frame = members.get(source.id);
  if (frame !== undefined) members.set(id, frame);
  return withFrames(after, roomInColumn(before, after, added, source), members);
}
