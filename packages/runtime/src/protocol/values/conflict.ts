/**
 * The failure with which storage refuses a validated commit. The scheduler handles it and does not pass it
 * on.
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
  /** For a conflict on a range: the name of the range's lock on each storage node. */
  rangeLocks: z.array(z.string()).optional(),
});
export type Conflict = z.infer<typeof conflict>;

export const isConflict = (failure: Failure): failure is Conflict => 'found' in failure;
