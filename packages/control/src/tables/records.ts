/**
 * The stored records of API keys, secrets, schedules and scaling.
 */
import { shownObjective } from '@stormglass/contract';
import * as z from 'zod';

/** The name is the one at the key's creation. */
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
  /** The secret, which the check of a signature needs. */
  encrypted: z.instanceof(Uint8Array),
});
export type ApiKey = z.infer<typeof apiKeyRecord>;

export const secretRecord = z.object({
  hosts: z.array(z.string()),
  value: z.instanceof(Uint8Array),
  readable: z.boolean().optional(),
});
export type SecretRecord = z.infer<typeof secretRecord>;

/** How far a schedule has come. Stored under its trigger's id. */
export const markSchema = z.object({
  /** The last due time that has run or was skipped. */
  dueMs: z.number(),
  /** The trigger's `dueAfterMs` at that time. */
  dueAfterMs: z.number(),
  /** The schedule's last run. */
  invocation: z.string().optional(),
});
export type Mark = z.infer<typeof markSchema>;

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
