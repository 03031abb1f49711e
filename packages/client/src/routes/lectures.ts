/** `/api/v1/lectures`: lecture files. */
import {
  lectureDetail,
  lectureList,
  type LectureSummary,
  lectureSummary,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';

const PATH = '/api/v1/lectures';
const pathOf = (id: string): string => `${PATH}/${segmentOf(id)}`;

export const listLectures = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly LectureSummary[]>> =>
  client.request('GET', PATH, { ...options, schema: lectureList });

/** Returns the lecture's Markdown. */
export const getLecture = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<string>> =>
  client.request('GET', pathOf(id), {
    ...options,
    schema: lectureDetail.transform(({ text }) => text),
  });

/** Fails with `lesson-untrue`, whose `problems` name the lines. */
export const putLecture = (
  client: Client,
  id: string,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<LectureSummary>> =>
  client.request('PUT', pathOf(id), { ...options, schema: lectureSummary, body: { text } });

/** {@link putLecture} under the id that the file's head names. */
export const addLecture = (
  client: Client,
  text: string,
  options?: RequestOptions,
): Promise<ApiResult<LectureSummary>> =>
  client.request('POST', PATH, { ...options, schema: lectureSummary, body: { text } });

export const deleteLecture = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', pathOf(id), { ...options, schema: ignoredBody });
