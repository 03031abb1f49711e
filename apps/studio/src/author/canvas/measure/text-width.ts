/** How much room words take, estimated so that a card's size is known before it is drawn. Pure. */
import type { Part } from '../../../base/blocks/parts.ts';

/** The size of a sentence's type at 100 %, in canvas pixels. */
export const SENTENCE_SIZE = 15;
/** The least size of any type on the screen. */
export const PRINT_MIN = 12;

const MONO = 0.575;
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ijl.,:;'!| ]/u, 0.27],
  [/[tfr()[\]{}"/-]/u, 0.37],
  [/[mwMW…@]/u, 0.88],
  [/[A-Z]/u, 0.68],
  [/[\u2E80-\u{10FFFF}]/u, 1],
];

/** In em. */
export const emsOf = (text: string): number =>
  Array.from(text).reduce(
    (sum, letter) => sum + (WIDTHS.find(([kind]) => kind.test(letter))?.[1] ?? 0.58),
    0,
  );

/** The pieces between which a line may break, with their widths. */
function piecesOf({ kind, text }: Part, size: number, print: number): number[] {
  if (kind === 'words' || kind === 'verb')
    return text.split(/(?<= )/u).map((word) => emsOf(word) * size * (kind === 'verb' ? 1.06 : 1));
  if (kind === 'code')
    return text.split(/(?<= )/u).map(({ length }) => length * MONO * Math.max(print, 0.93 * size));
  return [(1.04 * emsOf(text) + 2.1) * Math.max(print, 0.87 * size)];
}

/** @param print the least size of type, in canvas pixels */
export function linesOf(
  parts: readonly Part[],
  width: number,
  size = SENTENCE_SIZE,
  print = PRINT_MIN,
) {
  let [lines, used] = [1, 0];
  const pieces = parts.flatMap((part) => [
    ...(part.text.startsWith('\n') ? [undefined] : []),
    ...piecesOf(part, size, print),
  ]);
  for (const piece of pieces) {
    if (piece === undefined) {
      [lines, used] = [lines + 1, 0];
      continue;
    }
    if (used > 0 && used + piece > width) [lines, used] = [lines + 1, 0];
    used += piece;
    for (; used > width; used -= width) lines += 1;
  }
  return lines;
}
