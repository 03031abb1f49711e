/**
 * The records of a node's outbox: its notes, and the watches of each space.
 */
import * as z from 'zod';
import { changeNote, signalNote, startNote, watch } from '../../schemas/notes.ts';

export const outboxRecord = z.discriminatedUnion('kind', [
  startNote,
  signalNote,
  changeNote,
  z.object({ kind: z.literal('watches'), revision: z.number(), watches: z.array(watch) }),
]);
export type OutboxRecord = z.infer<typeof outboxRecord>;
