/**
 * Notes on a DAG's canvas. A note is stored as a layout entry whose name is `#`, a number, a space and the
 * text. No node can have such a name, and any code that copies a layout preserves the notes.
 *
 * A frame is a note with a second entry, named `#`, its number and `:corner`.
 */
import type { NodePlace } from './dag.ts';

export const NOTES_MAX = 100;
export const NOTE_LENGTH_MAX = 2_000;

export interface Note extends NodePlace {
  /** Tells notes with the same text apart. */
  readonly id: number;
  readonly text: string;
  /** The lower right corner of a frame. */
  readonly corner?: NodePlace | undefined;
}

const NOTE_NAME = /^#(0|[1-9]\d{0,8}) (.*)$/su;

export const isNoteName = (name: string): boolean => NOTE_NAME.test(name);

export const isCornerName = (name: string): boolean => /^#(0|[1-9]\d{0,8}):corner$/u.test(name);

const cornerName = (id: number): string => `#${id}:corner`;

export const noteEntries = ({ id, text, x, y, corner }: Note): [string, NodePlace][] => [
  [`#${id} ${text}`, { x, y }],
  ...(corner === undefined ? [] : [[cornerName(id), corner] satisfies [string, NodePlace]]),
];

/**
 * Extracts the notes from a layout. If two notes have the same number, the later note gets an unused number.
 */
export function notesIn(layout: Iterable<readonly [string, NodePlace]>): Note[] {
  const notes = new Map<number, Note>();
  const entries = new Map(layout);
  for (const [name, { x, y }] of entries) {
    const [, number, text] = NOTE_NAME.exec(name) ?? [];
    if (text === undefined) continue;
    let id = Number(number);
    const corner = notes.has(id) ? undefined : entries.get(cornerName(id));
    if (notes.has(id)) id = freeNoteId([...notes.values()]);
    const isFrame = corner !== undefined && corner.x > x && corner.y > y;
    notes.set(id, { id, text, x, y, ...(isFrame && { corner }) });
  }
  return [...notes.values()];
}

export function freeNoteId(notes: readonly Note[]): number {
  const taken = new Set(notes.map(({ id }) => id));
  let id = 1;
  while (taken.has(id)) id += 1;
  return id;
}
