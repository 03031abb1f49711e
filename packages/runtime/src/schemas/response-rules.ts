/**
 * The rules for the writes of a run whose result is an endpoint's error response, in messages and stored
 * records. Without a rule, the run commits.
 */
import { migrateResponseRule } from '@stormglass/migrations';
import * as z from 'zod';

const rule = z.preprocess(migrateResponseRule, z.literal('roll-back').optional()).optional();

export const responseRules = {
  /** With a status of 500 or above, the run fails. */
  on5xx: rule,
  /** With a status of 400 to 499, the run succeeds without a commit. */
  on4xx: rule,
  /** Beside `on4xx`: the trigger has not asked for the rollback, so a run that would lose writes fails. */
  failsOn4xx: z.literal(true).optional(),
  /** The caller has had its 202, so nobody hears an error response. */
  isQueued: z.literal(true).optional(),
  /** The request has no value at this path, which names its deliveries. So the run must not write or send. */
  missingId: z.string().optional(),
};
