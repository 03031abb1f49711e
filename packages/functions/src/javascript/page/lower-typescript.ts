/**
 * Rewrites the TypeScript that erasing types cannot handle: enums, and classes with parameter properties.
 * Every line stays where it is, and so does every column outside those declarations.
 */
// By the package's name, a page would get a second copy of the parser.
import { transform } from 'sucrase/dist/index.js';
import { parse } from 'sucrase/dist/parser/index.js';
import { TokenType } from 'sucrase/dist/parser/tokenizer/types.js';

type Token = ReturnType<typeof parse>['tokens'][number];

const MAY_NEED_CODE = /\benum\b|\bconstructor\b/u;
const PROPERTY_MODIFIERS = ['_public', '_protected', '_private', '_readonly', '_override'];

const is = (token: Token | undefined, ...names: readonly string[]): boolean =>
  names.some((name) => TokenType[name] === token?.type);

/** The index of the brace that closes the first one after `from`. */
function endOfBlock(tokens: readonly Token[], from: number): number {
  for (let at = from, depth = 0; at < tokens.length; at += 1) {
    if (is(tokens[at], 'braceL', 'dollarBraceL')) depth += 1;
    if (is(tokens[at], 'braceR') && (depth -= 1) === 0) return at;
  }
  return -1;
}

/** The index of the last token of a declaration that begins at `at` and needs code; otherwise -1. */
function endOfLowered(tokens: readonly Token[], at: number): number {
  const token = tokens[at];
  if (token === undefined || token.isType) return -1;
  if (is(tokens[is(token, '_const') ? at + 1 : at], '_enum')) return endOfBlock(tokens, at);
  if (!is(token, '_class') || token.contextId === null) return -1;
  const end = tokens.findLastIndex(({ contextId }) => contextId === token.contextId);
  const hasProperty = tokens
    .slice(at, end)
    .some(
      (current, index, all) =>
        is(current, 'parenL', 'comma') && is(all[index + 1], ...PROPERTY_MODIFIERS),
    );
  return hasProperty ? end : -1;
}

function javascriptOf(declaration: string): string {
  const lower = (text: string): string =>
    transform(text, { transforms: ['typescript'], disableESTransforms: true }).code;
  // A class may have no name, which only an expression can do without.
  return declaration.startsWith('class')
    ? lower(`(${declaration})`).slice(1, -1)
    : lower(declaration);
}

/** A string with a syntax error comes back as it is, so that the stripper reports the error. */
export function lowerTypeScript(source: string): string {
  if (!MAY_NEED_CODE.test(source)) return source;
  try {
    const { tokens } = parse(source, false, true, false);
    let [text, done] = ['', 0];
    for (const [at, { start }] of tokens.entries()) {
      const end = start < done ? undefined : tokens[endOfLowered(tokens, at)]?.end;
      if (end === undefined) continue;
      text += source.slice(done, start) + javascriptOf(source.slice(start, end));
      done = end;
    }
    return text + source.slice(done);
  } catch (error) {
    if (error instanceof SyntaxError) return source;
    throw error;
  }
}
