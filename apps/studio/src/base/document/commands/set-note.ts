/**
 * Adding, changing, moving and deleting a note.
 */
import type { Note } from '@stormglass/core';
import type { DagDocument } from '../document.ts';

export interface SetNote extends Note {
  readonly type: 'set-note';
}

/** An empty text deletes the note. */
export function setNote(document: DagDocument, { id, text, x, y }: SetNote): DagDocument {
  const { notes = [] } = document;
  const before = notes.find((note) => note.id === id);
  const isSame =
    before === undefined ? text === '' : before.text === text && before.x === x && before.y === y;
  if (isSame) return document;
  const after = text === '' ? [] : [{ id, text, x, y }];
  return {
    ...document,
    notes:
      before === undefined
        ? [...notes, ...after]
        : notes.flatMap((note) => (note === before ? after : note)),
  };
}
