/**
 * Adding, changing, moving and deleting a note or a frame.
 */
import type { Note } from '@stormglass/core';
import type { DagDocument } from '../document.ts';

export interface SetNote extends Note {
  readonly type: 'set-note';
}

/** An empty text deletes the note. */
export function setNote(document: DagDocument, command: SetNote): DagDocument {
  const { id, text, x, y, corner } = command;
  const { notes = [] } = document;
  const before = notes.find((note) => note.id === id);
  const isSame =
    before === undefined
      ? text === ''
      : before.text === text &&
        before.x === x &&
        before.y === y &&
        before.corner?.x === corner?.x &&
        before.corner?.y === corner?.y;
  if (isSame) return document;
  const after = text === '' ? [] : [{ id, text, x, y, ...(corner && { corner }) }];
  return {
    ...document,
    notes:
      before === undefined
        ? [...notes, ...after]
        : notes.flatMap((note) => (note === before ? after : note)),
  };
}
