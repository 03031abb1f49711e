/**
 * `lesson check`: prints each try's result and each problem's line.
 */
import { relative } from 'node:path';
import { analyzeFunction } from '@stormglass/functions/source';
import { checkLesson } from '../check/check-lesson.ts';
import type { CheckedTry } from '../check/check-task.ts';
import type { SearchResult } from '../story/search-result.ts';
import { builtInPaths } from './built-in.ts';
import { filesAt, problemLines, readLessonText, userPath } from './files.ts';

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

/** Returns the exit code. Without names it checks the built-in lessons. */
export async function checkCommand(
  names: readonly string[],
  ordinaryRuns: number,
): Promise<number> {
  const paths =
    names.length === 0
      ? builtInPaths().map((path) => relative(userPath('.'), path))
      : names.flatMap((name) => filesAt(name, '.md'));
  // All files are read first, so that a wrong name is reported before the long part.
  const files = paths.map((path) => ({ path, text: readLessonText(path) }));
  let count = 0;
  for (const { path, text } of files) {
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
