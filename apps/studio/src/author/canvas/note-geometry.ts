/** The room that notes take on the canvas. Pure. */
import type { Note } from '@stormglass/core';
import { GRID, NODE_WIDTH } from '../../base/graph/node-geometry.ts';

/** In the largest type, which a note has when zoomed out. */
const LINE = { length: 18, height: 25 };
const PADDING = 3 * GRID;

/** An estimate. A note is as wide as a node, and its text wraps. */
const heightOf = ({ text }: Note): number =>
  text
    .split('\n')
    .reduce(
      (height, { length }) => height + LINE.height * Math.max(1, Math.ceil(length / LINE.length)),
      PADDING,
    );

export const noteBoxOf = (note: Note) => ({ ...note, width: NODE_WIDTH, height: heightOf(note) });

/** The notes in a row above a tidy DAG, in their order from left to right. No node covers them there. */
export const notesAbove = (notes: readonly Note[]): Note[] =>
  notes
    .toSorted((a, b) => a.x - b.x || a.y - b.y)
    .map((note, at) => ({
      ...note,
      x: at * (NODE_WIDTH + PADDING),
      y: -GRID * Math.ceil((heightOf(note) + 2 * PADDING) / GRID),
    }));
