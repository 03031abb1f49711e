/** `/api/v1/lectures`: lecture files. */
import {
  addLectureRoute,
  deleteLectureRoute,
  getLectureRoute,
  lectureDetail,
  type LectureSummary,
  listLecturesRoute,
  putLectureRoute,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const listLectures: Call<[], readonly LectureSummary[]> = call(listLecturesRoute);

/** Returns the lecture's Markdown. */
export const getLecture = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<string>> =>
  send(
    client,
    { ...getLectureRoute, answer: lectureDetail.transform(({ text }) => text) },
    [id],
    options,
  );

/** Fails with `lesson-untrue`, whose `problems` name the lines. */
export const putLecture = (
  client: Client,
  id: string,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<LectureSummary>> =>
  send(client, putLectureRoute, [id], { ...options, body: { text } });

/** {@link putLecture} under the id that the file's head names. */
export const addLecture = (
  client: Client,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<LectureSummary>> =>
  send(client, addLectureRoute, [], { ...options, body: { text } });

export const deleteLecture: Call<[id: string], undefined> = call(deleteLectureRoute);
