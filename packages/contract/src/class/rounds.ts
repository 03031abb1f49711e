/**
 * Bodies of `/api/v1/class/rounds`.
 */
import * as z from 'zod';
import { dagInvocationBody, type Draft } from '../http/invocations.ts';
import { route } from '../http/route.ts';
import { roundState } from './round-state.ts';

/** `consistency` and `draft` apply to every run of the round, as they would to one invocation. */
export const roundBody = dagInvocationBody.pick({ consistency: true, draft: true }).extend({
  /** A name for what those two change. The server only passes it on. */
  repair: z.string().min(1).max(100).optional(),
});
export type RoundBody = Omit<z.input<typeof roundBody>, 'draft'> & { draft?: Draft | undefined };

const roundPatch = z.strictObject({ status: z.literal('closed') });

/** A tap chooses nothing. */
const tapBody = z.strictObject({});

const repair = z.object({
  kind: z.enum(['update', 'serializable', 'merge']),
  /** For the body of a round. Absent if the repair is made by hand. */
  draft: dagInvocationBody.shape.draft,
  /**
   * `list` and `flush` fail under the repair. A `fetch` or a `send` is repeated when a run starts again.
   * The callee of an `invoke` may do any of these.
   */
  warnings: z
    .array(
      z.object({
        function: z.string(),
        uses: z.enum(['list', 'flush', 'fetch', 'send', 'invoke']),
      }),
    )
    .readonly(),
});

/** The repairs of the class space's shop. */
export const shopRepairs = z.object({
  dag: z.string(),
  /** The function that puts the stock, with its published source. Lines count from 1. */
  place: z
    .object({
      function: z.string(),
      source: z.string(),
      getLine: z.number().optional(),
      putLine: z.number().optional(),
    })
    .optional(),
  repairs: z.array(repair).readonly(),
});
export type ShopRepairs = z.infer<typeof shopRepairs>;

const roundList = z.array(roundState);

export const getShopRepairsRoute = route('GET', '/class/repairs', shopRepairs);
export const listRoundsRoute = route('GET', '/class/rounds', roundList);
export const openRoundRoute = route('POST', '/class/rounds', roundState, roundBody);
export const changeRoundRoute = route('PATCH', '/class/rounds/{id}', roundState, roundPatch);
export const tapRoundRoute = route('PUT', '/class/rounds/{id}/mine', roundState, tapBody);
