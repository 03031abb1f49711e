/**
 * `lesson check`: prints each try's result and each problem's line.
 */
import { relative } from 'node:path';
import { analyzeFunction } from '@stormglass/functions/source';
import { checkLesson } from '../check/check-lesson.ts';
import type { CheckedTry } from '../check/check-task.ts';
import type { SearchResult } from '../story/search-result.ts';
import { builtInLecturePaths, builtInPaths } from './built-in.ts';
import {
  checkedLecture,
  filesAt,
  lessonsBeside,
  problemLines,
  readLessonText,
  userPath,
} from './files.ts';
import { isLectureText, minutesOf } from '../format/lecture.ts';

function resultWords(result: SearchResult): string {
  const place = 'variant' in result ? ` in the variant "${result.variant}"` : '';
  switch (result.verdict) {
    case 'holds':
      return result.ways === 1
        ? 'holds in its one order of events'
        : `holds in all ${result.ways} orders of events`;
    case 'broken':
      return `breaks "${result.rule}"${place}`;
    case 'never-happens':
      return `meets "${result.rule}" in no order of events${place}`;
    case 'over-budget':
      return 'has too many orders of events to search';
  }
}

function tryLine({ title, isRight, result, brokenRuns }: CheckedTry, ordinaryRuns: number): string {
  const runs =
    brokenRuns === undefined
      ? ''
      : ` and ${ordinaryRuns - brokenRuns} of ${ordinaryRuns} ordinary runs`;
  return `  ${isRight ? 'right' : 'wrong'}  ${title}: ${resultWords(result)}${runs}`;
}

/** Returns the number of problems. */
function checkLectureFile(path: string, text: string, beside: readonly string[]): number {
  const checked = checkedLecture(text, lessonsBeside(beside));
  if (!checked.ok) {
    console.log(problemLines(path, checked.problems));
    return checked.problems.length;
  }
  const { title, items } = checked.lecture;
  console.log(
    `${path}: ${title}, a lecture of ${items.length} item${items.length === 1 ? '' : 's'} and ${minutesOf(items)} minutes`,
  );
  return 0;
}

/** Returns the exit code. Without names it checks the built-in lessons and lectures. */
export async function checkCommand(
  names: readonly string[],
  ordinaryRuns: number,
): Promise<number> {
  const paths =
    names.length === 0
      ? [...builtInPaths(), ...builtInLecturePaths()].map((path) => relative(userPath('.'), path))
      : names.flatMap((name) => filesAt(name, '.md'));
  // All files are read first, so that a wrong name is reported before the long part.
  const files = paths.map((path) => ({ path, text: readLessonText(path) }));
  let count = 0;
  for (const { path, text } of files) {
    if (isLectureText(text)) {
      count += checkLectureFile(
        path,
        text,
        files.map((file) => file.text),
      );
      continue;
    }
    const { lesson, problems, warnings, tries, assumptions } = await checkLesson(text, {
      analyzeFunction,
      ordinaryRuns,
    });
    if (lesson !== undefined) console.log(`${path}: ${lesson.title}, ${lesson.steps.length} steps`);
    for (const each of tries) console.log(tryLine(each, ordinaryRuns));
    for (const each of assumptions) console.log(`  The right tries assume that ${each}.`);
    for (const { line, detail } of warnings) console.log(`  Warning, line ${line}: ${detail}`);
    if (problems.length > 0) console.log(problemLines(path, problems));
    count += problems.length;
  }
  console.log(
    count === 0 ? 'All lessons tell the truth.' : `${count} problem${count === 1 ? '' : 's'}.`,
  );
  return count === 0 ? 0 : 1;
}
