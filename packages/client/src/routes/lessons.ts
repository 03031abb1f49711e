/** `/api/v1/lessons`: lesson files, and the solutions that people submit. */
import {
  lessonBody,
  lessonDetail,
  lessonList,
  type LessonSummary,
  type SolutionBody,
  type SolutionDetail,
  solutionDetail,
  solutionList,
  type UploadedLesson,
  uploadedLesson,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';

const pathOf = (id: string): string => `/api/v1/lessons/${segmentOf(id)}`;

export const listLessons = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly LessonSummary[]>> =>
  client.request('GET', '/api/v1/lessons', { ...options, schema: lessonList });

/** Returns the lesson's Markdown. */
export const getLesson = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<string>> =>
  client.request('GET', pathOf(id), {
    ...options,
    schema: lessonDetail.transform(({ text }) => text),
  });

/** Fails with `lesson-untrue`, whose `problems` name the lines. */
export const putLesson = (
  client: Client,
  id: string,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<UploadedLesson>> =>
  client.request('PUT', pathOf(id), { ...options, schema: uploadedLesson, body: { text } });

/** {@link putLesson} under the id that the file's head names. */
export const addLesson = (
  client: Client,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<UploadedLesson>> =>
  client.request('POST', '/api/v1/lessons', { ...options, schema: uploadedLesson, body: { text } });

export const deleteLesson = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', pathOf(id), { ...options, schema: ignoredBody });

/** Replaces the caller's earlier solution. */
export const putSolution = (
  client: Client,
  lesson: string,
  body: SolutionBody,
  options?: RequestOptions,
): Promise<ApiResult<SolutionDetail>> =>
  client.request('PUT', `${pathOf(lesson)}/mine`, { ...options, schema: solutionDetail, body });

export const listSolutions = (
  client: Client,
  lesson: string,
  options?: RequestOptions,
): Promise<ApiResult<readonly SolutionDetail[]>> =>
  client.request('GET', `${pathOf(lesson)}/solutions`, { ...options, schema: solutionList });

/** Returns all solutions as one text for `lesson grade`. */
export const exportSolutions = (
  client: Client,
  lesson: string,
  options?: RequestOptions,
): Promise<ApiResult<string>> =>
  client.request('GET', `${pathOf(lesson)}/solutions?format=text`, {
    ...options,
    schema: lessonBody.shape.text,
  });
