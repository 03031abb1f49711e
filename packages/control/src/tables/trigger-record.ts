/**
 * A trigger as it is stored.
 */
import { triggerDetail } from '@stormglass/contract';
import { allLevels, type TriggerSettings } from '@stormglass/core';
import { migrateTrigger } from '@stormglass/migrations';
import * as z from 'zod';

/** The id finds the function or DAG after a rename. `name` is its name at the time of the save. */
export const targetReference = z.object({
  kind: z.enum(['dag', 'function']),
  id: z.string(),
  name: z.string(),
});
export type TargetReference = z.infer<typeof targetReference>;

const settings = {
  open: triggerDetail.shape.open,
  publicAddress: triggerDetail.shape.publicAddress,
} satisfies Record<keyof TriggerSettings, z.ZodType>;

const http = triggerDetail.shape.http.unwrap().extend({
  rollbackOn5xx: z.boolean(),
  rollbackOn4xx: z.boolean(),
  /** The author has not stated `rollbackOn4xx`. It is then true, and a run that would lose writes fails. */
  failsOn4xx: z.literal(true).optional(),
});

const failure = z.object({
  /** If absent, the trigger takes the runs of all functions and DAGs. */
  of: targetReference.optional(),
  /** `any` includes the runs that have not failed, but need attention. */
  status: z.enum(['failed', 'any']),
});

/** A record states each setting that its kind of trigger reads. */
const currentRecord = z.object({
  name: z.string(),
  /** Stays when the trigger is replaced, and is new after a delete. */
  id: z.string(),
  /** Random for each save. */
  nonce: z.string(),
  /** Milliseconds since 1970. */
  savedAtMs: z.number(),
  /** When the schedule was last set or enabled. A repeating schedule ignores earlier due times. */
  dueAfterMs: z.number().optional(),
  target: targetReference,
  http: http.optional(),
  schedule: triggerDetail.shape.schedule,
  key: triggerDetail.shape.key,
  failure: failure.optional(),
  /** JSON text. */
  arguments: z.string().optional(),
  consistency: z.enum(allLevels).optional(),
  ...settings,
  enabled: z.boolean(),
});

export const triggerRecord = z.preprocess(migrateTrigger, currentRecord);
export type Trigger = z.infer<typeof triggerRecord>;
