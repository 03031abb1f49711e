/** The edits of a note, each with its undo label. */
import type { Note } from '@stormglass/core';
import { performGesture } from '../../../base/document/document-store.ts';
import { showNote } from '../interaction-store.ts';

export const putNote = (verb: string, note: Note): void =>
  performGesture(`${verb} a note`, { ...note, type: 'set-note' });

export function deleteNote(note: Note): void {
  putNote('Delete', { ...note, text: '' });
  showNote('Delete a note. Undo brings it back.');
}
