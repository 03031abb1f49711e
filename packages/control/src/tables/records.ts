/**
 * The stored records of tokens, API keys, secrets, holds, schedules, failures, scaling, spaces and eras.
 */
import { shownObjective } from '@stormglass/contract';
import * as z from 'zod';
import { migrateEra } from '@stormglass/migrations';
import { failureNotice } from '../protocol/accepted-records.ts';
import { targetReference } from './trigger-record.ts';

/** `name` is the name at the time the API key was created. */
const references = z.array(z.object({ id: z.string(), name: z.string() }));

export const apiKeyRecord = z.object({
  id: z.string(),
  name: z.string().optional(),
  /** Milliseconds since 1970. */
  createdAtMs: z.number(),
  triggers: references,
  functions: references,
  /** SHA-256 of the secret, which is enough for HTTP endpoints. */
  digest: z.instanceof(Uint8Array),
  /** The encrypted secret, which is needed to verify signatures. */
  encrypted: z.instanceof(Uint8Array),
});
export type ApiKey = z.infer<typeof apiKeyRecord>;

/** Stored under the SHA-256 of its secret. Times are milliseconds since 1970. */
export const tokenRecord = z.object({
  name: z.string(),
  role: z.enum(['read', 'operate', 'deploy']),
  createdAtMs: z.number(),
  expiresAtMs: z.number().optional(),
  usedAtMs: z.number().optional(),
});
export type NamedToken = z.infer<typeof tokenRecord>;

/** The actions of named tokens on one run, oldest first. */
export const runActions = z.array(
  z.object({ action: z.enum(['retry', 'cancel']), actor: z.string(), atMs: z.number() }),
);
export type RunAction = z.infer<typeof runActions>[number];

export const secretRecord = z.object({
  hosts: z.array(z.string()),
  value: z.instanceof(Uint8Array),
  readable: z.boolean().optional(),
});
export type SecretRecord = z.infer<typeof secretRecord>;

export const holdRecord = z.object({
  /** Absent for the whole space. */
  target: targetReference.optional(),
  /** Milliseconds since 1970. */
  sinceMs: z.number(),
  /**
   * Whether the DAG was put on hold only together with the function of the same name, and never explicitly.
   */
  isWithFunction: z.boolean().optional(),
});
export type Hold = z.infer<typeof holdRecord>;

/** The progress of a schedule. Stored under its trigger's id. */
export const markSchema = z.object({
  /** The last due time that has run or was skipped. */
  dueMs: z.number(),
  /** The trigger's `dueAfterMs` at that time. */
  dueAfterMs: z.number(),
  /** The schedule's last run. */
  invocation: z.string().optional(),
  /** The schedule has handled every due time after this time, up to `dueMs`. Defaults to `dueAfterMs`. */
  sinceMs: z.number().optional(),
  /** Earlier handled spans, which ended with a clock jump or downtime. */
  earlier: z.array(z.object({ sinceMs: z.number(), dueMs: z.number() })).optional(),
});
export type Mark = z.infer<typeof markSchema>;

/** A failure trigger's progress in reporting one group. Stored under the trigger's id and the group's id. */
export const notifiedGroup = z.object({
  /**
   * The newest failure that no run has reported yet. Its `count` is the number of all unreported failures.
   */
  untold: failureNotice.omit({ triggers: true }).optional(),
  /** When the first unreported failure was received, in milliseconds since 1970. */
  sinceMs: z.number(),
  /** The trigger's last run for the group, and when that was accepted. */
  last: z.object({ invocation: z.string(), atMs: z.number() }).optional(),
});
export type NotifiedGroup = z.infer<typeof notifiedGroup>;

export const settingsRecord = z.object({
  objective: shownObjective.optional(),
  machinesMin: z.number(),
  machinesMax: z.number(),
  isPaused: z.boolean(),
});

export const wantedRecord = z.object({ wanted: z.number(), generation: z.number() });
export type Wanted = z.infer<typeof wantedRecord>;

/** `day` counts from 1970. */
export const missesRecord = z.array(z.object({ day: z.number(), missedMs: z.number() }));
export type Misses = z.infer<typeof missesRecord>;

export const spaceRecord = z.object({
  /** Names the space in the runtime and on disk. A new space of the same name has another id. */
  id: z.string(),
  name: z.string(),
  kind: z.enum(['main', 'class', 'personal', 'shared']),
  title: z.string().optional(),
  /** The invited person whose space it is, or who created it. */
  holder: z.string().optional(),
  people: z.array(z.string()),
  /** The space is gone for its users, and its data is still being removed. */
  isDeleted: z.boolean().optional(),
});

export const eraRecord = z.preprocess(
  migrateEra,
  z.object({
    name: z.string(),
    /** The sequence number of the server startup in which the era began. */
    start: z.number(),
    /** Milliseconds since 1970. */
    sinceMs: z.number(),
    /** The era is a cluster's generation, and its session tokens have a time. */
    isTimed: z.boolean().optional(),
    /** For a timed era that has ended: the database had no write after this time. */
    untilMs: z.number().optional(),
    /**
     * No endpoint has stored an answer under a former kind of idempotency key after this time. 0 if none
     * ever has.
     */
    formerKeysUntilMs: z.union([z.number(), z.literal('unknown')]),
  }),
);
