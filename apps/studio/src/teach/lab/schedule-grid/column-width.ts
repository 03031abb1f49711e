/** The width of a schedule's columns. Pure. */
import type { Cell } from './cells.ts';

/** Names and values widen a column up to the first width, and keys up to the second. */
const WIDTH_MAX = { text: 170, key: 300 };
const [PADDING, CHARACTER] = [22, 7.3];
/** The characters of a value that stay in view beside its key. */
const VALUE_LENGTH_MIN = 6;

/** An estimate of the pixels that the longest name, or key with its value, needs. */
export function columnWidthOf(cells: readonly Pick<Cell, 'name' | 'detail' | 'values'>[]): number {
  const widths = cells.flatMap(({ name, detail, values = [{ key: detail, text: '' }] }) => [
    Math.min(WIDTH_MAX.text, 40 + 8 * name.length),
    ...values.flatMap(({ key, text }) => {
      // A single value wraps below its key.
      const beside = values.length > 1 ? text.length : 0;
      const whole = PADDING + CHARACTER * Math.max(key.length + beside, text.length);
      const least = PADDING + CHARACTER * (key.length + Math.min(beside, VALUE_LENGTH_MIN));
      return [Math.min(WIDTH_MAX.text, whole), Math.min(WIDTH_MAX.key, least)];
    }),
  ]);
  return Math.ceil(Math.max(0, ...widths));
}
