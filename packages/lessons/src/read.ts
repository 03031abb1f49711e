/**
 * Reading lesson files. Pages must not import this entry: they get their lessons parsed.
 */
export { LESSON_LENGTH_MAX, parseLesson, parseStoredLesson } from './read/parse-lesson.ts';
export { isLessonId } from './read/read-head.ts';
export { missingIn, parseLecture } from './read/parse-lecture.ts';
export { labExampleIds } from './read/read-lecture-link.ts';
