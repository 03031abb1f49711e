/** The drawing with sizes and places: where each card stands, and where each line begins and ends. Pure. */
import type { NodePlace } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { type Card, type Drawing, type Line, START } from '../../base/blocks/drawing.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { outputId } from '../../base/document/outputs.ts';
import { keepApart } from '../../base/graph/keep-apart.ts';
import {
  BLOCK_WIDTH,
  GRID,
  INDENT,
  INDENTED_WIDTH,
  NODE_WIDTH,
} from '../../base/graph/node-geometry.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { type CardGeometry, geometryOf, hasPills, MEASURES } from './measure/card-geometry.ts';
import { wordsOf } from './measure/card-words.ts';
import { type StartRows, startHeightOf } from './measure/start-rows.ts';
import type { Wire } from './routing/route-wires.ts';
import { noteBoxOf } from './note-geometry.ts';

export interface SceneInput {
  readonly sketch: Sketch;
  readonly start: StartRows;
  /** A run is shown, for which a narrow card needs two more rows. */
  readonly hasRun: boolean;
  /** The node that has a row for each run of *Run two at once*. */
  readonly ranTwice?: string | undefined;
}

export interface Placed extends Rect {
  /** That of its card, or `START`. */
  readonly id: string;
  /** Both are absent for the start. */
  readonly card: Card | undefined;
  readonly geometry: CardGeometry | undefined;
  /** The box that holds it. */
  readonly box: string | undefined;
}

export interface Scene {
  readonly input: SceneInput;
  readonly isStacked: boolean;
  /** The start, and then each card before those that it holds. */
  readonly cards: readonly Placed[];
  readonly byId: ReadonlyMap<string, Placed>;
}

/** The room inside a box: beside its cards, between them, and for its plus. It is so much wider. */
const IN_BOX = { left: 24, right: 16, gap: 32, plus: 64, wider: 64 };
/** Between two cards side by side, a line needs room to turn. */
const SIDE_GAP = 56;
/** Cards whose tops are closer than this stand side by side. */
const LEVEL = 160;
const START_WIDTH = 304;

/** The room below a card for its lines. */
export const gapBelow = (geometry: CardGeometry | undefined): number =>
  geometry && hasPills(geometry) ? 48 : 32;

/** The key under which a card has its place. A start without a node of its own has none. */
export const placeKeyOf = ({ start }: Drawing, id: string): string | undefined =>
  id === START ? start.receiver?.id : id;

const isStackedOf = ({ hasBlocks, cards }: Drawing): boolean => hasBlocks || cards.length === 0;

/** Returns a function that gives a card's geometry at a width, with those of the cards that it holds. */
export function cardMeasurer(input: SceneInput) {
  const { sketch, hasRun } = input;
  const { document, drawing, callees } = sketch;
  const into = Map.groupBy(document.edges, ({ to }) => to);
  const from = Map.groupBy(drawing.lines, (line) => line.from);
  const placeOf = ({ to }: Line) => document.places.get(to) ?? { x: 0, y: 0 };
  const measure = (card: Card, width: number, inner?: number): CardGeometry => {
    const lines = (from.get(card.id) ?? []).toSorted(
      (a, b) => placeOf(a).x - placeOf(b).x || placeOf(b).y - placeOf(a).y,
    );
    return geometryOf(
      {
        ...{ card, width, hasRun, isStacked: isStackedOf(drawing), ...wordsOf(sketch, card) },
        hasRunTwice: card.kind === 'merge' && card.id === input.ranTwice,
        callee: callees?.get(calleeKey(card.node)),
        edges: into.get(card.node.id) ?? [],
        leaving: [...new Set(lines.map(({ output }) => outputId(output)))],
        leadsAside: lines.every(
          (line) => placeOf(line).x >= (document.places.get(card.id)?.x ?? 0) + INDENT,
        ),
      },
      inner,
    );
  };
  return (card: Card, width: number) => {
    const row = card.row.map((held) => measure(held, width - IN_BOX.left - IN_BOX.right));
    const heights = row.reduce((sum, { height }) => sum + height + IN_BOX.gap, 0);
    const last = takesMore(card) ? IN_BOX.plus - (row.length > 0 ? IN_BOX.gap : GRID) : GRID;
    return { row, geometry: measure(card, width, card.kind === 'each' ? heights + last : 0) };
  };
}

/** A box holds a row of blocks, or else one function or sub-DAG. */
export const takesMore = ({ kind, row }: Card): boolean =>
  kind === 'each' && row.every(({ form }) => form !== undefined);

type Sized = Placed & { readonly row: readonly CardGeometry[] };

/** Among blocks a card is as wide as its column, less its indent, but stops before a neighbour. */
function sizedCards(input: SceneInput): Sized[] {
  const { document, drawing } = input.sketch;
  const measureCard = cardMeasurer(input);
  const sized = (id: string, place: NodePlace, width: number): Sized => {
    const card = drawing.cardById.get(id);
    const { geometry, row = [] } = card ? measureCard(card, width) : {};
    const height = geometry?.height ?? startHeightOf(input.start, width);
    return { id, x: place.x, y: place.y, width, height, card, geometry, row, box: undefined };
  };
  const places = new Map(
    [START, ...drawing.cards.map(({ id }) => id)].flatMap((id) => {
      const place = document.places.get(placeKeyOf(drawing, id) ?? '');
      return place ? [[id, place] as const] : [];
    }),
  );
  if (!isStackedOf(drawing)) return [...places].map(([id, place]) => sized(id, place, NODE_WIDTH));
  const wide = [...places].map(([id, place]) => {
    const isIndented = [...places.values()].some(
      ({ x, y }) => y < place.y && [INDENT, 2 * INDENT].includes(place.x - x),
    );
    return sized(
      id,
      place,
      (isIndented ? INDENTED_WIDTH : BLOCK_WIDTH) +
        (drawing.cardById.get(id)?.kind === 'each' ? IN_BOX.wider : 0),
    );
  });
  const narrowed = (all: readonly Sized[]) =>
    all.map((item) => {
      // A box leaves the whole gap between two columns to the lines.
      const isLevel = ({ x, y, height }: Sized) =>
        (item.width > BLOCK_WIDTH && x >= item.x + BLOCK_WIDTH) ||
        (y < item.y + Math.max(LEVEL, item.height) && item.y < y + Math.max(LEVEL, height));
      const beside = all.filter((other) => other.x >= item.x + NODE_WIDTH + GRID && isLevel(other));
      const free = Math.min(...beside.map(({ x }) => x - item.x - SIDE_GAP));
      return free >= item.width ? item : sized(item.id, item, Math.max(NODE_WIDTH, free));
    });
  // A card that wraps grows, and may then have a further neighbour.
  return narrowed(narrowed(wide));
}

/** A start without a place stands above the first card that hangs on it, and above all else there. */
function looseStart(input: SceneInput, cards: readonly Sized[]): Sized {
  const [{ start }, { drawing, document }] = [input, input.sketch];
  const hanging = new Set(drawing.lines.filter(({ from }) => from === START).map(({ to }) => to));
  const [first] = cards
    .toSorted((a, b) => a.x - b.x || a.y - b.y)
    .toSorted((a, b) => Number(hanging.has(b.id)) - Number(hanging.has(a.id)));
  const x = Math.min(
    first?.x ?? 0,
    ...cards.filter((card) => first && first.x - card.x === INDENT).map((card) => card.x),
  );
  const narrow = start.titles[0]?.trigger === undefined ? NODE_WIDTH : START_WIDTH;
  const width = isStackedOf(drawing)
    ? Math.max(narrow, first && first.width < INDENTED_WIDTH ? first.width : BLOCK_WIDTH)
    : narrow;
  const height = startHeightOf(start, width);
  const notes = (document.notes ?? []).map((note) => noteBoxOf(note));
  const below = [...cards, ...notes].filter((one) => one.x < x + width && x < one.x + one.width);
  const y = first ? Math.min(...below.map((one) => one.y)) - gapBelow(undefined) - height : 0;
  return {
    id: START,
    x,
    y,
    width,
    height,
    card: undefined,
    geometry: undefined,
    row: [],
    box: undefined,
  };
}

function heldBy(box: Sized): Placed[] {
  let y = box.y + (box.geometry?.factsTop ?? 0) + GRID / 2;
  return box.row.map((geometry, at) => {
    const card = box.card?.row[at];
    const { width, height } = geometry;
    const placed = { id: card?.id ?? '', x: box.x + IN_BOX.left, y, width, height, card, geometry };
    y += height + IN_BOX.gap;
    return { ...placed, box: box.id };
  });
}

export function sceneOf(input: SceneInput): Scene {
  const sized = sizedCards(input);
  const isStacked = isStackedOf(input.sketch.drawing);
  const apart = keepApart(sized.map((one) => ({ ...one, gap: gapBelow(one.geometry) })));
  const standing = sized.map((one) => ({ ...one, ...apart.get(one.id) }));
  const all = standing[0]?.id === START ? standing : [looseStart(input, standing), ...standing];
  const cards = all.flatMap((one) => [one, ...heldBy(one)]);
  return { input, isStacked, cards, byId: new Map(cards.map((card) => [card.id, card])) };
}

export const sceneAfter = ({ input }: Scene, sketch: Sketch): Scene =>
  sceneOf({ ...input, sketch });

/** Without the cards in boxes. */
export const outerCards = ({ cards }: Scene): Placed[] =>
  cards.filter(({ box }) => box === undefined);

/** The scene during a drag, which changes no size and moves no other card. */
export function withDragged(scene: Scene, dragged: ReadonlyMap<string, NodePlace>): Scene {
  if (dragged.size === 0) return scene;
  const cards = scene.cards.map((card) => {
    const [from, to] = [scene.byId.get(card.box ?? card.id), dragged.get(card.box ?? card.id)];
    return from && to ? { ...card, x: card.x + to.x - from.x, y: card.y + to.y - from.y } : card;
  });
  return { ...scene, cards, byId: new Map(cards.map((card) => [card.id, card])) };
}

/** The room that lines go round: a card with its pills. */
export const obstaclesOf = (scene: Scene): Rect[] =>
  outerCards(scene).map(({ x, y, width, height, geometry }) => ({
    ...{ x, y, width },
    height: height + (geometry && hasPills(geometry) ? 2 * GRID : 0),
  }));

/** Where a card's lines from one outcome begin, if they go down. */
export function exitOf({ x, y, height, geometry }: Placed, outcome: string) {
  const exit = geometry?.exits.find((candidate) => candidate.outcome.id === outcome);
  return exit === undefined
    ? { point: { x: x + MEASURES.rail, y: y + height }, side: 'bottom', isFree: true }
    : {
        point: {
          x: x + exit.x,
          y: y + exit.y + (exit.side === 'bottom' && exit.outcome.label !== '' ? GRID : 0),
        },
        side: exit.side,
        isFree: exit.side === 'bottom' && exit.outcome.label === '',
      };
}

export interface SceneWire extends Wire {
  /** It ends at a port's dot, and so has no head. */
  readonly isAtPort: boolean;
}

/** The port that a line fills. On a released block with ports, only its edges say that. */
export const portOfLine = ({ port, edges }: Pick<Line, 'port' | 'edges'>): string | undefined =>
  port ?? edges.find(({ parameter }) => parameter !== undefined)?.parameter;

/** A line leaves towards its target: down to a card below, and otherwise to the right. */
export function wireOf({ byId, isStacked }: Scene, line: Line): SceneWire | undefined {
  const [from, to] = [byId.get(line.from), byId.get(line.to)];
  if (from === undefined || to === undefined) return undefined;
  const exit = exitOf(from, outputId(line.output));
  const isBelow = to.y >= from.y + from.height + 2 * GRID && to.x < from.x + from.width;
  const turnsRight = exit.side === 'right' || (exit.isFree && !isBelow);
  const sideways = {
    x: from.x + from.width,
    y: from.y + (from.geometry?.loop ?? 0) + MEASURES.rail,
  };
  const port = to.geometry?.ports.find(({ name }) => name === portOfLine(line));
  const isFromAbove = isBelow && (port === undefined || (isStacked && !turnsRight));
  return {
    id: line.key,
    start: exit.side === 'bottom' && turnsRight ? sideways : exit.point,
    leaves: turnsRight ? 'right' : 'down',
    end: isFromAbove
      ? { x: to.x + MEASURES.rail, y: to.y }
      : { x: to.x, y: to.y + (port?.y ?? MEASURES.rail) },
    arrives: isFromAbove ? 'down' : 'right',
    isAtPort: !isFromAbove && port !== undefined,
  };
}
