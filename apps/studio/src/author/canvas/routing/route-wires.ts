/**
 * Leads lines round the cards, wherever those stand. Dagre routes only between places of its own choosing,
 * so this is an A* search over lanes beside the nodes. Pure.
 */
import type { NodePlace } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import TinyQueue from 'tinyqueue';
import { GRID } from '../../../base/graph/node-geometry.ts';
import type { Route } from '../../../base/graph/route-path.ts';

/** The direction in which a wire leaves its start, or arrives at its end. */
export type Heading = 'right' | 'down';

/** A line from the border of one card to that of another. */
export interface Wire {
  readonly id: string;
  readonly start: NodePlace;
  readonly end: NodePlace;
  readonly leaves: Heading;
  readonly arrives: Heading;
}

export interface RouteRequest {
  readonly boxes: readonly Rect[];
  readonly wires: readonly Wire[];
}

/** The distances of the lanes from a node. With several, edges can run side by side. */
const LANES = { x: [24, 32, 40, 48], y: [16, 24, 32, 40] };
/** No route comes closer to a node. Its ports stand out at the sides. */
const CLEARANCE = { x: 12, y: 7 };
/** A level stretch this close to a node's side would seem to come from a port there. */
const PORT_REACH = 44;
/** One this close to its top or its bottom would seem a part of it. */
const BORDER_REACH = 15;
/** The least length of a route's first and last stretch, and how far pills may reach below a start. */
const STUB = { first: 8, last: 14, out: 24 };

/** The costs of a pixel. A node can be crossed at a price, since it may cover a port. */
const COST = { free: 1, besidePort: 4, shared: 10, covered: 400 };
/** In pixels of a free lane. */
const BEND_COST = 48;
/** Above 1 the search is much faster, and a route slightly longer. */
const GREED = 1.15;
/** A wire that takes more steps than this gets no route. */
const STEPS_MAX = 200_000;

const [FREE, BESIDE_PORT, COVERED] = [0, 1, 2];
const onGrid = (value: number): number => Math.round(value / GRID) * GRID;
const ascending = (values: readonly number[]) => [...new Set(values)].toSorted((a, b) => a - b);

/** The indices of the lanes strictly between two positions. */
const lanesBetween = (lanes: readonly number[], from: number, to: number): number[] =>
  lanes.flatMap((lane, at) => (lane > from && lane < to ? at : []));

/** Right, down, left, up. */
const HEADINGS = [
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, -1],
] as const;

const TURNS: Readonly<Record<Heading, number>> = { right: 0, down: 1 };

const isSame = (a: NodePlace, b: NodePlace): boolean => a.x === b.x && a.y === b.y;

interface Step {
  readonly column: number;
  readonly row: number;
  readonly heading: number;
  readonly cost: number;
  readonly estimate: number;
  readonly before?: Step;
}

class Lanes {
  readonly #xs: readonly number[];
  readonly #ys: readonly number[];
  /** For each crossing of two lanes: free, beside a port, or covered. */
  readonly #ground: Uint8Array;
  /** The wires that use a crossing in one axis. Those with one start, or one end, may share their way. */
  readonly #users = new Map<number, readonly Wire[]>();

  constructor({ boxes, wires }: RouteRequest) {
    // A lane through the middle of each box keeps a step from jumping over it.
    const around = (from: number, length: number, distances: readonly number[]) =>
      [
        from + length / 2,
        ...distances.flatMap((distance) => [from - distance, from + length + distance]),
      ].map(onGrid);
    const ends = wires.flatMap(({ start, end, leaves, arrives }) => [
      { ...start, heading: leaves },
      { ...end, heading: arrives },
    ]);
    this.#xs = ascending([
      ...boxes.flatMap(({ x, width }) => around(x, width, LANES.x)),
      ...ends.flatMap(({ x, heading }) => (heading === 'down' ? x : [])),
    ]);
    this.#ys = ascending([
      ...boxes.flatMap(({ y, height }) => around(y, height, LANES.y)),
      ...ends.flatMap(({ y, heading }) => (heading === 'right' ? y : [])),
    ]);
    this.#ground = new Uint8Array(this.#xs.length * this.#ys.length);
    for (const box of boxes) this.#mark(box, { x: PORT_REACH, y: BORDER_REACH }, BESIDE_PORT);
    for (const box of boxes) this.#mark(box, CLEARANCE, COVERED);
  }

  #mark({ x, y, width, height }: Rect, reach: NodePlace, ground: number): void {
    const columns = lanesBetween(this.#xs, x - reach.x, x + width + reach.x);
    for (const row of lanesBetween(this.#ys, y - reach.y, y + height + reach.y))
      for (const column of columns) this.#ground[this.#cell({ column, row })] = ground;
  }

  #cell({ column, row }: Pick<Step, 'column' | 'row'>): number {
    return row * this.#xs.length + column;
  }

  #track(step: Pick<Step, 'column' | 'row' | 'heading'>): number {
    return this.#cell(step) * 2 + (step.heading % 2);
  }

  #placeOf({ column, row }: Pick<Step, 'column' | 'row'>): NodePlace {
    return { x: this.#xs[column] ?? NaN, y: this.#ys[row] ?? NaN };
  }

  #priceOf(step: Pick<Step, 'column' | 'row' | 'heading'>, { start, end }: Wire): number {
    const ground = this.#ground[this.#cell(step)];
    if (ground === COVERED) return COST.covered;
    const users = this.#users.get(this.#track(step)) ?? [];
    const mayShare =
      users.every((user) => isSame(user.start, start)) ||
      users.every((user) => isSame(user.end, end));
    if (!mayShare) return COST.shared;
    if (ground === FREE || step.heading % 2 === 1) return COST.free;
    const { x, y } = this.#placeOf(step);
    const isOwn = [start, end].some((port) => port.y === y && Math.abs(port.x - x) < PORT_REACH);
    return isOwn ? COST.free : COST.besidePort;
  }

  #stepsFrom(before: Step, wire: Wire, goal: number): Step[] {
    const from = this.#placeOf(before);
    return HEADINGS.flatMap(([right, down], heading) => {
      const next = { column: before.column + right, row: before.row + down, heading };
      const { x, y } = this.#placeOf(next);
      const length = Math.abs(x - from.x) + Math.abs(y - from.y);
      if (Number.isNaN(length) || heading === (before.heading + 2) % 4) return [];
      const turnsLast = this.#cell(next) === goal && heading !== TURNS[wire.arrives];
      const bends = Number(heading !== before.heading) + Number(turnsLast);
      const cost = before.cost + bends * BEND_COST + length * this.#priceOf(next, wire);
      const left = Math.abs(wire.end.x - x) + Math.abs(wire.end.y - y);
      return {
        column: next.column,
        row: next.row,
        heading,
        cost,
        estimate: cost + GREED * left,
        before,
      };
    });
  }

  /** The last step of a cheap way, which leads back to the first. */
  #search(wire: Wire): Step | undefined {
    const { start, end, leaves, arrives } = wire;
    const [xs, ys] = [this.#xs, this.#ys];
    // A wire that begins among its card's pills first goes past those.
    const column = xs.indexOf(start.x);
    const isOut = (y: number, row: number) =>
      y >= start.y + STUB.first &&
      (y > start.y + STUB.out || this.#ground[this.#cell({ column, row })] !== COVERED);
    const first =
      leaves === 'right'
        ? { column: xs.findIndex((x) => x >= start.x + STUB.first), row: ys.indexOf(start.y) }
        : { column, row: ys.findIndex(isOut) };
    const goal = this.#cell(
      arrives === 'right'
        ? { column: xs.findLastIndex((x) => x <= end.x - STUB.last), row: ys.indexOf(end.y) }
        : { column: xs.indexOf(end.x), row: ys.findLastIndex((y) => y <= end.y - STUB.last) },
    );
    const open = new TinyQueue<Step>(
      [{ ...first, heading: TURNS[leaves], cost: 0, estimate: 0 }],
      (a, b) => a.estimate - b.estimate,
    );
    const seen = new Set<number>();
    for (let step = open.pop(); step !== undefined && seen.size < STEPS_MAX; step = open.pop()) {
      if (this.#cell(step) === goal && step.heading !== TURNS[arrives] + 2) return step;
      if (seen.has(this.#track(step))) continue;
      seen.add(this.#track(step));
      for (const next of this.#stepsFrom(step, wire, goal))
        if (!seen.has(this.#track(next))) open.push(next);
    }
    return undefined;
  }

  /** Finds a wire's route, and reserves its lanes. */
  route(wire: Wire): Route | undefined {
    const last = this.#search(wire);
    if (last === undefined) return undefined;
    const corners: NodePlace[] = [];
    let heading = TURNS[wire.arrives];
    for (let step: Step | undefined = last; step !== undefined; step = step.before) {
      // A stretch has both its ends, or a wire could come up the lane that another goes down.
      for (const { column, row } of [step, step.before ?? step]) {
        const track = this.#track({ column, row, heading: step.heading });
        this.#users.set(track, [...(this.#users.get(track) ?? []), wire]);
      }
      if (step.heading !== heading) corners.unshift(this.#placeOf(step));
      ({ heading } = step);
    }
    return [wire.start, ...corners, wire.end];
  }
}

const lengthOf = ({ start, end }: Wire) => Math.abs(end.x - start.x) + Math.abs(end.y - start.y);

/** Short wires come first, and so get the inner lanes. */
export function routeWires(request: RouteRequest): readonly (readonly [string, Route])[] {
  const lanes = new Lanes(request);
  return request.wires
    .toSorted((a, b) => lengthOf(a) - lengthOf(b))
    .flatMap((wire) => {
      const route = lanes.route(wire);
      return route === undefined ? [] : [[wire.id, route] as const];
    });
}
