/**
 * Reads a solution as students type it: in any case and spacing, with comments, or pasted with a fence.
 */
import type { Task } from '../format/lesson.ts';
import { levelNameIn } from '../format/program-parts.ts';
import { levelNamed, type Line, linesOf, tidyNotation } from '../format/text.ts';

const keywords =
  'level after continues shape get all argument put if nothing count delete flush fail';
/** A machine keeps its `@`, so that machine A and a key `a` are different words. */
const word = /@?[\p{L}\p{N}_-]+/gu;

/** Without this, `@b` would be a new machine with an empty cache, and `Price` a key that no rule watches. */
function spellerFor({ program, rules }: Task): (typed: string) => string {
  const known = new Set(
    [...program, ...rules.map(({ text }) => text), keywords].join(' ').match(word),
  );
  const byLowerCase = new Map([...known].map((each) => [each.toLowerCase(), each]));
  return (typed) => {
    if (known.has(typed)) return typed;
    return (
      byLowerCase.get(typed.toLowerCase()) ?? (/^@.$/u.test(typed) ? typed.toUpperCase() : typed)
    );
  };
}

/** The lines that are neither empty, nor comments, nor fences. */
export const solutionLinesOf = (solution: string): readonly Line[] =>
  linesOf(solution).filter(({ text }) => !/^\s*(?:$|#|\/\/|```|~~~)/u.test(text));

export function readSolution(task: Task, solution: string): readonly Line[] {
  const spell = spellerFor(task);
  return solutionLinesOf(solution).map(({ text, lineNumber }) => {
    const line = tidyNotation(text)
      .replace(/^[-*•] /u, '')
      .replace(/^`(.+)`$/u, '$1')
      .replace(/ →.*$| ?;$/u, '')
      .replace(/^([^\s.@]+)\. (?=\S+@)/u, '$1.')
      .replaceAll(word, spell)
      .replace(/^level ?[:=] ?/u, 'level ')
      .replace(/( count \S+) \+ ?(?=\d)/u, '$1 ');
    const level = levelNamed(levelNameIn(line)?.replace(/\.$/u, '') ?? '');
    return { text: level === undefined ? line : `level ${level}`, lineNumber };
  });
}
