/**
 * Where new nodes go on the canvas. Pure.
 */
import type { NodePlace } from '@stormglass/core';
import type { DagDocument } from '../../base/document/document.ts';
import { GRID, NODE_WIDTH } from '../../base/graph/node-geometry.ts';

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

/** The height of a typical node in canvas pixels. */
const NODE_HEIGHT_USUAL = 192;

/** How far apart the columns of a DAG stand. */
export const COLUMN = NODE_WIDTH + 7 * GRID;

/** `wanted`, or the first place to its right at which a node overlaps no other. */
export function clearPlace(document: DagDocument, wanted: NodePlace): NodePlace {
  const taken = [...document.places.values()];
  const covered = ({ x, y }: NodePlace) =>
    taken.find(
      (other) => Math.abs(other.x - x) < NODE_WIDTH && Math.abs(other.y - y) < NODE_HEIGHT_USUAL,
    );
  let place = onGrid(wanted);
  for (let other = covered(place); other !== undefined; other = covered(place)) {
    place = { x: other.x + COLUMN, y: other.y };
  }
  return place;
}

/** The default place of a new node: right of all others. */
export function nextPlace(document: DagDocument): NodePlace {
  const places = [...document.places.values()];
  if (places.length === 0) return { x: 0, y: 0 };
  const right = Math.max(...places.map(({ x }) => x));
  const top = Math.min(...places.map(({ y }) => y));
  return { x: right + NODE_WIDTH + 10 * GRID, y: top };
}
