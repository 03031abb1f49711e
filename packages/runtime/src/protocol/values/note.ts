/**
 * Message schemas of outbox entries ("notes"). Each entry asks to start a run or sends a signal to a run.
 */
import * as z from 'zod';
import { changeNote, signalNote, startNote } from '../../schemas/notes.ts';

/** The notes that a commit carries. */
export const commitNote = z.discriminatedUnion('kind', [startNote, signalNote]);
export type CommitNote = z.infer<typeof commitNote>;

export const note = z.discriminatedUnion('kind', [startNote, signalNote, changeNote]);
export type Note = z.infer<typeof note>;

/** Names a note for its removal. */
export const noteName = z.discriminatedUnion('kind', [
  startNote.pick({ kind: true, id: true, space: true }),
  signalNote.pick({ kind: true, id: true, space: true }),
  changeNote.pick({ kind: true, id: true, trigger: true, key: true, cause: true }),
]);
export type NoteName = z.infer<typeof noteName>;

/** A reader's position in a storage node's outbox. Only that node interprets it. */
export const noteCursor = z.object({
  term: z.number(),
  /** Counts the notes that the node has made ready in this term. */
  position: z.number(),
  /** Set while the reader is scanning the store: the last store key that it has received. */
  after: z.string().optional(),
});
export type NoteCursor = z.infer<typeof noteCursor>;
