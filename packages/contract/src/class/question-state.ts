/**
 * A question as one person may see it, over HTTP and on the live stream.
 */
import * as z from 'zod';

export const questionStatus = z.enum(['open', 'closed', 'shown']);
export type QuestionStatus = z.infer<typeof questionStatus>;

export const questionState = z.object({
  id: z.string(),
  lesson: z.string().optional(),
  step: z.number().optional(),
  text: z.string().optional(),
  answers: z.array(z.string()).optional(),
  status: questionStatus,
  /** 1 for the first vote. Opening a question again starts the next round. */
  round: z.number(),
  answered: z.number(),
  /** Votes by answer: once shown, and for Present once closed. */
  counts: z.array(z.number()).optional(),
  /** The counts of the first vote, in later rounds: once shown, and always for Present. */
  before: z.array(z.number()).optional(),
  /** The index of the own answer in this round. */
  mine: z.number().optional(),
});
export type QuestionState = z.infer<typeof questionState>;
