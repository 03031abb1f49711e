/**
 * Messages between a gateway and the outbox of a storage node (docs/internals/commits.md#notes).
 */
import * as z from 'zod';
import { failure } from './values/failure.ts';
import { note, noteCursor, noteName } from './values/note.ts';
import { watch } from '../schemas/notes.ts';

const envelope = { request: z.number(), from: z.string() };

/**
 * Asks for the outbox entries after the cursor, or for all entries if there is no cursor. Answered with
 * `storage.notes-result` once there are any, or once the cursor has moved.
 */
const notes = z.object({
  type: z.literal('storage.notes'),
  ...envelope,
  cursor: noteCursor.optional(),
});

const notesResult = z.object({
  type: z.literal('storage.notes-result'),
  ...envelope,
  notes: z.array(note),
  cursor: noteCursor,
});

/** Removes outbox entries, unless a newer entry has replaced them. Answered with `storage.notes-removed`. */
const removeNotes = z.object({
  type: z.literal('storage.remove-notes'),
  ...envelope,
  notes: z.array(noteName),
});

const notesRemoved = z.object({
  type: z.literal('storage.notes-removed'),
  ...envelope,
  failure: failure.optional(),
});

/** Asks whether the note of a `cloud.start` is in the outbox. Answered with `storage.start-found`. */
const findStart = z.object({
  type: z.literal('storage.find-start'),
  ...envelope,
  space: z.string(),
  id: z.string(),
});

const startFound = z.object({
  type: z.literal('storage.start-found'),
  ...envelope,
  /** Also true if the store cannot tell. */
  isStored: z.boolean(),
});

/** Asks for the cursor at the end of the entries committed so far. Answered with `storage.notes-end`. */
const findNotesEnd = z.object({ type: z.literal('storage.find-notes-end'), ...envelope });

const notesEnd = z.object({
  type: z.literal('storage.notes-end'),
  ...envelope,
  cursor: noteCursor,
});

/** Replaces the watches of a space. Answered with `storage.watch-result`. */
const setWatches = z.object({
  type: z.literal('storage.watch'),
  ...envelope,
  space: z.string(),
  watches: z.array(watch),
  /** The revision that the recipient must have, so that a late duplicate of this message changes nothing. */
  revision: z.number(),
});

const watchResult = z.object({
  type: z.literal('storage.watch-result'),
  ...envelope,
  revision: z.number(),
  /**
   * True once the watches are durable and none of their keys has replicas. False if the revision did not
   * match.
   */
  isSet: z.boolean(),
  failure: failure.optional(),
});

export const withOutbox = [
  notes,
  notesResult,
  removeNotes,
  notesRemoved,
  findStart,
  startFound,
  findNotesEnd,
  notesEnd,
  setWatches,
  watchResult,
] as const;
