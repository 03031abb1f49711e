/**
 * The class's frames on the live stream. Each frame from the server is a whole state, and among frames of
 * one type the highest `number` wins.
 */
import * as z from 'zod';
import { leadPlace, leadState } from './lead.ts';
import { questionState } from './question-state.ts';
import { roundsState } from './round-state.ts';
import { personDetail } from './sign-in.ts';

const count = z.number().int().min(0);

export const classUpFrames = [
  /** The newest frame of each type follows, whatever `since` is: a repeated frame does no harm. */
  z.strictObject({
    type: z.literal('follow'),
    since: count.optional(),
    /** Also asks for `rounds` frames. */
    rounds: z.boolean().optional(),
  }),
  z.strictObject({
    type: z.literal('lead'),
    at: leadPlace,
    /** The presenter is away once this stream is silent, whatever other streams the person has. */
    isTiedToStream: z.boolean().optional(),
  }),
  z.strictObject({
    type: z.literal('here'),
    status: z.enum(['with', 'aside', 'away']),
    step: count.optional(),
  }),
] as const;
export type ClassUp = z.infer<(typeof classUpFrames)[number]>;

export const classDownFrames = [
  leadState.extend({ type: z.literal('lead') }),
  questionState.extend({ type: z.literal('question'), number: count }),
  /** `here` counts the invited people who follow, without the presenter; `aside` are some of them. */
  z.object({ type: z.literal('people'), number: count, here: count, aside: count }),
  roundsState.extend({ type: z.literal('rounds') }),
  /** The viewer's own name, role or expiry has changed. */
  personDetail.extend({ type: z.literal('me') }),
] as const;
export type ClassDown = z.infer<(typeof classDownFrames)[number]>;
