/**
 * Finds and reads the files that the command line names.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decodeText } from '@stormglass/core';
import type { LessonProblem } from '../format/lesson.ts';
import { parseLesson } from '../read/parse-lesson.ts';
import { builtInLectures, builtInLessons, type LessonFile } from './built-in.ts';
import { isLectureText } from '../format/lecture.ts';
import { missingIn, type ParsedLecture, parseLecture } from '../read/parse-lecture.ts';

/** A mistake of the user, which is printed without a stack and ends the command with code 2. */
export class CommandError extends Error {}

export type TextFile = { readonly bytes?: Uint8Array } & ReturnType<typeof decodeText>;

const FILE_BYTES_MAX = 64 * 1024 * 1024;

/** npm runs scripts in the root of the repository, wherever they were called. */
export const userPath = (path: string): string => resolve(process.env['INIT_CWD'] ?? '', path);

function kindOf(path: string): 'folder' | 'file' | 'none' {
  try {
    return statSync(userPath(path)).isDirectory() ? 'folder' : 'file';
  } catch {
    return 'none';
  }
}

/** The path itself, or for a folder the visible files below it whose names end as given. */
export function filesAt(path: string, ending = ''): readonly string[] {
  if (kindOf(path) !== 'folder') return [path];
  const files = readdirSync(userPath(path), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending) && !/(?:^|\/)\./u.test(name))
    .map((name) => join(path, name))
    .filter((file) => kindOf(file) !== 'folder');
  if (files.length === 0)
    throw new CommandError(`The folder ${path} has no files${ending && ` *${ending}`}.`);
  return files.toSorted();
}

/** A `reason` continues a sentence that begins with the file. */
export function readTextFile(path: string): TextFile {
  try {
    if (statSync(userPath(path)).size > FILE_BYTES_MAX)
      return { ok: false, reason: 'has more than 64 MB.' };
    const bytes = readFileSync(userPath(path));
    if (['PK\u0003\u0004', '%PDF', '{\\rt'].includes(bytes.toString('latin1', 0, 4))) {
      return {
        ok: false,
        reason: 'is a Word, RTF, PDF or ZIP file. Save it as plain text.',
        bytes,
      };
    }
    return { ...decodeText(bytes), bytes };
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    return {
      ok: false,
      reason: error.code === 'ENOENT' ? 'does not exist.' : `cannot be read: ${error.message}`,
    };
  }
}

/** Reads the lesson file of that path, or else the built-in lesson or lecture of that id or number. */
export function readLessonText(name: string): string {
  if (kindOf(name) === 'file' || /[./]/u.test(name)) {
    const file = readTextFile(name);
    if (file.ok) return file.text;
    throw new CommandError(`${name} ${file.reason}`);
  }
  const all = builtInLessons();
  const found = all.find(({ lesson }) => lesson.id === name || lesson.number === Number(name));
  const { text } = found ?? builtInLectures().find(({ lecture }) => lecture.id === name) ?? {};
  if (text !== undefined) return text;
  const ids = all.map(({ lesson }) => lesson.id).join(', ');
  throw new CommandError(`There is no lesson "${name}". Name a file, or one of: ${ids}.`);
}

export const problemLines = (path: string, problems: readonly LessonProblem[]): string =>
  problems.map(({ line, detail }) => `${path}, line ${line}: ${detail}`).join('\n');

export function readLesson(name: string, parse = parseLesson): LessonFile {
  const text = readLessonText(name);
  const parsed = parse(text);
  if (parsed.ok) return { lesson: parsed.lesson, text };
  throw new CommandError(problemLines(name, parsed.problems));
}

/** The lessons that a lecture can link to: the built-in ones, and in their place those among these files. */
export function lessonsBeside(texts: readonly string[]): ReadonlyMap<string, LessonFile> {
  const own = texts
    .filter((text) => !isLectureText(text))
    .flatMap((text) => {
      const parsed = parseLesson(text);
      return parsed.ok ? { lesson: parsed.lesson, text } : [];
    });
  return new Map([...builtInLessons(), ...own].map((file) => [file.lesson.id, file]));
}

/** The lecture, or the problems of its file and of its links to lessons. */
export function checkedLecture(
  text: string,
  lessons: ReadonlyMap<string, LessonFile>,
): ParsedLecture {
  const parsed = parseLecture(text);
  const problems = parsed.ok
    ? missingIn(parsed.lecture, (id) => lessons.get(id)?.lesson.steps.length)
    : [];
  return problems.length > 0 ? { ok: false, problems } : parsed;
}
