/** The parts of the manual that a command writes, each between two marks. */
import { ABSENT } from './wording.ts';

export const bullets = (items: readonly string[]): string =>
  items.map((item) => `- ${item}`).join('\n');

const isFigure = (cell = ''): boolean => cell === '' || cell === ABSENT || /^\d/u.test(cell);

/** A column of figures is set flush right. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const rule = head.map((_, at) => (rows.every((row) => isFigure(row[at])) ? '---:' : '---'));
  const lineOf = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [lineOf(head), `|${rule.join('|')}|`, ...rows.map(lineOf)].join('\n');
}

/** Replaces the text between `<!-- NAME -->` and `<!-- end of NAME -->`. Throws if a mark is missing. */
export function withBlock(page: string, name: string, paragraphs: readonly string[]): string {
  const block = new RegExp(`(?<=<!-- ${name} -->\\n).*(?=<!-- end of ${name} -->)`, 'su');
  if (!block.test(page))
    throw new Error(`The page lacks <!-- ${name} --> or <!-- end of ${name} -->.`);
  return page.replace(block, () => `\n${paragraphs.filter(Boolean).join('\n\n')}\n\n`);
}
