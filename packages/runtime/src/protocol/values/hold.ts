/**
 * The settings of a dry run that holds back unsafe requests unless it is told to send one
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
  /**
   * For each unsafe request's digest, the outcomes that an earlier run received each time it sent that
   * request.
   */
  recorded: z.map(z.string(), z.array(fetchOutcome)),
  /**
   * The key of the only request that may be sent, or `next:PATH` for that call's first request that has no
   * mock or recording.
   */
  send: z.string().optional(),
});
export type Hold = z.infer<typeof hold>;

/** The substitute for the service's response. `held` means that there is none, so the call stops. */
export const notSent = z.enum(['mocked', 'recorded', 'held']);
export type NotSent = z.infer<typeof notSent>;
