/** The room that notes and frames take on the canvas. Pure. */
import type { Note } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { GRID, NODE_WIDTH } from '../../base/graph/node-geometry.ts';

/** The room around the cards of a frame. Its title stands at the top. */
export const FRAME_INSET = { top: 56, side: 16, bottom: 24 };

/** In the largest type, which a note has when zoomed out. */
const LINE = { length: 18, height: 25 };
const PADDING = 3 * GRID;

/** An estimate. A note is as wide as a node, and its text wraps. */
const heightOf = ({ text }: Pick<Note, 'text'>): number =>
  text
    .split('\n')
    .reduce(
      (height, { length }) => height + LINE.height * Math.max(1, Math.ceil(length / LINE.length)),
      PADDING,
    );

export function noteBoxOf(note: Note): Rect {
  const { x, y, corner = { x: x + NODE_WIDTH, y: y + heightOf(note) } } = note;
  return { x, y, width: corner.x - x, height: corner.y - y };
}

/** A frame holds the cards whose icon is inside it. */
export function holds({ x, y, corner }: Note, card: Rect): boolean {
  const icon = { x: card.x + PADDING, y: card.y + PADDING };
  return corner !== undefined && icon.x > x && icon.y > y && icon.x < corner.x && icon.y < corner.y;
}

/** The corners of a frame around these cards. */
export const frameAround = (cards: readonly Rect[]) => ({
  x: Math.min(...cards.map(({ x }) => x)) - FRAME_INSET.side,
  y: Math.min(...cards.map(({ y }) => y)) - FRAME_INSET.top + GRID,
  corner: {
    x: Math.max(...cards.map(({ x, width }) => x + width)) + FRAME_INSET.side,
    y: Math.max(...cards.map(({ y, height }) => y + height)) + FRAME_INSET.bottom,
  },
});

/** How far each thing above or below a new frame steps aside, so that none covers its edge or its title. */
export function stepsAside(frame: Rect, held: readonly Rect[], others: readonly Rect[]): number[] {
  const top = Math.min(...held.map(({ y }) => y));
  const bottom = Math.max(...held.map(({ y, height }) => y + height));
  const column = others.filter(({ x, width }) => x < frame.x + frame.width && x + width > frame.x);
  const above = column.filter(({ y, height }) => y + height <= top);
  const below = column.filter(({ y }) => y >= bottom);
  const step = (overlaps: number[]) =>
    GRID * Math.ceil(Math.max(0, ...overlaps.map((overlap) => overlap + PADDING)) / GRID);
  const up = step(above.map(({ y, height }) => y + height - frame.y));
  const down = step(below.map(({ y }) => frame.y + frame.height - y));
  return others.map(
    (other) => (below.includes(other) ? down : 0) - (above.includes(other) ? up : 0),
  );
}

export const movedNote = (note: Note, by: Pick<Note, 'x' | 'y'>): Note => ({
  ...note,
  x: note.x + by.x,
  y: note.y + by.y,
  ...(note.corner && { corner: { x: note.corner.x + by.x, y: note.corner.y + by.y } }),
});

/** The notes in a row above a tidy DAG, in their order from left to right. No node covers them there. */
export const notesAbove = (notes: readonly Note[], top = 0): Note[] =>
  notes
    .toSorted((a, b) => a.x - b.x || a.y - b.y)
    .map(({ id, text }, at) => ({
      id,
      text,
      x: at * (NODE_WIDTH + PADDING),
      y: top - GRID * Math.ceil((heightOf({ text }) + 2 * PADDING) / GRID),
    }));
