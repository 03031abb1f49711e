/**
 * Says that a syntax error is one about JSX, which the parsers here take for a stray `<`.
 */
import type { Failure } from '@stormglass/core';
import { parse } from 'sucrase/dist/parser/index.js';
import { TokenType } from 'sucrase/dist/parser/tokenizer/types.js';

export const JSX_NEEDS =
  'JSX is compiled only in a .jsx or .tsx file of a deployed folder whose tsconfig.json has "jsx", such as ' +
  '"jsx": "react-jsx" with "jsxImportSource": "hono/jsx".';

function placeAt(source: string, offset: number): Pick<Failure, 'line' | 'column'> {
  const lines = source.slice(0, offset).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/** `undefined` unless the text is valid with JSX, and has some. */
export function jsxFailureOf(source: string): Failure | undefined {
  if (!/<\/|\/>/u.test(source)) return undefined;
  try {
    const { tokens } = parse(source, true, true, false);
    const first = tokens.find(({ type }) => type === TokenType['jsxTagStart']);
    const detail = `This is JSX. ${JSX_NEEDS}`;
    return first && { type: 'syntax-error', detail, ...placeAt(source, first.start) };
  } catch {
    return undefined;
  }
}
