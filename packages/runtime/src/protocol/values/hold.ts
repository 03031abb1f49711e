/**
 * The terms of a dry run that sends an unsafe request only if told to
 * (docs/reference/effects.md#trying-never-acts).
 */
import * as z from 'zod';
import { fetchOutcome } from './outbound.ts';

export const hold = z.object({
  mocks: z.array(
    z.object({
      url: z.string(),
      method: z.string().optional(),
      node: z.string().optional(),
      outcome: fetchOutcome,
    }),
  ),
  /** By the digest of an unsafe request: what an earlier run got each time that it sent it. */
  recorded: z.map(z.string(), z.array(fetchOutcome)),
  /** The key of the one request that may leave, or `next:PATH` for that call's first without an answer. */
  send: z.string().optional(),
});
export type Hold = z.infer<typeof hold>;

/** The stand-in for a service's answer. `held`: there is none, so the call stops. */
export const notSent = z.enum(['mocked', 'recorded', 'held']);
export type NotSent = z.infer<typeof notSent>;
