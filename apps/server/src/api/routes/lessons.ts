/**
 * `/api/v1/lessons`: lesson files, and the solutions that people submit.
 */
import {
  addLessonRoute,
  deleteLessonRoute,
  getLessonRoute,
  listLessonsRoute,
  listSolutionsRoute,
  putLessonRoute,
  putSolutionRoute,
  solutionsQuery,
} from '@stormglass/contract';
import { shown } from '@stormglass/control';
import { formatSolutionList, isLectureText, type LessonProblem } from '@stormglass/lessons';
import { isLessonId, LESSON_LENGTH_MAX, parseLesson } from '@stormglass/lessons/read';
import {
  answerResult,
  type HttpAnswer,
  json,
  NO_CONTENT,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import {
  bodyEndpoint,
  endpoint,
  type Endpoint,
  type EndpointInput,
  queryEndpoint,
} from '../../http/endpoint.ts';
import { wantsJsonOnly } from '../../http/header-list.ts';
import { conflictAnswer, existenceConflict, existenceHeaders } from '../../http/preconditions.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { LessonStore } from '../../class/lessons/lesson-store.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Lessons';
/** The indent excludes every line end at which `^` matches, or a run of them would take quadratic time. */
const ID_LINE = /^[^\S\r\n\u2028\u2029]*id\s*:.*/imu;

export const textAnswer = (type: string, text: string): HttpAnswer => ({
  kind: 'text',
  status: 200,
  type: `${type}; charset=utf-8`,
  text,
});

export function refuseUntrue(problems: readonly LessonProblem[]): HttpAnswer {
  const [first, ...others] = problems;
  const more = others.length === 0 ? '' : ` (And ${others.length} more, see problems.)`;
  return refuse(
    problemFor('lesson-untrue', `Line ${first?.line}: ${first?.detail}${more}`, { problems }),
  );
}

/** `undefined` immediately if the precondition holds, so that no other write can come before the caller's. */
function refuseUnmet(
  lessons: LessonStore,
  input: EndpointInput,
  id: string,
): Promise<HttpAnswer> | undefined {
  const entry = lessons.get(id);
  const conflict = existenceConflict(input, entry !== undefined, `The lesson ${id}`);
  if (conflict === undefined) return undefined;
  if (entry === undefined) return Promise.resolve(conflictAnswer(input, conflict, undefined));
  return lessons
    .summaryOf(entry)
    .then((summary) =>
      conflictAnswer(input, conflict, json(200, { ...summary, text: entry.text })),
    );
}

/** Without an `address`, the lesson keeps the id of its head. */
async function upload(
  lessons: LessonStore,
  input: EndpointInput,
  text: string,
  address?: string,
): Promise<HttpAnswer> {
  if (address !== undefined && !isLessonId(address)) {
    const detail = `A lesson cannot be called ${shown(address)}. Use up to 64 small letters, digits and hyphens.`;
    return refuse(problemFor('invalid-request', detail));
  }
  if (text.length > LESSON_LENGTH_MAX) {
    const detail = `A lesson has at most ${LESSON_LENGTH_MAX} characters. Split this one.`;
    return refuse(problemFor('body-too-large', detail));
  }
  if (isLectureText(text))
    return refuseUntrue([
      { line: 1, detail: 'The head has no id, and names a lecture. Send it to /api/v1/lectures.' },
    ]);
  const result = await lessons.checker.check(text);
  if (!result.ok) return refuseFailure(result.failure);
  const checked = result.value;
  if (!checked.ok) return refuseUntrue(checked.problems);
  const id = address ?? checked.id;
  // The player and `lesson grade` take the id from the file, so the address is written into it.
  const stored = checked.id === id ? text : text.replace(ID_LINE, () => `id: ${id}`);
  const parsed = parseLesson(stored);
  if (!parsed.ok) return refuseUntrue(parsed.problems);
  if (parsed.lesson.id !== id) {
    const detail = `The head names the lesson ${shown(parsed.lesson.id)}. Write "id: ${id}".`;
    return refuse(problemFor('invalid-request', detail));
  }
  const unmet = refuseUnmet(lessons, input, id);
  if (unmet !== undefined) return unmet;
  const { warnings } = checked;
  const status = lessons.get(id) === undefined ? 201 : 200;
  return answerResult(await lessons.put(id, { text: stored, ways: checked.ways }), (summary) =>
    json(status, { ...summary, ...(warnings.length > 0 && { warnings }) }),
  );
}

const uploading = {
  needs: 'present',
  action: 'Adding a lesson',
  tag,
  description: 'Plays every story, table and try of the file, for at most 20 s.',
  takesMarkdown: true,
  answers: {
    200: { description: 'Replaced.' },
    201: { description: 'Added.' },
  },
  problems: [
    'lesson-untrue',
    'body-too-large',
    'space-full',
    'overloaded',
    'storage-full',
    'version-conflict',
  ],
  headers: existenceHeaders,
} as const;

export const lessonRoutes = ({ lessons, solutions }: ServerContext): readonly Endpoint[] => [
  endpoint({
    ...listLessonsRoute,
    tokenNeeds: 'read',
    needs: 'follow',
    tag,
    summary: 'List the lessons',
    answers: {
      200: { description: 'The built-in ones, then the uploaded ones.' },
    },
    problems: [],
    handle: async ({ caller }) =>
      json(
        200,
        (await lessons.list()).map((lesson) =>
          solutions.isDoneBy(caller.person, lesson.id) ? { ...lesson, isDone: true } : lesson,
        ),
      ),
  }),
  endpoint({
    ...getLessonRoute,
    tokenNeeds: 'read',
    needs: 'follow',
    tag,
    summary: 'Read a lesson',
    isCompressed: true,
    answers: {
      200: {
        description: 'Its file; with its summary and its parsed form if only JSON is accepted.',
      },
    },
    problems: ['lesson-not-found'],
    handle: async ({ param, header }) => {
      const found = lessons.find(param('id'));
      if (!found.ok) return refuseFailure(found.failure);
      const { text, lesson: parsed } = found.value;
      if (!wantsJsonOnly(header('accept'))) return textAnswer('text/markdown', text);
      return json(200, { ...(await lessons.summaryOf(found.value)), text, parsed });
    },
  }),
  bodyEndpoint({
    ...uploading,
    ...putLessonRoute,
    summary: 'Check and store a lesson',
    handle: (input, { text }) => upload(lessons, input, text, input.param('id')),
  }),
  bodyEndpoint({
    ...uploading,
    ...addLessonRoute,
    summary: 'Check and store a lesson under the id in its head',
    handle: (input, { text }) => upload(lessons, input, text),
  }),
  endpoint({
    ...deleteLessonRoute,
    needs: 'present',
    action: 'Deleting a lesson',
    tag,
    summary: 'Delete an uploaded lesson',
    description:
      'A built-in lesson that it replaced comes back. Otherwise its solutions are deleted too.',
    headers: existenceHeaders,
    answers: { 204: { description: 'Deleted.' } },
    problems: ['lesson-not-found', 'invalid-request', 'version-conflict'],
    handle: async (input) => {
      const id = input.param('id');
      const found = lessons.find(id);
      if (!found.ok) return refuseFailure(found.failure);
      if (found.value.isBuiltIn) {
        return refuse(
          problemFor(
            'invalid-request',
            `The lesson ${id} is built in. It can be replaced, not deleted.`,
          ),
        );
      }
      const unmet = refuseUnmet(lessons, input, id);
      if (unmet !== undefined) return unmet;
      await lessons.delete(id);
      if (lessons.get(id) === undefined) await solutions.clear(id);
      return NO_CONTENT;
    },
  }),
  bodyEndpoint({
    ...putSolutionRoute,
    needs: 'follow',
    tag,
    summary: 'Submit your solution',
    answers: { 200: { description: 'It replaces your earlier one.' } },
    problems: ['lesson-not-found', 'body-too-large', 'class-full', 'storage-full'],
    handle: async ({ param, caller: { person, name } }, body) => {
      const found = lessons.find(param('id'));
      if (!found.ok) return refuseFailure(found.failure);
      return answerResult(await solutions.put(param('id'), { person, name, ...body }), (detail) =>
        json(200, detail),
      );
    },
  }),
  queryEndpoint({
    ...listSolutionsRoute,
    needs: 'present',
    action: 'Reading solutions',
    tag,
    summary: "List everybody's solutions",
    description:
      'Verdicts are as browsers reported them. `format=text` gives a file for `lesson grade`.',
    query: solutionsQuery,
    answers: { 200: { description: 'The newest of each person.' } },
    problems: ['lesson-not-found'],
    handle: ({ param }, { format }) =>
      answerResult(lessons.find(param('id')), ({ lesson: { id } }) => {
        const all = solutions.list(id);
        if (format === 'json') return json(200, all);
        const named = all.map(({ name, person, solution }) => ({
          name: `${name} (${person})`,
          solution,
        }));
        return textAnswer('text/plain', formatSolutionList(id, named));
      }),
  }),
];
