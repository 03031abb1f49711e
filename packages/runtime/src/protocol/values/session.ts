/**
 * Message schema of a session.
 */
import * as z from 'zod';
import { allLevels, type ReadRequirement, type Session, type SessionRead } from '@stormglass/core';
import { isVectorClock } from '../../encoding/capsule-guards.ts';
import { dependencies } from './capsule.ts';
import { writesByKey } from './packed-writes.ts';
import { signalNote } from '../../schemas/notes.ts';

const isTexts = (value: unknown): boolean =>
  Array.isArray(value) && value.every((text) => typeof text === 'string');

type Fields<T> = Readonly<Partial<Record<keyof T, unknown>>>;

const isRead = ({ version, holders, isAhead }: Fields<SessionRead>): boolean =>
  isVectorClock(version) && isTexts(holders) && ['undefined', 'boolean'].includes(typeof isAhead);

const isRequirement = ({ clock, holders }: Fields<ReadRequirement>): boolean =>
  isVectorClock(clock) && isTexts(holders);

/**
 * Checked by hand: a session may have hundreds of thousands of keys, and a schema takes ten times as long.
 */
const isMapOf =
  (isEntry: (fields: object) => boolean) =>
  (value: unknown): boolean => {
    if (!(value instanceof Map)) return false;
    for (const [key, entry] of value) {
      const isRecord = typeof entry === 'object' && entry !== null;
      if (typeof key !== 'string' || !isRecord || !isEntry(entry)) return false;
    }
    return true;
  };

const starts = z
  .map(
    z.string(),
    z.union([
      z.object({
        name: z.string(),
        values: z.map(z.string(), z.string()),
        atMs: z.number().optional(),
        isAhead: z.boolean().optional(),
        sentAtMs: z.number().optional(),
      }),
      signalNote.pick({
        run: true,
        address: true,
        sentAtMs: true,
        resume: true,
        takesFailed: true,
        call: true,
      }),
    ]),
  )
  .optional();

export const session: z.ZodType<Session> = z.object({
  invocation: z.string(),
  attempt: z.number(),
  level: z.enum(allLevels),
  reads: z.custom<Session['reads']>(isMapOf(isRead), 'Expected reads'),
  readRequirements: z.custom<Session['readRequirements']>(
    isMapOf(isRequirement),
    'Expected read requirements',
  ),
  writes: writesByKey,
  causalContext: dependencies,
  inheritedContext: dependencies,
  participants: z.array(z.string()),
  reportedBy: z.array(z.string()).optional(),
  commitsAfter: z.array(z.string()).optional(),
  lasting: z.object({ writes: writesByKey, causalContext: dependencies, starts }).optional(),
  validated: dependencies.optional(),
  writtenBy: z.map(z.string(), z.string()).optional(),
  ranges: dependencies.optional(),
  putSideBySide: z.string().optional(),
  starts,
  watched: z.array(z.string()).readonly().optional(),
  grounds: z.map(z.string(), z.string().nullable()).optional(),
  receipts: z.map(z.string(), z.literal(true)).optional(),
  isFresh: z.boolean().optional(),
});
