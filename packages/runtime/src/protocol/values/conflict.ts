/**
 * The refusal of a validated commit. It passes through storage as a failure, and ends at the scheduler.
 */
import * as z from 'zod';
import type { Failure } from '@stormglass/core';
import { vectorClock } from './capsule.ts';

export const conflict = z.object({
  type: z.literal('serialization-failure'),
  detail: z.string(),
  key: z.string(),
  because: z.enum(['changed', 'prepared', 'locked']),
  /** The key's durable version. */
  found: vectorClock,
  /** For a conflict about a range: its lock at each node. */
  rangeLocks: z.array(z.string()).optional(),
});
export type Conflict = z.infer<typeof conflict>;

export const isConflict = (failure: Failure): failure is Conflict => 'found' in failure;
