/**
 * Bodies of `/api/v1/questions`.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { questionState, questionStatus } from './question-state.ts';

export const ANSWERS_MAX = 10;

const questionBody = z.union(
  [
    z.strictObject({ lesson: z.string().min(1).max(200), step: z.number().int().min(1) }),
    z.strictObject({
      text: z.string().min(1).max(1_000),
      answers: z.array(z.string().min(1).max(300)).min(2).max(ANSWERS_MAX),
    }),
  ],
  'expected {"lesson", "step"} or {"text", "answers"}',
);
export type QuestionBody = z.infer<typeof questionBody>;

const questionPatch = z.strictObject({ status: questionStatus });

const answerBody = z.strictObject({
  /** The index of the answer, from 0. */
  answer: z.number().int().min(0),
  /** Keeps an answer that was delayed from counting in a later round. */
  round: z.number().int().min(1).optional(),
});
export type AnswerBody = z.infer<typeof answerBody>;

export const questionDetail = questionState.extend({
  /** For Present: who has answered in this round. */
  people: z.array(z.object({ id: z.string(), name: z.string() })).optional(),
});
export type QuestionDetail = z.infer<typeof questionDetail>;

export const openQuestionRoute = route('POST', '/questions', questionDetail, questionBody);
export const getQuestionRoute = route('GET', '/questions/{id}', questionDetail);
export const changeQuestionRoute = route('PATCH', '/questions/{id}', questionDetail, questionPatch);
export const answerQuestionRoute = route('PUT', '/questions/{id}/mine', questionDetail, answerBody);
