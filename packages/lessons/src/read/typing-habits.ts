/**
 * Rewrites lines that lessons have always allowed, but CommonMark does not, such as `##Hints` and `-[x] 10`.
 */
import type { Line } from '../format/text.ts';

const FENCE = /^\s*(`{3,}|~{3,})(.*)$/u;
const SECTION = /^\s*##(?!#)\s*(?=\S)/u;
/** Tools that know no task lists put a backslash before the bracket. */
const CHECKBOX = /^\s*[-*+]\s*\\?\[\s*(?:(x)\s*)?\\?\]\s*(?=\S)/iu;

/** The start of an answer after {@link asCommonMark}. */
export const ANSWER = /^- \[[x ]\] /u;

function respelled(typed: string): string {
  const text = typed.replaceAll(/[^\S\t ]/gu, ' ');
  const [, fence, info = ''] = FENCE.exec(text) ?? [];
  if (fence !== undefined) return fence + info.replaceAll('`', "'");
  return text
    .replace(SECTION, '## ')
    .replace(CHECKBOX, (_all, mark) => (mark === undefined ? '- [ ] ' : '- [x] '))
    .replace(/^ (?=[^\s\d*+-])/u, '  ');
}

const startsRow = (text: string): boolean => /^\s*\|/u.test(text);
const isBesideTable = (row: string, other: string): boolean =>
  startsRow(row) && !other.includes('|');

/** Adds an empty line where CommonMark would take the next line for a part of a reason or a table. */
export function asCommonMark(lines: readonly Line[]): readonly Line[] {
  let isInAnswer = false;
  let previous = '';
  return lines.flatMap(({ text: typed, lineNumber }) => {
    const text = respelled(typed);
    const isApart =
      (isInAnswer && /^\S/u.test(text) && !ANSWER.test(text)) ||
      isBesideTable(previous, text) ||
      isBesideTable(text, previous);
    if (/^\S/u.test(text)) isInAnswer = ANSWER.test(text);
    previous = text;
    return (isApart ? ['', text] : [text]).map((each) => ({ text: each, lineNumber }));
  });
}
