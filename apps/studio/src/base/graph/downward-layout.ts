/**
 * Turns rows into boxes, label places and routes, for cards of any size. Each line has a vertical lane, and
 * cards and lanes are packed to the left, so no line passes through a card. Pure.
 */
import { must, type NodePlace } from '@stormglass/core';
import type { GraphLine } from './card-graph.ts';
import { type Cell, isCard, type Rows } from './rows.ts';
import type { Route } from './route-path.ts';

export interface OutcomeSize {
  readonly id: string;
  /** The width of its label, or 0 if it has none. */
  readonly labelWidth: number;
}

export interface CardSize {
  readonly width: number;
  readonly height: number;
  /** In the card's order. Those without a line get an exit too, so leave out any that are not drawn. */
  readonly outcomes: readonly OutcomeSize[];
  /** Extra room above and below the card, such as that for a frame. */
  readonly margin?: { readonly top: number; readonly bottom: number };
}

/** The distances of one screen, in pixels. */
export interface Spacing {
  /** From a card's left side to the middle of its icon, where its first line arrives and leaves. */
  readonly rail: number;
  /** Beside a card. */
  readonly card: number;
  /** Between two lanes, or two labels. */
  readonly lane: number;
  /** From a card's bottom to the middle of its labels. */
  readonly label: number;
  /** The room below a card for a plain line, for labels, and in addition for an outcome without a line. */
  readonly below: { readonly plain: number; readonly labelled: number; readonly end: number };
  /** The last stretch of a line, with its arrowhead. */
  readonly arrow: number;
  /** Between two horizontal stretches. */
  readonly channel: number;
  /** Horizontal positions are multiples of this. */
  readonly grid: number;
}

export interface CardBox extends NodePlace {
  readonly width: number;
  readonly height: number;
}

export interface PlacedExit {
  readonly outcome: string;
  /** From the card's border to the middle of the label, or to where a label would be. */
  readonly stem: Route;
}

export interface DownwardLayout {
  readonly boxes: ReadonlyMap<string, CardBox>;
  /** By card, from the left. */
  readonly exits: ReadonlyMap<string, readonly PlacedExit[]>;
  /** By the key of the line. Each begins with the stem of its exit. */
  readonly routes: ReadonlyMap<string, Route>;
  readonly width: number;
  readonly height: number;
}

/** A line keeps this distance from a card's rounded corner. */
const CORNER = 12;
/** Lines leave a tall card's side within this distance from its top. */
const SIDE_HEIGHT = 72;

/** A vertical on which lines and the icons of cards stand, one below the other. */
class Lane {
  readonly #grid: number;
  readonly #lefts: { readonly lane: Lane | undefined; readonly distance: number }[] = [];
  #corner: { readonly lane: Lane; readonly distance: number } | undefined;
  #x: number | undefined;

  constructor(grid: number) {
    this.#grid = grid;
  }

  /** Keeps this lane at least `distance` to the right of `lane`, or else of the column's left side. */
  keepRightOf(lane: Lane | undefined, distance: number): void {
    if (lane !== this) this.#lefts.push({ lane, distance });
  }

  /** Keeps this lane away from a card's right corner, where a line could neither drop nor turn. */
  avoidCorner(lane: Lane, distance: number): void {
    this.#corner = { lane, distance };
  }

  /** Must be read only after all distances are known. */
  get x(): number {
    if (this.#x !== undefined) return this.#x;
    const onGrid = (x: number) => Math.ceil(x / this.#grid) * this.#grid;
    const x = onGrid(
      Math.max(0, ...this.#lefts.map(({ lane, distance }) => (lane?.x ?? 0) + distance)),
    );
    const corner = this.#corner ? this.#corner.lane.x + this.#corner.distance : -Infinity;
    this.#x = Math.abs(x - corner) < CORNER ? onGrid(corner + CORNER) : x;
    return this.#x;
  }
}

/** Something that stands on a lane, with the room that it takes to the left and to the right of the lane. */
interface Extent {
  readonly lane: Lane;
  readonly left: number;
  readonly right: number;
}

interface Exit extends Extent {
  readonly outcome: string;
  readonly isLabelled: boolean;
  /** The first continues the exit's lane, and the others fork off below the label. */
  readonly lines: readonly GraphLine[];
}

interface LanedCard {
  readonly id: string;
  readonly size: CardSize;
  readonly lane: Lane;
  readonly exits: readonly Exit[];
}

/** The branches of a card from the left, with its outcomes that have no line in between. */
function outletsOf({ outcomes }: CardSize, branches: readonly (readonly GraphLine[])[]) {
  const rankOf = (outcome: string) => outcomes.findIndex(({ id }) => id === outcome);
  const outlets = branches.flatMap((lines) => {
    const outcome = lines[0]?.outcome ?? '';
    // Lines share an exit only to share its label.
    const isLabelled = (outcomes[rankOf(outcome)]?.labelWidth ?? 0) > 0;
    return isLabelled ? { outcome, lines } : lines.map((line) => ({ outcome, lines: [line] }));
  });
  for (const [rank, { id }] of outcomes.entries()) {
    if (outlets.some(({ outcome }) => outcome === id)) continue;
    const at = outlets.findLastIndex(({ outcome }) => rankOf(outcome) < rank) + 1;
    outlets.splice(at, 0, { outcome: id, lines: [] });
  }
  return outlets;
}

/** Lays out the columns one after the other. */
class Builder {
  readonly boxes = new Map<string, CardBox>();
  readonly exits = new Map<string, PlacedExit[]>();
  readonly routes = new Map<string, NodePlace[]>();
  width = 0;
  height = 0;
  readonly #branches: Rows['branches'];
  readonly #sizeOf: (card: string) => CardSize;
  readonly #spacing: Spacing;
  readonly #lanes = new Map<GraphLine, Lane>();
  /** The lines that have left their card and not yet arrived, from the left. */
  #open: readonly GraphLine[] = [];
  /** The lowest point that the last column needs. */
  #bottom = 0;

  constructor(branches: Rows['branches'], sizeOf: (card: string) => CardSize, spacing: Spacing) {
    this.#branches = branches;
    this.#sizeOf = sizeOf;
    this.#spacing = spacing;
  }

  #laneOf(line: GraphLine): Lane {
    const lane = this.#lanes.get(line) ?? new Lane(this.#spacing.grid);
    this.#lanes.set(line, lane);
    return lane;
  }

  #linesBelow(row: readonly Cell[]): GraphLine[] {
    return row.flatMap((cell) => (isCard(cell) ? (this.#branches.get(cell) ?? []).flat() : cell));
  }

  /** @param arriving the leftmost line into the card, whose lane the card continues */
  #lanedCard(id: string, arriving: GraphLine | undefined): LanedCard {
    const { rail, grid } = this.#spacing;
    const size = this.#sizeOf(id);
    const own = arriving ? this.#laneOf(arriving) : new Lane(grid);
    const exits = outletsOf(size, this.#branches.get(id) ?? []).map(({ outcome, lines }, at) => {
      const width = size.outcomes.find((candidate) => candidate.id === outcome)?.labelWidth ?? 0;
      const lane = at === 0 ? own : new Lane(grid);
      if (at > 0) lane.avoidCorner(own, size.width - rail);
      if (lines[0]) this.#lanes.set(lines[0], lane);
      // The label of an outcome without a line can be long, and extends to the right.
      const left = lines.length > 0 ? width / 2 : Math.min(width / 2, rail);
      return { outcome, lines, lane, left, right: width - left, isLabelled: width > 0 };
    });
    return { id, size, lane: own, exits };
  }

  /** Gives the cells of a row their lanes, and keeps each to the right of the cell before it. */
  #lanedRow(row: readonly Cell[], above: readonly GraphLine[], left: number): LanedCard[] {
    const { rail, card: cardGap, lane: laneGap } = this.#spacing;
    const bare = (line: GraphLine): Extent => ({ lane: this.#laneOf(line), left: 0, right: 0 });
    const keepApart = (before: Extent, after: Extent, gap: number) =>
      after.lane.keepRightOf(before.lane, before.right + gap + after.left);
    let previous: readonly Extent[] = [];
    return row.flatMap((cell) => {
      const card = isCard(cell)
        ? this.#lanedCard(
            cell,
            above.find(({ to }) => to === cell),
          )
        : undefined;
      const below = card?.exits.flatMap((exit) => [exit, ...exit.lines.slice(1).map(bare)]) ?? [];
      const { lane } = isCard(cell) ? must(card, 'a card with lanes') : bare(cell);
      const body = card
        ? { lane, left: Math.max(rail, below[0]?.left ?? 0), right: card.size.width - rail }
        : { lane, left: 0, right: 0 };
      lane.keepRightOf(undefined, left + Math.max(rail, body.left));
      for (const before of previous) keepApart(before, body, cardGap);
      for (const [at, extent] of below.slice(1).entries())
        keepApart(must(below[at], 'a lane'), extent, laneGap);
      previous = [body, ...below.slice(-1)];
      return card ?? [];
    });
  }

  /** Keeps a label without a line from standing above another branch, to which it would seem to lead. */
  #clearEnds(cards: readonly LanedCard[], next: readonly LanedCard[], row: readonly Cell[]): void {
    const { rail, card: gap } = this.#spacing;
    for (const { id, exits } of cards) {
      const toTheLeft = new Set(
        this.#linesBelow(row.slice(0, row.indexOf(id))).map(({ to }) => to),
      );
      const ends = exits.filter(({ isLabelled, lines }) => isLabelled && lines.length === 0);
      for (const other of next.filter((card) => toTheLeft.has(card.id)))
        for (const { lane, left } of ends)
          lane.keepRightOf(other.lane, other.size.width - rail + gap + left);
    }
  }

  /** Places a card with its exits, and begins its lines. Returns the lowest point that they need. */
  #place({ id, size, lane, exits }: LanedCard, top: number): number {
    const { rail, label, below, channel } = this.#spacing;
    const { width, height, margin } = size;
    const [right, bottom] = [lane.x - rail + width, top + height];
    this.boxes.set(id, { x: lane.x - rail, y: top, width, height });
    const beside = exits.filter((exit) => exit.lane.x > right).toReversed();
    const placed = exits.map((exit): PlacedExit => {
      const { x } = exit.lane;
      // The farthest lane is left highest, so that the lines do not cross.
      const share = (beside.indexOf(exit) + 1) / (beside.length + 1);
      const y = top + Math.round(share * Math.min(height, SIDE_HEIGHT));
      const start =
        x > right
          ? [
              { x: right, y },
              { x, y },
            ]
          : [{ x, y: bottom }];
      const stem = [...start, { x, y: bottom + (exit.isLabelled ? label : 0) }];
      const forkY = bottom + below.labelled + channel / 2;
      for (const [at, line] of exit.lines.entries()) {
        const own = this.#laneOf(line).x;
        this.routes.set(
          line.key,
          at === 0 ? start.slice() : [...start, { x, y: forkY }, { x: own, y: forkY }],
        );
        this.width = Math.max(this.width, own);
      }
      this.width = Math.max(this.width, x + exit.right);
      return { outcome: exit.outcome, stem };
    });
    this.exits.set(id, placed);
    this.width = Math.max(this.width, right);
    this.height = Math.max(this.height, bottom);
    const roomOf = ({ isLabelled, lines }: Exit) =>
      (isLabelled ? below.labelled : below.plain) +
      (lines.length === 0 ? below.end : lines.length > 1 ? channel : 0);
    return bottom + Math.max(below.plain, ...exits.map(roomOf)) + (margin?.bottom ?? 0);
  }

  /** Returns where each line into a card meets its top. Lanes beyond the card come over to its right end. */
  #arrivalsOf({ id, size, lane }: LanedCard) {
    const lines = this.#open.filter(({ to }) => to === id);
    const last = lane.x - this.#spacing.rail + size.width - CORNER;
    const pitch = Math.min(this.#spacing.channel + 4, (last - lane.x) / lines.length);
    return lines.map((line, at) => {
      const from = this.#laneOf(line).x;
      const latest = last - (lines.length - 1 - at) * pitch;
      return { line, from, to: from <= latest ? from : Math.floor(Math.min(latest, from - pitch)) };
    });
  }

  /** Ends the lines into a row whose room begins at `top`. Returns the top of its cards. */
  #arrive(cards: readonly LanedCard[], top: number): number {
    const { channel, arrow } = this.#spacing;
    const arrivals = cards.flatMap((card) => this.#arrivalsOf(card));
    const turns: { readonly from: number; readonly level: number }[] = [];
    // A lane further right turns lower, and so passes below those that have already turned.
    for (const { line, from, to } of arrivals.toSorted((a, b) => a.from - b.from)) {
      if (from === to) continue;
      const passed = turns.filter((turn) => turn.from >= to - channel);
      const level = Math.max(0, ...passed.map((turn) => turn.level)) + 1;
      turns.push({ from, level });
      const y = top + (level - 0.25) * channel;
      this.routes.get(line.key)?.push({ x: from, y }, { x: to, y });
    }
    const levels = Math.max(0, ...turns.map(({ level }) => level));
    const margin = Math.max(0, ...cards.map(({ size }) => size.margin?.top ?? 0));
    const y = top + levels * channel + arrow + margin;
    for (const { line, to } of arrivals) this.routes.get(line.key)?.push({ x: to, y });
    return y;
  }

  addColumn(rows: Rows['rows']): void {
    const { card, arrow, channel } = this.#spacing;
    const [carried] = this.#open;
    const between = this.width + card;
    const left = carried ? between + card : 0;
    const laned = rows.map((row, at) =>
      this.#lanedRow(row, this.#linesBelow(rows[at - 1] ?? []), left),
    );
    for (const [at, cards] of laned.entries())
      this.#clearEnds(cards, laned[at + 1] ?? [], rows[at] ?? []);
    let y = -arrow;
    const first = laned[0]?.[0];
    if (carried && first) {
      // The line from the column before goes up between the two columns.
      const { x } = this.#laneOf(carried);
      const turn = this.#bottom + channel / 2;
      this.routes
        .get(carried.key)
        ?.push(
          { x, y: turn },
          { x: between, y: turn },
          { x: between, y: 0 },
          { x: first.lane.x, y: 0 },
        );
      this.height = Math.max(this.height, turn);
      this.#lanes.set(carried, first.lane);
      y = 0;
    }
    for (const [at, cards] of laned.entries()) {
      const top = this.#arrive(cards, y);
      y = Math.max(...cards.map((each) => this.#place(each, top)));
      this.#open = this.#linesBelow(rows[at] ?? []);
    }
    this.#bottom = y;
  }
}

/** The top left corner of the whole is at 0, 0. */
export function downwardLayout(
  { rows, branches, cuts }: Rows,
  sizeOf: (card: string) => CardSize,
  spacing: Spacing,
): DownwardLayout {
  const builder = new Builder(branches, sizeOf, spacing);
  for (const [at, first] of [0, ...cuts].entries()) builder.addColumn(rows.slice(first, cuts[at]));
  const { boxes, exits, routes, width, height } = builder;
  return { boxes, exits, routes, width, height };
}
