/** The widths of a schedule's columns. Pure. */
import type { Cell } from './cells.ts';

/** Names and values widen a column up to the first width, and keys up to the second. */
const WIDTH_MAX = { text: 170, key: 340 };
const [PADDING, CHARACTER] = [22, 7.3];
/** The characters of a value that stay in view beside its key. */
const VALUE_LENGTH_MIN = 6;

type Shown = Pick<Cell, 'name' | 'detail' | 'values'>;

/** An estimate of the pixels that the name, and each key with its value, need. */
function widthOf({ name, detail, values = [{ key: detail, text: '' }] }: Shown): number {
  const widths = values.flatMap(({ key, text }) => {
    // A single value wraps below its key.
    const beside = values.length > 1 ? text.length : 0;
    const whole = PADDING + CHARACTER * Math.max(key.length + beside, text.length);
    const least = PADDING + CHARACTER * (key.length + Math.min(beside, VALUE_LENGTH_MIN));
    return [Math.min(WIDTH_MAX.text, whole), Math.min(WIDTH_MAX.key, least)];
  });
  return Math.ceil(Math.max(Math.min(WIDTH_MAX.text, 40 + 8 * name.length), ...widths));
}

export const columnWidthsOf = (cells: readonly Shown[]): readonly number[] => cells.map(widthOf);
