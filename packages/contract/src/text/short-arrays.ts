/** Names Python's arrays, tables and pickles in a JSON text in a few characters. Pure. */
import { type Marked, replaceMarked } from './marked-values.ts';
import { columnsText } from './table-text.ts';

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** `undefined` for an object that only has the mark. */
export function shortTextOf({ $table, $pickle, $ndarray, columns, shape }: Marked['fields']) {
  if (typeof $pickle === 'string') return $pickle.replaceAll(/\s+/gu, ' ');
  if (typeof $table === 'string') return `${$table}[${columnsText(listOf(columns))}]`;
  return typeof $ndarray === 'string' && Array.isArray(shape)
    ? `${$ndarray}[${shape.join(',')}]`
    : undefined;
}

/** Each array as its type and shape, `float32[2,3]`, and each table with its columns. */
export const withShortArrays = (json: string, quote = ''): string =>
  replaceMarked(json, ({ fields }) => {
    const text = shortTextOf(fields);
    return text === undefined || quote === '' ? text : JSON.stringify(text);
  });
