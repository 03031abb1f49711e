/**
 * Lessons on a server, and the solutions that people submit.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';

/** A lesson file. Sending it as `text/markdown` means the same. */
export const lessonBody = z.strictObject({ text: z.string() });

export const lessonSummary = z.object({
  id: z.string(),
  title: z.string(),
  digest: z.string(),
  /** The number of ways of the task's program as given, or 0 without a task. */
  ways: z.number(),
  minutes: z.number(),
  number: z.number().optional(),
  /** False for an uploaded lesson, also where it replaces a built-in one. */
  isBuiltIn: z.boolean(),
});
export type LessonSummary = z.infer<typeof lessonSummary>;
const uploadedLesson = lessonSummary.extend({
  /** Weaknesses that did not refuse the file. */
  warnings: z.array(z.object({ line: z.number(), detail: z.string() })).optional(),
});
export type UploadedLesson = z.infer<typeof uploadedLesson>;
export const lessonDetail = lessonSummary.extend({
  ...lessonBody.shape,
  /** The lesson as this server's player takes it. Its shape may change with any release. */
  parsed: z.unknown().optional(),
});
const lessonList = z.array(
  lessonSummary.extend({
    /** True if the caller has submitted a solution with `isDone`. */
    isDone: z.boolean().optional(),
  }),
);

const lectureSummary = z.object({
  id: z.string(),
  title: z.string(),
  goal: z.string().optional(),
  minutes: z.number(),
  parts: z.array(z.object({ title: z.string(), minutes: z.number() })),
  /** False for an uploaded lecture, also where it replaces a built-in one. */
  isBuiltIn: z.boolean(),
});
export type LectureSummary = z.infer<typeof lectureSummary>;
const lectureList = z.array(lectureSummary);
export const lectureDetail = lectureSummary.extend({
  ...lessonBody.shape,
  /** The lecture as this server's player takes it. Its shape may change with any release. */
  parsed: z.unknown().optional(),
});

/** `verdict` and `ways` are what the person's browser reports. The server does not check them. */
const solutionBody = z.strictObject({
  solution: z.string(),
  verdict: z.enum(['holds', 'broken', 'never-happens', 'not-allowed', 'unreadable']),
  ways: z.number().int().min(0).default(0),
  /** How many hints the person has opened. */
  hints: z.number().int().min(0).optional(),
  /** The person's first try. It is fixed by the first submission, and absent while it equals `solution`. */
  firstSolution: z.string().optional(),
  /** The lesson has its tick, which the person then sees on every device. It stays for later hand-ins. */
  isDone: z.boolean().optional(),
});
export type SolutionBody = z.input<typeof solutionBody>;

export const solutionDetail = z.object({
  person: z.string(),
  name: z.string(),
  ...solutionBody.shape,
  /** True if the author has signed out for good, and may be back as another person. */
  hasLeft: z.boolean().optional(),
});
export type SolutionDetail = z.infer<typeof solutionDetail>;
const solutionList = z.array(solutionDetail);

export const solutionsQuery = z.object({ format: z.enum(['json', 'text']).default('json') });

export const listLecturesRoute = route('GET', '/lectures', lectureList);
export const addLectureRoute = route('POST', '/lectures', lectureSummary, lessonBody);
export const getLectureRoute = route('GET', '/lectures/{id}', lectureDetail);
export const putLectureRoute = route('PUT', '/lectures/{id}', lectureSummary, lessonBody);
export const deleteLectureRoute = route('DELETE', '/lectures/{id}');
export const listLessonsRoute = route('GET', '/lessons', lessonList);
export const addLessonRoute = route('POST', '/lessons', uploadedLesson, lessonBody);
export const getLessonRoute = route('GET', '/lessons/{id}', lessonDetail);
export const putLessonRoute = route('PUT', '/lessons/{id}', uploadedLesson, lessonBody);
export const deleteLessonRoute = route('DELETE', '/lessons/{id}');
export const putSolutionRoute = route('PUT', '/lessons/{id}/mine', solutionDetail, solutionBody);
export const listSolutionsRoute = route('GET', '/lessons/{id}/solutions', solutionList);
