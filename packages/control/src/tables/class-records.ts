/**
 * The stored records of people, their class and its lessons.
 */
import { solutionDetail } from '@stormglass/contract';
import { allLevels } from '@stormglass/core';
import * as z from 'zod';
import { storedDefinitions } from '../protocol/accepted-records.ts';

/** A sign-in on disk. Separate from the public schema, which may gain required fields. */
export const signInRecord = z.object({
  person: z.string(),
  name: z.string(),
  role: z.enum(['follow', 'edit', 'present', 'owner']),
  space: z.string(),
  until: z.string().nullable(),
  invitation: z.string().optional(),
  joinedAtMs: z.number().optional(),
  /** Identifies the token under which an invited person joined. */
  tokenTag: z.string().optional(),
  /** Present while the person has a personal link, which is derived from this and the token. */
  linkSeed: z.string().optional(),
  /** The key of the named token that was used to get the cookie. The sign-in ends when that token does. */
  token: z.string().optional(),
  tokenRole: z.enum(['read', 'operate', 'deploy']).optional(),
});
export type SignIn = z.infer<typeof signInRecord>;

export const invitationRecord = z.object({
  id: z.string(),
  role: z.enum(['follow', 'edit', 'present']),
  title: z.string().optional(),
  /** The id of the person who invites. */
  by: z.string(),
  createdAtMs: z.number(),
  untilMs: z.number(),
  /** Ended on purpose: neither a later `until` nor a clock that is set back opens it again. */
  isEnded: z.boolean(),
  peopleMax: z.number(),
  allowsUnjailedCode: z.literal(true).optional(),
});
export type Invitation = z.infer<typeof invitationRecord>;

export const leadRecord = z.object({
  status: z.enum(['none', 'leading', 'away', 'over']),
  by: z.string().optional(),
  person: z.string().optional(),
  /** JSON text. */
  at: z.string().optional(),
  hadStream: z.boolean().optional(),
});
export type LeadRecord = z.infer<typeof leadRecord>;

/** The index of the answer, by person. */
const votesRecord = z.map(z.string(), z.number());
export type Votes = z.infer<typeof votesRecord>;

export const questionRecord = z.object({
  id: z.string(),
  subject: z.union([
    z.object({ lesson: z.string(), step: z.number() }),
    z.object({ text: z.string(), answers: z.array(z.string()) }),
  ]),
  answerCount: z.number(),
  status: z.enum(['open', 'closed', 'shown']),
  round: z.number(),
  /** Rises whenever the question is opened or shown. Followers see the question of the highest rank. */
  rank: z.number(),
  votes: votesRecord,
  votesBefore: votesRecord,
});
export type Question = z.infer<typeof questionRecord>;

const storedVector = z.record(z.string(), z.number());

const tapRecord = z.object({
  person: z.string(),
  /** Counts the runs that have failed permanently. After each failure, a tap needs a new idempotency key. */
  failures: z.number(),
  status: z.enum(['waiting', 'counted', 'lost', 'unjudged', 'failed']),
  invocation: z.string().optional(),
  attempts: z.number().optional(),
  detail: z.string().optional(),
  read: z.number().optional(),
  wrote: z.number().optional(),
  readVersion: storedVector.optional(),
  version: storedVector.optional(),
  worker: z.string().optional(),
  isHit: z.boolean().optional(),
  conflicts: z.number().optional(),
  isAlone: z.boolean().optional(),
});
export type TapRecord = z.infer<typeof tapRecord>;

export const roundRecord = z.object({
  /** The prefix of the idempotency keys of the round's runs. */
  id: z.string(),
  round: z.number(),
  status: z.enum(['open', 'closed']),
  dag: z.string(),
  key: z.string(),
  consistency: z.enum(allLevels),
  repair: z.string().optional(),
  /** The draft that the round's runs execute, in the same format as in an accepted invocation. */
  definitions: storedDefinitions.optional(),
  draft: z.object({ sent: z.string(), details: z.string() }).optional(),
  stockBefore: z.number(),
  stock: z.number().optional(),
  taps: z.array(tapRecord),
  code: z
    .object({
      node: z.string(),
      lines: z.array(z.object({ line: z.number(), text: z.string(), writes: z.boolean() })),
    })
    .optional(),
});
export type Round = z.infer<typeof roundRecord>;

export const storedLesson = z.object({ text: z.string(), ways: z.number() });
export type StoredLesson = z.infer<typeof storedLesson>;

export const storedLecture = z.object({ text: z.string() });

export const storedSolution = z.object({ lesson: z.string(), detail: solutionDetail });
export type StoredSolution = z.infer<typeof storedSolution>;
