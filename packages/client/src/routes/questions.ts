/** `/api/v1/questions`. */
import {
  type AnswerBody,
  answerQuestionRoute,
  changeQuestionRoute,
  getQuestionRoute,
  openQuestionRoute,
  type QuestionBody,
  type QuestionDetail,
  type QuestionStatus,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const openQuestion: Call<[body: QuestionBody], QuestionDetail> = call(openQuestionRoute);

export const getQuestion: Call<[id: string], QuestionDetail> = call(getQuestionRoute);

/** Opening a closed or shown question starts a second vote. */
export const setQuestionStatus = (
  client: Client,
  id: string,
  status: QuestionStatus,
  options?: RequestOptions,
): Promise<ApiResult<QuestionDetail>> =>
  send(client, changeQuestionRoute, [id], { ...options, body: { status } });

/** Fails with `question-closed`. */
export const answerQuestion: Call<[id: string, body: AnswerBody], QuestionDetail> =
  call(answerQuestionRoute);
