/**
 * Undo and redo with a note that names the change, since it may be out of view.
 */
import { showNote } from '../author/canvas/interaction-store.ts';
import {
  documentStore,
  redoGesture,
  redoLabelOf,
  undoGesture,
  undoLabelOf,
} from '../base/document/document-store.ts';

export function undoWithNote(): void {
  const label = undoLabelOf(documentStore.getState());
  undoGesture();
  showNote(label === undefined ? 'There is nothing to undo.' : `Undone: ${label}.`);
}

export function redoWithNote(): void {
  const label = redoLabelOf(documentStore.getState());
  redoGesture();
  showNote(label === undefined ? 'There is nothing to redo.' : `Done again: ${label}.`);
}
