/** Edits that apply at each keystroke, and still make one undo step. */
import type { Command } from './command.ts';
import { amendGesture, documentStore, getDocument, performGesture } from './document-store.ts';
import type { DagDocument } from './document.ts';
import type { UndoHistory } from './undo-history.ts';

interface Typing {
  readonly label: string;
  readonly before: DagDocument;
  readonly history: UndoHistory;
  readonly commands: readonly Command[];
}

let typing: Typing | undefined;

/** The next edit is an undo step of its own. */
export function endTyping(): void {
  typing = undefined;
}

/** Whether `later` sets all that `earlier` has set. */
const replaces = (later: Command, earlier: Command): boolean =>
  (later.type === 'set-options' && earlier.type === later.type && earlier.id === later.id) ||
  (later.type === 'set-trigger' && earlier.type === later.type && earlier.name === later.name);

/** Joins the last gesture if that has the same label, and nothing has happened since. */
export function typeGesture(label: string, ...added: readonly Command[]): void {
  const { history } = documentStore.getState();
  const last = typing?.label === label && typing.history === history ? typing : undefined;
  const before = last?.before ?? getDocument();
  const kept =
    last?.commands.filter((command) => !added.some((later) => replaces(later, command))) ?? [];
  const commands = [...kept, ...added];
  (last === undefined ? performGesture : amendGesture)(label, ...commands);
  typing =
    getDocument() === before
      ? undefined
      : { label, before, commands, history: documentStore.getState().history };
}
