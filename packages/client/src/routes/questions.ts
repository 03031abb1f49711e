/** `/api/v1/questions`. */
import {
  type AnswerBody,
  type QuestionBody,
  type QuestionDetail,
  questionDetail,
  type QuestionStatus,
} from '@stormglass/contract';
import { type ApiResult, type Client, type RequestOptions, segmentOf } from '../http/client.ts';

const path = (id: string) => `/api/v1/questions/${segmentOf(id)}`;

export const openQuestion = (
  client: Client,
  body: QuestionBody,
  options?: RequestOptions,
): Promise<ApiResult<QuestionDetail>> =>
  client.request('POST', '/api/v1/questions', { ...options, schema: questionDetail, body });

export const getQuestion = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<QuestionDetail>> =>
  client.request('GET', path(id), { ...options, schema: questionDetail });

/** Opening a closed or shown question starts a second vote. */
export const setQuestionStatus = (
  client: Client,
  id: string,
  status: QuestionStatus,
  options?: RequestOptions,
): Promise<ApiResult<QuestionDetail>> =>
  client.request('PATCH', path(id), { ...options, schema: questionDetail, body: { status } });

/** Fails with `question-closed`. */
export const answerQuestion = (
  client: Client,
  id: string,
  body: AnswerBody,
  options?: RequestOptions,
): Promise<ApiResult<QuestionDetail>> =>
  client.request('PUT', `${path(id)}/mine`, { ...options, schema: questionDetail, body });
