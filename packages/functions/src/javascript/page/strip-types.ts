/**
 * Replaces TypeScript types with spaces, as Node does. Uses only Sucrase's parser, because its
 * transformer moves columns.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import { getLineInfo } from 'acorn';
import { parse } from 'sucrase/dist/parser/index.js';
import { TokenType } from 'sucrase/dist/parser/tokenizer/types.js';

/** TypeScript's tokens that the parser does not mark as part of a type. */
const MODIFIERS = new Set<number | undefined>(
  [
    '_public',
    '_protected',
    '_private',
    '_abstract',
    '_declare',
    '_readonly',
    '_override',
    'nonNullAssertion',
  ].map((name) => TokenType[name]),
);

/** Nor does it mark imports and exports of types. */
const TYPE_IMPORT = /^(?:import\s+type\s[^'"]+['"][^'"]*['"]|export\s+type\s*\{[^}]*\})/u;
const MODULE_KEYWORDS = new Set(['import', 'export']);

function blankTypes(source: string): string {
  const characters = source.split('');
  let typeImportEnd = 0;
  let isDeclaredField = false;
  let keptEnd = 0;
  let erasedEnd = 0;
  for (const { start, end, type, isType } of parse(source, false, true, false).tokens) {
    if (MODULE_KEYWORDS.has(source.slice(start, end))) {
      typeImportEnd = start + (TYPE_IMPORT.exec(source.slice(start))?.[0].length ?? 0);
    }
    const isModifier = MODIFIERS.has(type);
    const isErased = isType || isModifier || isDeclaredField || start < typeImportEnd;
    isDeclaredField =
      !isType && (type === TokenType['_declare'] || (isDeclaredField && isModifier));
    if (isErased) {
      for (let at = start; at < end; at += 1) if (characters[at] !== '\n') characters[at] = ' ';
      erasedEnd = end;
      continue;
    }
    // A return type may span lines, but `=>` must be on the line of the closing parenthesis.
    if (erasedEnd > keptEnd && source.slice(start, end) === '=>') {
      characters[keptEnd - 1] = ' ';
      characters[erasedEnd - 1] = ')';
    }
    keptEnd = end;
  }
  return characters.join('');
}

/** Fails with `syntax-error`. */
export function stripTypes(source: string): Result<string> {
  try {
    return succeed(blankTypes(source));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const { line, column } = getLineInfo(source, 'pos' in error ? Number(error.pos) : 0);
    const detail = `${error.message.replace(/ \(\d+:\d+\)$/u, '')}.`;
    return fail({ type: 'syntax-error', detail, line, column: column + 1 });
  }
}
