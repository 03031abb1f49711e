/** The shipped lessons, and copies with a mistake. */
import { builtInLessons } from '../commands/built-in.ts';

export const shipped = builtInLessons();
export const lessonNumbered = (number: number) =>
  shipped.find(({ lesson }) => lesson.number === number)!;

/** Replaces the first `from`, and returns the number of its line. */
export function edited(text: string, from: string, to: string) {
  const at = text.indexOf(from);
  if (at === -1) throw new Error(`The lesson has no "${from}"`);
  return { text: text.replace(from, to), line: text.slice(0, at).split('\n').length };
}
