/**
 * Reads the lessons that ship in `lessons/`, for the command and the server.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { compareTexts } from '@stormglass/core';
import type { DeliveredLesson, Lesson } from '../format/lesson.ts';
import { digestOf } from '../format/text.ts';
import { parseLesson } from '../read/parse-lesson.ts';

export interface LessonFile {
  readonly lesson: Lesson;
  readonly text: string;
}

const folder = fileURLToPath(new URL('../../../../lessons/', import.meta.url));

/** In the order of their numbers. */
export const builtInPaths = (): readonly string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .toSorted((a, b) => compareTexts(a, b))
    .map((name) => folder + name);

/** Leaves out a draft that does not parse; `lesson check` reports it. */
export const builtInLessons = (): readonly LessonFile[] =>
  builtInPaths().flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    const parsed = parseLesson(text);
    return parsed.ok ? { lesson: parsed.lesson, text } : [];
  });

/**
 * For the studio's build, which puts them into the page.
 * @public
 */
export const deliveredLessons = (): readonly DeliveredLesson[] =>
  builtInLessons().map(({ lesson, text }) => ({ digest: digestOf(text), parsed: lesson }));
