/**
 * Notes on a DAG's canvas. A note is an entry of the layout whose name is `#`, a number, a space and the text.
 * No node can have such a name, and whatever copies a layout keeps the notes, also in earlier releases.
 */
import type { NodePlace } from './dag.ts';

export const NOTES_MAX = 100;
export const NOTE_LENGTH_MAX = 2_000;

export interface Note extends NodePlace {
  /** Tells notes with the same text apart. */
  readonly id: number;
  readonly text: string;
}

const NOTE_NAME = /^#(0|[1-9]\d{0,8}) (.*)$/su;

export const isNoteName = (name: string): boolean => NOTE_NAME.test(name);

export const noteEntry = ({ id, text, x, y }: Note): [string, NodePlace] => [
  `#${id} ${text}`,
  { x, y },
];

/** The notes among a layout's entries. Of those with the same number, the later ones get a free one. */
export function notesIn(layout: Iterable<readonly [string, NodePlace]>): Note[] {
  const notes = new Map<number, Note>();
  for (const [name, { x, y }] of layout) {
    const [, number, text] = NOTE_NAME.exec(name) ?? [];
    if (text === undefined) continue;
    let id = Number(number);
    if (notes.has(id)) id = freeNoteId([...notes.values()]);
    notes.set(id, { id, text, x, y });
  }
  return [...notes.values()];
}

export function freeNoteId(notes: readonly Note[]): number {
  const taken = new Set(notes.map(({ id }) => id));
  let id = 1;
  while (taken.has(id)) id += 1;
  return id;
}
