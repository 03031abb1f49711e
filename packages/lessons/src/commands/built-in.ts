/**
 * Reads the lessons and lectures that ship in `lessons/`, for the command and the server.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { compareTexts } from '@stormglass/core';
import type { DeliveredLesson, Lesson } from '../format/lesson.ts';
import { digestOf } from '../format/text.ts';
import { parseLesson } from '../read/parse-lesson.ts';
import type { Lecture } from '../format/lecture.ts';
import { parseLecture } from '../read/parse-lecture.ts';

export interface LessonFile {
  readonly lesson: Lesson;
  readonly text: string;
}

const folder = fileURLToPath(new URL('../../../../lessons/', import.meta.url));

const pathsIn = (within: string): readonly string[] =>
  readdirSync(within)
    .filter((name) => name.endsWith('.md'))
    .toSorted((a, b) => compareTexts(a, b))
    .map((name) => within + name);

/** In the order of their numbers. */
export const builtInPaths = (): readonly string[] => pathsIn(folder);

export const builtInLecturePaths = (): readonly string[] => pathsIn(`${folder}lectures/`);

export interface LectureFile {
  readonly lecture: Lecture;
  readonly text: string;
}

export const builtInLectures = (): readonly LectureFile[] =>
  builtInLecturePaths().flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    const parsed = parseLecture(text);
    return parsed.ok ? { lecture: parsed.lecture, text } : [];
  });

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
