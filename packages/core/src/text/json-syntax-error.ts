/**
 * Locates and explains a JSON syntax error. Engines word such errors differently, often without a
 * position, and do not recognise common causes such as comments or trailing commas. `jsonc-parser` overflows
 * the stack on deep nesting, and reports the start of a string for an error anywhere inside it.
 */
export interface JsonSyntaxError {
  readonly offset: number;
  readonly what: string;
}

type Expected = 'a value' | 'a name in double quotes' | 'a colon' | 'a comma' | 'the end';

const SPACE = /[ \t\r\n]*/uy;
const SCALAR = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/uy;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/uy;

function endOf(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : at;
}

function endOfString(text: string, start: number): number | JsonSyntaxError {
  for (let offset = start + 1; offset < text.length;) {
    const character = text.charAt(offset);
    if (character === '"') return offset + 1;
    if (character < ' ') return { offset, what: 'a line break or control character inside quotes' };
    const next = character === '\\' ? endOf(ESCAPE, text, offset) : offset + 1;
    if (next === offset) return { offset, what: 'a backslash that has to be doubled' };
    offset = next;
  }
  return { offset: start, what: 'a quote that is never closed' };
}

const habits: readonly (readonly [RegExp, string])[] = [
  [/^(?:```|~~~)/u, 'a Markdown fence; leave it out'],
  [/^(?:\/[/*]|#)/u, 'a comment, which JSON does not have'],
  [/^['‘’“”„]/u, 'the wrong kind of quote; JSON takes straight double quotes'],
  [/^$/u, 'an unexpected end'],
];

function unexpected(text: string, offset: number, expected: Expected): JsonSyntaxError {
  const rest = text.slice(offset, offset + 3);
  const habit = habits.find(([pattern]) => pattern.test(rest));
  if (habit !== undefined) return { offset, what: habit[1] };
  if (expected === 'the end' && /^[[{]/u.test(rest)) {
    return { offset, what: 'a second value, as in JSON Lines; it has to be one JSON document' };
  }
  const before = text.slice(0, offset).trimEnd();
  if (/^[\]}]/u.test(rest) && before.endsWith(',')) {
    return { offset: before.length - 1, what: 'a comma after the last item' };
  }
  const code = rest.codePointAt(0) ?? 0;
  const found = /^[\p{C}\p{Z}]/u.test(rest)
    ? `the invisible character U+${code.toString(16).toUpperCase().padStart(4, '0')}`
    : `'${String.fromCodePoint(code)}'`;
  return { offset, what: `${found} instead of ${expected}` };
}

/**
 * Checks the grammar one token at a time. It is not recursive, because deep nesting could overflow the stack.
 */
class Grammar {
  expected: Expected = 'a value';
  readonly #closers: string[] = [];
  #isJustOpened = false;

  /** @param token a punctuation mark, `string` or `scalar` */
  takes(token: string): boolean {
    const next = this.#after(token);
    this.#isJustOpened = token === '[' || token === '{';
    this.expected = next ?? this.expected;
    return next !== undefined;
  }

  #after(token: string): Expected | undefined {
    if (token === this.#closers.at(-1) && (this.#isJustOpened || this.expected === 'a comma')) {
      this.#closers.pop();
      return this.#afterValue();
    }
    switch (this.expected) {
      case 'a value':
        return this.#afterValueStart(token);
      case 'a name in double quotes':
        return token === 'string' ? 'a colon' : undefined;
      case 'a colon':
        return token === ':' ? 'a value' : undefined;
      case 'a comma':
        return token === ',' ? this.#memberStart() : undefined;
      case 'the end':
        return undefined;
    }
  }

  #afterValueStart(token: string): Expected | undefined {
    if (token === 'string' || token === 'scalar') return this.#afterValue();
    if (token !== '[' && token !== '{') return undefined;
    this.#closers.push(token === '[' ? ']' : '}');
    return this.#memberStart();
  }

  #memberStart(): Expected {
    return this.#closers.at(-1) === ']' ? 'a value' : 'a name in double quotes';
  }

  #afterValue(): Expected {
    return this.#closers.length === 0 ? 'the end' : 'a comma';
  }
}

/** The first error of a string that `JSON.parse` has refused. */
export function findJsonSyntaxError(text: string): JsonSyntaxError {
  const grammar = new Grammar();
  for (let at = endOf(SPACE, text, 0); ;) {
    const isString = text[at] === '"';
    const end = isString ? endOfString(text, at) : endOf(SCALAR, text, at);
    const token = isString ? 'string' : end === at ? text.charAt(at) : 'scalar';
    if (!grammar.takes(token)) return unexpected(text, at, grammar.expected);
    if (typeof end !== 'number') return end;
    at = endOf(SPACE, text, Math.max(end, at + 1));
  }
}
