/**
 * The command log: a base document, the gestures since, and how many of them count. Undo moves the count
 * back.
 */
import { applyGesture, type Command, type Gesture } from './command.ts';
import type { DagDocument } from './document.ts';
import { followingOf } from './following.ts';

export const GESTURES_MAX = 1_000;

export interface UndoHistory {
  readonly base: DagDocument;
  readonly gestures: readonly Gesture[];
  /** Gestures up to here are done, the rest can be redone. */
  readonly done: number;
  /** `documents[n]` is the document after n gestures; `documents[0]` is the base. */
  readonly documents: readonly DagDocument[];
}

/** Changes of triggers belong to the history in which they were made, and to no copy of its document. */
export function startHistory(document: DagDocument): UndoHistory {
  const base = document.triggers === undefined ? document : { ...document, triggers: undefined };
  return { base, gestures: [], done: 0, documents: [base] };
}

export function currentDocument(history: UndoHistory): DagDocument {
  return history.documents[history.done] ?? history.base;
}

/** Replays stored gestures; those that no longer change anything stay, so that the count still fits. */
export function restoreHistory(
  base: DagDocument,
  gestures: readonly Gesture[],
  done: number,
): UndoHistory {
  const documents = [base];
  let document = base;
  for (const gesture of gestures) {
    document = applyGesture(document, gesture);
    documents.push(document);
  }
  return { base, gestures, done: Math.max(0, Math.min(done, gestures.length)), documents };
}

/**
 * Rewrites every command and replays the log on a new base. `inCommand` also receives the document to which
 * the command was originally applied.
 */
export function rewriteHistory(
  history: UndoHistory,
  base: DagDocument,
  inCommand: (command: Command, document: DagDocument) => Command,
): UndoHistory {
  let document = history.base;
  const gestures = history.gestures.map(({ label, commands }) => ({
    label,
    commands: commands.map((command) => {
      const rewritten = inCommand(command, document);
      document = applyGesture(document, { label, commands: [command] });
      return rewritten;
    }),
  }));
  return restoreHistory(base, gestures, history.done);
}

/** The history without its changes of triggers, once the server has them. */
export function withoutTriggerChanges({ base, gestures, done }: UndoHistory): UndoHistory {
  const rest = (some: readonly Gesture[]) =>
    some
      .map(({ label, commands }) => ({
        label,
        commands: commands.filter((command) => command.type !== 'set-trigger'),
      }))
      .filter(({ commands }) => commands.length > 0);
  return restoreHistory(
    startHistory(base).base,
    rest(gestures),
    rest(gestures.slice(0, done)).length,
  );
}

/** Returns the commands that give the cards their places after an edit. `commands` are the edit's own. */
export type LayoutFollower = (
  before: DagDocument,
  after: DagDocument,
  commands: readonly Command[],
) => readonly Command[];

/** Records a gesture; what was undone is dropped. A gesture that changes nothing is not recorded. */
export function perform(
  history: UndoHistory,
  { label, commands }: Gesture,
  layOut?: LayoutFollower,
): UndoHistory {
  const before = currentDocument(history);
  const drawn = applyGesture(before, { label, commands });
  if (drawn === before) return history;
  // As commands of the log, so that a stored log replays as it was.
  const { commands: following, document } = followingOf(before, drawn, commands);
  const moves = layOut?.(before, document, commands) ?? [];
  const after = applyGesture(document, { label, commands: moves });
  const placing = after === document ? [] : moves;
  const gesture = { label, commands: [...commands, ...following, ...placing] };
  const gestures = [...history.gestures.slice(0, history.done), gesture];
  const documents = [...history.documents.slice(0, history.done + 1), after];
  const surplus = gestures.length - GESTURES_MAX;
  if (surplus <= 0) return { base: history.base, gestures, done: gestures.length, documents };
  const retained = documents.slice(surplus);
  return {
    base: retained[0] ?? after,
    gestures: gestures.slice(surplus),
    done: GESTURES_MAX,
    documents: retained,
  };
}

export const undo = (history: UndoHistory): UndoHistory =>
  history.done === 0 ? history : { ...history, done: history.done - 1 };

export const redo = (history: UndoHistory): UndoHistory =>
  history.done === history.gestures.length ? history : { ...history, done: history.done + 1 };

export const undoLabel = (history: UndoHistory): string | undefined =>
  history.gestures[history.done - 1]?.label;

export const redoLabel = (history: UndoHistory): string | undefined =>
  history.gestures[history.done]?.label;
