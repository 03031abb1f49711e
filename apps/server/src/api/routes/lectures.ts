/**
 * `/api/v1/lectures`: lecture files.
 */
import {
  addLectureRoute,
  deleteLectureRoute,
  getLectureRoute,
  listLecturesRoute,
  putLectureRoute,
} from '@stormglass/contract';
import { shown } from '@stormglass/control';
import { LESSON_LENGTH_MAX, missingIn, parseLecture } from '@stormglass/lessons/read';
import { summaryOfLecture } from '../../class/lessons/lecture-store.ts';
import {
  answerResult,
  type HttpAnswer,
  json,
  NO_CONTENT,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { wantsJsonOnly } from '../../http/header-list.ts';
import { problemFor } from '../../http/problem-document.ts';
import { refuseUntrue, textAnswer } from './lessons.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Lessons';

/** @param address the id in the path, which the head must have too */
async function upload(
  { lectures, lessons }: ServerContext,
  text: string,
  address?: string,
): Promise<HttpAnswer> {
  if (text.length > LESSON_LENGTH_MAX)
    return refuse(
      problemFor(
        'body-too-large',
        `A lecture has at most ${LESSON_LENGTH_MAX} characters. Split this one.`,
      ),
    );
  const parsed = parseLecture(text);
  if (!parsed.ok) return refuseUntrue(parsed.problems);
  const { lecture } = parsed;
  if (address !== undefined && address !== lecture.id) {
    const detail = `The head names the lecture ${shown(lecture.id)}, and the address ${shown(address)}. Make them the same.`;
    return refuse(problemFor('invalid-request', detail));
  }
  const missing = missingIn(lecture, (id) => lessons.get(id)?.lesson.steps.length);
  if (missing.length > 0) return refuseUntrue(missing);
  const status = lectures.find(lecture.id).ok ? 200 : 201;
  return answerResult(await lectures.put({ lecture, text }), (summary) => json(status, summary));
}

const uploading = {
  needs: 'present',
  action: 'Adding a lecture',
  tag,
  description: 'Every lesson and step that the file links to must be on this server.',
  takesMarkdown: true,
  answers: {
    200: { description: 'Replaced.' },
    201: { description: 'Added.' },
  },
  problems: ['lesson-untrue', 'invalid-request', 'body-too-large', 'space-full', 'storage-full'],
} as const;

export const lectureRoutes = (
  context: ServerContext,
  { lectures } = context,
): readonly Endpoint[] => [
  endpoint({
    ...listLecturesRoute,
    tokenNeeds: 'read',
    needs: 'follow',
    tag,
    summary: 'List the lectures',
    answers: {
      200: { description: 'The built-in one, then the uploaded ones.' },
    },
    problems: [],
    handle: () => json(200, lectures.list()),
  }),
  endpoint({
    ...getLectureRoute,
    tokenNeeds: 'read',
    needs: 'follow',
    tag,
    summary: 'Read a lecture',
    isCompressed: true,
    answers: {
      200: {
        description: 'Its file; with its summary and its parsed form if only JSON is accepted.',
      },
    },
    problems: ['lecture-not-found'],
    handle: ({ param, header }) =>
      answerResult(lectures.find(param('id')), (entry) =>
        wantsJsonOnly(header('accept'))
          ? json(200, { ...summaryOfLecture(entry), text: entry.text, parsed: entry.lecture })
          : textAnswer('text/markdown', entry.text),
      ),
  }),
  bodyEndpoint({
    ...uploading,
    ...putLectureRoute,
    summary: 'Check and store a lecture',
    handle: ({ param }, { text }) => upload(context, text, param('id')),
  }),
  bodyEndpoint({
    ...uploading,
    ...addLectureRoute,
    summary: 'Check and store a lecture under the id in its head',
    handle: (_input, { text }) => upload(context, text),
  }),
  endpoint({
    ...deleteLectureRoute,
    needs: 'present',
    action: 'Deleting a lecture',
    tag,
    summary: 'Delete an uploaded lecture',
    description: 'A built-in lecture that it replaced comes back.',
    answers: { 204: { description: 'Deleted.' } },
    problems: ['lecture-not-found', 'invalid-request'],
    handle: async ({ param }) => {
      const id = param('id');
      const found = lectures.find(id);
      if (!found.ok) return refuseFailure(found.failure);
      if (found.value.isBuiltIn)
        return refuse(
          problemFor(
            'invalid-request',
            `The lecture ${id} is built in. It can be replaced, not deleted.`,
          ),
        );
      await lectures.delete(id);
      return NO_CONTENT;
    },
  }),
];
