/** The drawing with sizes and places: where each card stands, and where each line begins and ends. Pure. */
import { must, type NodePlace } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { type Card, type Drawing, type Line, START } from '../../base/blocks/drawing.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { outputId } from '../../base/document/outputs.ts';
import { automaticRowsOf, EDITOR_SPACING } from '../../base/graph/automatic-places.ts';
import {
  cardGraphOf,
  cardPlacesOf,
  isDrawnDownward,
  isLaidOutDownward,
  type Places,
} from '../../base/graph/card-graph.ts';
import {
  type CardSize,
  downwardLayout,
  type PlacedExit,
} from '../../base/graph/downward-layout.ts';
import type { Route } from '../../base/graph/route-path.ts';
import { isCard, type Rows } from '../../base/graph/rows.ts';
import { freeArrivalsOf, freeExitsOf, isBelow, isWithin } from './routing/free-ends.ts';
import { keepApart } from '../../base/graph/keep-apart.ts';
import {
  BLOCK_WIDTH,
  BOX_EXTRA_WIDTH,
  BRANCH_WIDTH,
  GRID,
  INDENT,
  INDENTED_WIDTH,
  NODE_WIDTH,
} from '../../base/graph/node-geometry.ts';
import type { Sketch } from '../drawing/sketch.ts';
import {
  type CardGeometry,
  geometryOf,
  hasPills,
  MEASURES,
  outcomeSizesOf,
} from './measure/card-geometry.ts';
import { wordsOf } from './measure/card-words.ts';
import { type StartRows, startHeightOf } from './measure/start-rows.ts';
import type { Wire } from './routing/route-wires.ts';
import { noteBoxOf } from './note-geometry.ts';

export interface SceneInput {
  readonly sketch: Sketch;
  readonly start: StartRows;
  /** A run is shown, for which a narrow card needs two more rows. */
  readonly hasRun: boolean;
  /** The node that has a row for each of two overlapping runs. */
  readonly ranTwice?: string | undefined;
}

export interface Placed extends Rect {
  /** The id of its card, or `START`. */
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
  /** By line, the routes of the automatic downward layout. Other lines are routed by a search. */
  readonly routes: ReadonlyMap<string, Route>;
  /** By line, where it meets the top of a card that was placed by hand, from the card's left side. */
  readonly arrivals: ReadonlyMap<string, number>;
}

/** The room inside a box: beside its cards, between them, and for its plus. */
const IN_BOX = { left: 24, right: 16, gap: 32, plus: 64 };
/** Between two cards side by side, a line needs room to turn. */
const SIDE_GAP = 56;
/** Cards whose tops are closer than this stand side by side. */
const LEVEL = 160;
const START_WIDTH = 304;

/** The room below a card for its lines. */
export const gapBelow = (geometry: CardGeometry | undefined): number =>
  geometry && hasPills(geometry) ? 56 : 32;

/** The key under which a card has its place. A start without a node of its own has none. */
export const placeKeyOf = ({ start }: Drawing, id: string): string | undefined =>
  id === START ? start.receiver?.id : id;

/** Returns a function that gives a card's geometry at a width, with those of the cards that it holds. */
function cardMeasurer(input: SceneInput, isStacked: boolean) {
  const { sketch, hasRun } = input;
  const { document, drawing, callees } = sketch;
  const into = Map.groupBy(document.edges, ({ to }) => to);
  const from = Map.groupBy(drawing.lines, (line) => line.from);
  const measure = (card: Card, width: number, inner?: number): CardGeometry => {
    const lines = from.get(card.id) ?? [];
    return geometryOf(
      {
        ...{ card, width, hasRun, isStacked, ...wordsOf(sketch, card) },
        hasRunTwice: card.kind === 'merge' && card.id === input.ranTwice,
        callee: callees?.get(calleeKey(card.node)),
        edges: into.get(card.node.id) ?? [],
        leaving: [...new Set(lines.map(({ output }) => outputId(output)))],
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

/** Returns a function that gives a card, or the start, its size at a width. */
function cardSizer(input: SceneInput, isStacked: boolean) {
  const measureCard = cardMeasurer(input, isStacked);
  return (id: string, place: NodePlace, width: number): Sized => {
    const card = input.sketch.drawing.cardById.get(id);
    const { geometry, row = [] } = card ? measureCard(card, width) : {};
    const height = geometry?.height ?? startHeightOf(input.start, width);
    return { id, x: place.x, y: place.y, width, height, card, geometry, row, box: undefined };
  };
}

const extraWidthOf = ({ sketch }: SceneInput, id: string): number =>
  sketch.card(id)?.kind === 'each' ? BOX_EXTRA_WIDTH : 0;

/**
 * Whether the places were made for narrow cards, so that these keep their width once somebody moves one.
 * A stored drawing of wide cards has its columns further apart, and its side branches closer.
 */
function areForNarrowCards({ lines }: Drawing, places: readonly NodePlace[]): boolean {
  const hasFork = new Set(lines.map(({ from }) => from)).size < lines.length;
  const limitOf = (a: NodePlace, b: NodePlace) =>
    a.y === b.y ? BLOCK_WIDTH + SIDE_GAP : hasFork ? INDENTED_WIDTH + SIDE_GAP : 0;
  return places.some((a) =>
    places.some((b) => b.x - a.x > BRANCH_WIDTH && b.x - a.x < limitOf(a, b)),
  );
}

/** Sizes cards at their stored places. Among blocks a card is as wide as its column, up to a neighbour. */
function sizedCards(input: SceneInput, places: Places, isStacked: boolean): Sized[] {
  const sized = cardSizer(input, isStacked);
  if (!isStacked) return [...places].map(([id, place]) => sized(id, place, NODE_WIDTH));
  const isBranched = areForNarrowCards(input.sketch.drawing, [...places.values()]);
  const wide = [...places].map(([id, place]) => {
    const isIndented = [...places.values()].some(
      ({ x, y }) => y < place.y && [INDENT, 2 * INDENT].includes(place.x - x),
    );
    const width = isBranched ? BRANCH_WIDTH : isIndented ? INDENTED_WIDTH : BLOCK_WIDTH;
    return sized(id, place, width + extraWidthOf(input, id));
  });
  if (isBranched) return wide;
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
function looseStart(input: SceneInput, cards: readonly Sized[], isStacked: boolean): Sized {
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
  const wide = Math.max(narrow, first && first.width < INDENTED_WIDTH ? first.width : BLOCK_WIDTH);
  const width = first?.width === BRANCH_WIDTH ? BRANCH_WIDTH : isStacked ? wide : narrow;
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

/** Gives a card's exits at its bottom the places that a layout has found for them. */
function withExits(item: Sized, placed: readonly PlacedExit[]): Sized {
  const { geometry } = item;
  if (geometry === undefined) return item;
  const exits = geometry.exits.map((exit) => {
    const { stem = [] } = placed.find(({ outcome }) => outcome === exit.outcome.id) ?? {};
    const relative = stem.map(({ x, y }) => ({ x: x - item.x, y: y - item.y }));
    return { ...exit, ...relative.at(-1), stem: relative };
  });
  return { ...item, geometry: { ...geometry, exits } };
}

type Arranged = Pick<Scene, 'routes' | 'arrivals'> & { readonly outer: readonly Sized[] };

/**
 * Lays rows out with the cards' real sizes.
 * @param marginOf gives the extra room above and below a card
 */
export function arrangedInRows(
  input: SceneInput,
  rows: Rows,
  marginOf?: (id: string) => NonNullable<CardSize['margin']>,
): Arranged {
  const sized = cardSizer(input, true);
  const isBranched = rows.cuts.length > 0 || rows.rows.some((row) => row.filter(isCard).length > 1);
  const width = isBranched ? BRANCH_WIDTH : BLOCK_WIDTH;
  const cards = new Map(
    [START, ...input.sketch.drawing.cards.map(({ id }) => id)].map((id) => [
      id,
      sized(id, { x: 0, y: 0 }, width + extraWidthOf(input, id)),
    ]),
  );
  function sizeOf(id: string): CardSize {
    const card = must(cards.get(id), 'a size for each card');
    const outcomes = card.geometry ? outcomeSizesOf(card.geometry) : [];
    return {
      width: card.width,
      height: card.height,
      outcomes,
      ...(marginOf && { margin: marginOf(id) }),
    };
  }
  const { boxes, exits, routes } = downwardLayout(rows, sizeOf, EDITOR_SPACING);
  const outer = [...cards.values()].map((card) =>
    withExits({ ...card, ...boxes.get(card.id) }, exits.get(card.id) ?? []),
  );
  return { outer, routes, arrivals: new Map() };
}

/** Where a line without a label leaves a card's bottom: above its target, if the card reaches that far. */
const dropOf = (from: Placed, to: Placed): number =>
  (isBelow(to, from) && isWithin(to.x + MEASURES.rail, from) ? to.x : from.x) + MEASURES.rail;

function arrangedAtPlaces(input: SceneInput, places: Places, isStacked: boolean): Arranged {
  const sized = sizedCards(input, places, isStacked);
  const apart = keepApart(sized.map((card) => ({ ...card, gap: gapBelow(card.geometry) })));
  const standing = sized.map((card) => ({ ...card, ...apart.get(card.id) }));
  const all =
    standing[0]?.id === START ? standing : [looseStart(input, standing, isStacked), ...standing];
  if (!isStacked) return { outer: all, routes: new Map(), arrivals: new Map() };
  const { lines } = input.sketch.drawing;
  const [leaving, byId] = [
    Map.groupBy(lines, ({ from }) => from),
    new Map(all.map((card) => [card.id, card])),
  ];
  for (const card of all) {
    const outlets = (card.geometry ? outcomeSizesOf(card.geometry) : []).map((outcome) => ({
      ...outcome,
      targets: (leaving.get(card.id) ?? []).flatMap(
        ({ output, to }) => (outputId(output) === outcome.id && byId.get(to)) || [],
      ),
    }));
    byId.set(card.id, withExits(card, freeExitsOf(card, outlets, all)));
  }
  const arrivals = [...Map.groupBy(lines, ({ to }) => to)].flatMap(([id, own]) => {
    const to = must(byId.get(id), 'a card at the end of each line');
    const starts = own.map((line) => {
      const from = must(byId.get(line.from), 'a card at the start of each line');
      const exit = exitOf(from, outputId(line.output));
      return exit.isFree ? dropOf(from, to) : exit.point.x;
    });
    return freeArrivalsOf(to, starts).map((x, at) => [own[at]?.key ?? '', x - to.x] as const);
  });
  return { outer: [...byId.values()], routes: new Map(), arrivals: new Map(arrivals) };
}

export function sceneOf(input: SceneInput): Scene {
  const { drawing, document } = input.sketch;
  const places = cardPlacesOf(drawing, document.places);
  const isStacked = isDrawnDownward(drawing, places);
  const rows = isLaidOutDownward(drawing)
    ? automaticRowsOf(cardGraphOf(drawing), places)
    : undefined;
  const { outer, ...lines } = rows
    ? arrangedInRows(input, rows)
    : arrangedAtPlaces(input, places, isStacked);
  const cards = outer.flatMap((card) => [card, ...heldBy(card)]);
  return { input, isStacked, cards, byId: new Map(cards.map((card) => [card.id, card])), ...lines };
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
  const { lines } = scene.input.sketch.drawing;
  const routes = new Map(scene.routes);
  for (const { key, from, to } of lines)
    if (dragged.has(from) || dragged.has(to)) routes.delete(key);
  return { ...scene, cards, routes, byId: new Map(cards.map((card) => [card.id, card])) };
}

/** The room that lines go round: a card with its pills. */
export const obstaclesOf = (scene: Scene): Rect[] =>
  outerCards(scene).map(({ x, y, width, height, geometry }) => ({
    ...{ x, y, width },
    height: height + (geometry && hasPills(geometry) ? EDITOR_SPACING.below.labelled : 0),
  }));

/** Where a card's lines from one outcome begin, if they go down. */
export function exitOf({ x, y, height, geometry }: Placed, outcome: string) {
  const exit = geometry?.exits.find((candidate) => candidate.outcome.id === outcome);
  return exit === undefined
    ? { point: { x: x + MEASURES.rail, y: y + height }, stem: [], side: 'bottom', isFree: true }
    : {
        point: {
          x: x + exit.x,
          y: y + exit.y + (exit.side === 'bottom' && exit.outcome.label !== '' ? GRID : 0),
        },
        stem: exit.stem.map((corner) => ({ x: x + corner.x, y: y + corner.y })),
        side: exit.side,
        isFree: exit.side === 'bottom' && exit.outcome.label === '',
      };
}

export interface SceneWire extends Wire {
  /** It ends at a port's dot, and so has no head. */
  readonly isAtPort: boolean;
  /** The way from the card's border to `start`, through the label of its outcome. */
  readonly stem: Route;
}

/** The port that a line fills. On a wait, only its edges say that. */
export const portOfLine = ({ port, edges }: Pick<Line, 'port' | 'edges'>): string | undefined =>
  port ?? edges.find(({ parameter }) => parameter !== undefined)?.parameter;

function wireAlong(id: string, route: Route): SceneWire | undefined {
  const [start, next, end] = [route[0], route[1], route.at(-1)];
  if (start === undefined || end === undefined) return undefined;
  const leaves = next?.x === start.x ? 'down' : 'right';
  return { id, start, end, leaves, arrives: 'down', isAtPort: false, stem: [] };
}

/** A line leaves towards its target: down to a card below, and otherwise to the right. */
export function wireOf(
  { byId, isStacked, routes, arrivals }: Scene,
  line: Line,
): SceneWire | undefined {
  const route = routes.get(line.key);
  if (route !== undefined) return wireAlong(line.key, route);
  const [from, to] = [byId.get(line.from), byId.get(line.to)];
  if (from === undefined || to === undefined) return undefined;
  const exit = exitOf(from, outputId(line.output));
  const isUnder = isBelow(to, from) && to.x < from.x + from.width;
  const turnsRight = exit.side === 'right' || (exit.isFree && !isUnder);
  const sideways = {
    x: from.x + from.width,
    y: from.y + (from.geometry?.loop ?? 0) + MEASURES.rail,
  };
  const straight = { x: dropOf(from, to), y: from.y + from.height };
  const port = to.geometry?.ports.find(({ name }) => name === portOfLine(line));
  const isFromAbove =
    isStacked && exit.side === 'bottom' ? isBelow(to, from) : isUnder && port === undefined;
  return {
    id: line.key,
    start: exit.isFree ? (turnsRight ? sideways : straight) : exit.point,
    stem: exit.isFree ? [] : exit.stem,
    leaves: turnsRight ? 'right' : 'down',
    end: isFromAbove
      ? { x: to.x + (arrivals.get(line.key) ?? MEASURES.rail), y: to.y }
      : { x: to.x, y: to.y + (port?.y ?? MEASURES.rail) },
    arrives: isFromAbove ? 'down' : 'right',
    isAtPort: !isFromAbove && port !== undefined,
  };
}
