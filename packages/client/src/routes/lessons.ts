/** `/api/v1/lessons`: lesson files, and the solutions that people submit. */
import {
  addLessonRoute,
  deleteLessonRoute,
  getLessonRoute,
  lessonBody,
  lessonDetail,
  type LessonSummary,
  listLessonsRoute,
  listSolutionsRoute,
  putLessonRoute,
  putSolutionRoute,
  type SolutionBody,
  type SolutionDetail,
  type UploadedLesson,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const listLessons: Call<[], readonly LessonSummary[]> = call(listLessonsRoute);

/** Returns the lesson's Markdown. */
export const getLesson = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<string>> =>
  send(
    client,
    { ...getLessonRoute, answer: lessonDetail.transform(({ text }) => text) },
    [id],
    options,
  );

/** Fails with `lesson-untrue`, whose `problems` name the lines. */
export const putLesson = (
  client: Client,
  id: string,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<UploadedLesson>> =>
  send(client, putLessonRoute, [id], { ...options, body: { text } });

/** {@link putLesson} under the id that the file's head names. */
export const addLesson = (
  client: Client,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<UploadedLesson>> =>
  send(client, addLessonRoute, [], { ...options, body: { text } });

export const deleteLesson: Call<[id: string], undefined> = call(deleteLessonRoute);

/** Replaces the caller's earlier solution. */
export const putSolution: Call<[lesson: string, body: SolutionBody], SolutionDetail> =
  call(putSolutionRoute);

export const listSolutions: Call<[lesson: string], readonly SolutionDetail[]> =
  call(listSolutionsRoute);

/** Returns all solutions as one text for `lesson grade`. */
export const exportSolutions = (
  client: Client,
  lesson: string,
  options?: RequestOptions,
): Promise<ApiResult<string>> =>
  send(client, { ...listSolutionsRoute, answer: lessonBody.shape.text }, [lesson], options, {
    format: 'text',
  });
