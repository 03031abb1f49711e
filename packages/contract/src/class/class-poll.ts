/**
 * Bodies of `/api/v1/class/poll`: the class over HTTP, for a page whose WebSocket does not open.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { leadState } from './lead.ts';
import { personSummary } from './people.ts';
import { questionState } from './question-state.ts';
import { roundsState } from './round-state.ts';
import { personDetail } from './sign-in.ts';

const count = z.number().int().min(0);

const classPollBody = z.strictObject({
  /** Any text that tells the pages of one person apart. */
  page: z.string().max(40).optional(),
  /** The sender's own position, as in a `here` frame. Default: `with`. */
  status: personSummary.shape.status.optional(),
  step: count.optional(),
  /** The `number` of the last answer. The next one then waits for a change, for five seconds at most. */
  after: count.optional(),
});
export type ClassPollBody = z.infer<typeof classPollBody>;

/** The newest states, as the frames of the same names have them. */
export const classPoll = z.object({
  number: count,
  me: personDetail,
  lead: leadState,
  question: questionState.extend({ number: count }).optional(),
  people: z.object({ number: count, here: count, aside: count }),
  rounds: roundsState.optional(),
});
export type ClassPoll = z.infer<typeof classPoll>;

export const pollClassRoute = route('POST', '/class/poll', classPoll, classPollBody);
