/**
 * A trigger as it is stored.
 */
import { triggerDetail } from '@stormglass/contract';
import { allLevels, type TriggerSettings } from '@stormglass/core';
import * as z from 'zod';

/** The id finds the function or DAG after a rename. `name` is its name at the time of the save. */
export const targetReference = z.object({
  kind: z.enum(['dag', 'function']),
  id: z.string(),
  name: z.string(),
});
export type TargetReference = z.infer<typeof targetReference>;

const settings = {
  edition: triggerDetail.shape.edition,
  open: triggerDetail.shape.open,
  publicAddress: triggerDetail.shape.publicAddress,
  decodeCharset: triggerDetail.shape.decodeCharset,
} satisfies Record<keyof TriggerSettings, z.ZodType>;

export const triggerRecord = z.object({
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
  http: triggerDetail.shape.http,
  schedule: triggerDetail.shape.schedule,
  key: triggerDetail.shape.key,
  /** Without `of`, the failures of all runs. */
  failure: z.object({ of: targetReference.optional() }).optional(),
  /** JSON text. */
  arguments: z.string().optional(),
  consistency: z.enum(allLevels).optional(),
  ...settings,
  enabled: z.boolean(),
});
export type Trigger = z.infer<typeof triggerRecord>;
