/**
 * `lesson grade`: prints one line of JSON for each solution, and nothing else.
 */
import { basename } from 'node:path';
import { gradeSolution, UNATTENDED_INTERLEAVINGS_MAX } from '../check/grade-solution.ts';
import type { Task } from '../format/lesson.ts';
import { digestOf } from '../format/text.ts';
import { parseStoredLesson } from '../read/parse-lesson.ts';
import { canonicalSolution } from '../solution/apply-solution.ts';
import { type Grade, isSolved } from '../solution/grade.ts';
import { solutionLinesOf } from '../solution/read-solution.ts';
import { looksLikeList, parseSolutionList } from '../solution/solution-list.ts';
import { CommandError, filesAt, readLesson, readTextFile, type TextFile } from './files.ts';

/** For a solution that does not solve the task. One that holds then has a remark. */
const exitCodes: Readonly<Record<Grade['verdict'], number>> = {
  holds: 1,
  broken: 1,
  'never-happens': 1,
  'not-allowed': 2,
  unreadable: 2,
};

/** A file without a line to grade would be taken for the unchanged program. */
function refusalOf(text: string): string | undefined {
  if (looksLikeList(text)) {
    const remedy = 'Begin it with the line "# Stormglass solutions: LESSON".';
    return `has the solutions of several people. ${remedy}`;
  }
  if (solutionLinesOf(text).length > 0) return undefined;
  return text.trim() === '' ? 'is empty.' : 'has only comments.';
}

/** Names from an exported list begin with the file's, so that no file can speak for another. */
function solutionsIn(
  file: TextFile,
  name: string,
  lessonId: string,
): readonly (TextFile & { name: string })[] {
  const list = file.ok ? parseSolutionList(file.text) : undefined;
  if (list === undefined) {
    const reason = file.ok ? refusalOf(file.text) : undefined;
    return [reason === undefined ? { ...file, name } : { ...file, ok: false, reason, name }];
  }
  if (list.lessonId !== lessonId) {
    return [
      { ok: false, reason: `has the solutions to ${list.lessonId}. Name that lesson.`, name },
    ];
  }
  if (list.solutions.length === 0) return [{ ok: false, reason: 'has no solutions.', name }];
  return list.solutions.map((each) => ({
    ok: true,
    text: each.solution,
    bytes: Buffer.from(each.solution),
    name: `${name}#${each.name.trim()}`,
  }));
}

/** Searches equal solutions once. A solution that makes the engine fail does not stop the others. */
function graderOf(task: Task): (text: string) => Promise<Grade> {
  const grades = new Map<string, Promise<Grade>>();
  const options = { interleavingsMax: UNATTENDED_INTERLEAVINGS_MAX, played: new Map() };
  return (text) => {
    const form = canonicalSolution(task, text);
    const grade =
      grades.get(form) ??
      gradeSolution(task, text, options).catch((error: unknown): Grade => ({
        verdict: 'unreadable',
        reason: `The search failed: ${String(error)}`,
      }));
    grades.set(form, grade);
    return grade;
  };
}

/** Returns the exit code of the worst verdict. */
export async function gradeCommand(lessonName: string, names: readonly string[]): Promise<number> {
  const { id, task } = readLesson(lessonName, parseStoredLesson).lesson;
  if (task === undefined)
    throw new CommandError(`The lesson "${id}" has no task, so there is nothing to grade.`);
  const paths = names.flatMap((name) => filesAt(name));
  // Course platforms give each student a folder, with the same file name in each.
  const needsFolders = new Set(paths.map((path) => basename(path))).size < new Set(paths).size;
  const grade = graderOf(task);
  let worst = 0;
  for (const path of paths) {
    for (const each of solutionsIn(readTextFile(path), needsFolders ? path : basename(path), id)) {
      const result: Grade = each.ok
        ? await grade(each.text)
        : { verdict: 'unreadable', reason: `The file ${each.reason}` };
      const { verdict, ...fields } = result;
      const solved = isSolved(result);
      const digest = each.bytes && digestOf(each.bytes);
      console.log(
        JSON.stringify({ lesson: id, solution: each.name, digest, verdict, solved, ...fields }),
      );
      worst = Math.max(worst, solved ? 0 : exitCodes[verdict]);
    }
  }
  return worst;
}
