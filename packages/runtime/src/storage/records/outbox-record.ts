/**
 * The records of a node's outbox: its notes, and the watches of each space.
 */
import * as z from 'zod';
import { storedLevel } from './fields.ts';

const storedCause = z.enum(['write', 'delete', 'expiry']);

export const outboxRecord = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('start'),
    id: z.string(),
    depth: z.number(),
    space: z.string(),
    name: z.string(),
    values: z.map(z.string(), z.string()).readonly(),
    by: z.string(),
    consistency: storedLevel,
    atMs: z.number().optional(),
  }),
  z.object({
    kind: z.literal('signal'),
    id: z.string(),
    space: z.string(),
    run: z.string(),
    resume: z.object({ node: z.string(), value: z.string() }).optional(),
    takesFailed: z.boolean().optional(),
    segment: z.string(),
    attempt: z.number(),
    call: z.object({ node: z.string(), worker: z.string() }),
  }),
  z.object({
    kind: z.literal('change'),
    id: z.string(),
    depth: z.number(),
    trigger: z.string(),
    key: z.string(),
    by: z.string().optional(),
    cause: storedCause.optional(),
    before: z.string().optional(),
    value: z.string().optional(),
    isTooLarge: z.boolean().optional(),
  }),
  z.object({
    kind: z.literal('watches'),
    revision: z.number(),
    watches: z.array(
      z.object({ trigger: z.string(), prefix: z.string(), on: z.array(storedCause).optional() }),
    ),
  }),
]);
export type OutboxRecord = z.infer<typeof outboxRecord>;
