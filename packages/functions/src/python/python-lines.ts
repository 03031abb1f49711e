/**
 * Splits Python source into statements and their tokens. It knows only strings, comments and brackets, so the
 * syntax of a newer Python, or a mistake in one statement, does not hide the others.
 */

export interface Statement {
  /** The width of the white space before its line. */
  readonly indent: number;
  readonly text: string;
  /** Names, numbers, whole strings, and other characters one by one. */
  readonly tokens: readonly string[];
}

const STRING_START = /([A-Za-z]{0,2})('''|"""|'|")/uy;
const TOKEN = /[\p{ID_Continue}]+|#[^\r\n]*|\\?(?:\r\n?|\n)|[ \t\f\uFEFF]+|[^]/uy;
/** No bracket can hold these at the start of a line, so one before them has been left open. */
const DEFINITION = /(?:async +)?def |class /uy;
/** CPython allows fewer. */
const NESTING_MAX = 200;

function matchAt(pattern: RegExp, source: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(source);
}

/** Since Python 3.12 a field of an f-string may hold any quotes. `at` is after its `{`. */
function endOfField(source: string, start: number, nesting: number): number {
  let depth = 0;
  let isInFormat = false;
  for (let at = start; at < source.length;) {
    const end = isInFormat ? at + 1 : endOfToken(source, at, nesting);
    const token = source.slice(at, end);
    at = end;
    if (token === '}' && depth === 0) return at;
    if (token === '{' && isInFormat) at = endOfField(source, at, nesting + 1);
    else if (!isInFormat) depth += depthChangeOf(token);
    isInFormat ||= token === ':' && depth === 0;
    if (nesting > NESTING_MAX) break;
  }
  return source.length;
}

function endOfToken(source: string, start: number, nesting: number): number {
  const [opening, prefix = '', quote = ''] = matchAt(STRING_START, source, start) ?? [];
  if (opening === undefined || !/^[bfrtu]*$/iu.test(prefix))
    return start + (matchAt(TOKEN, source, start)?.[0].length ?? 1);
  const hasFields = /[ft]/iu.test(prefix) && nesting < NESTING_MAX;
  let at = start + opening.length;
  while (at < source.length && !source.startsWith(quote, at)) {
    const [character, next] = [source[at], source[at + 1]];
    if (quote.length === 1 && (character === '\n' || character === '\r')) return at;
    if (hasFields && character === '{')
      at = next === '{' ? at + 2 : endOfField(source, at + 1, nesting + 1);
    else if (character !== '\\' || next === '{') at += 1;
    else at += source.startsWith('\r\n', at + 1) ? 3 : 2;
  }
  return Math.min(source.length, at + quote.length);
}

export const depthChangeOf = (token: string): number =>
  Number(token === '(' || token === '[' || token === '{') -
  Number(token === ')' || token === ']' || token === '}');

export function statementsOf(source: string): readonly Statement[] {
  const statements: Statement[] = [];
  let tokens: string[] = [];
  let [indent, depth, from, to] = [0, 0, 0, 0];
  let isLineStart = true;
  const end = (): void => {
    if (tokens.length > 0) statements.push({ indent, text: source.slice(from, to), tokens });
    tokens = [];
    depth = 0;
  };
  for (let at = 0; at < source.length;) {
    const start = at;
    at = endOfToken(source, start, 0);
    const token = source.slice(start, at);
    if (/^[\r\n]/u.test(token)) {
      if (depth > 0 && matchAt(DEFINITION, source, at) === null) continue;
      end();
      [indent, isLineStart] = [0, true];
    } else if (/^(?:[ \t\f\uFEFF#]|\\[\r\n])/u.test(token)) {
      if (isLineStart) indent = token.replaceAll(/[^ \t]/gu, '').length;
    } else if (token === ';' && depth === 0) end();
    else {
      if (tokens.length === 0) from = start;
      [to, isLineStart] = [at, false];
      tokens.push(token);
      depth = Math.max(0, depth + depthChangeOf(token));
    }
  }
  end();
  return statements;
}
