/**
 * Replaces TypeScript types with spaces, as Node does. Uses only Sucrase's parser, because its
 * transformer moves columns.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import { getLineInfo } from 'acorn';
import { parse } from 'sucrase/dist/parser/index.js';
import { TokenType } from 'sucrase/dist/parser/tokenizer/types.js';

type Token = ReturnType<typeof parse>['tokens'][number];

const tokenTypes = (...names: readonly string[]): ReadonlySet<number | undefined> =>
  new Set(names.map((name) => TokenType[name]));

/** A class field with one of these modifiers exists only as a type. */
const AMBIENT_MODIFIERS = tokenTypes('_abstract', '_declare');
/** TypeScript's modifiers, which the parser does not mark as part of a type. */
const MODIFIERS = AMBIENT_MODIFIERS.union(
  tokenTypes('_public', '_protected', '_private', '_readonly', '_override'),
);
/** Erased words that continue an expression or a declaration. Any other word begins a statement or member. */
const CONTINUING_WORDS = new Set(['as', 'satisfies', 'implements', 'this']);

class Stripper {
  readonly #source: string;
  readonly #tokens: readonly Token[];
  readonly #erased = new Set<number>();
  /** The erased tokens between the braces of an import or an export. */
  readonly #specifiers = new Set<number>();

  constructor(source: string) {
    this.#source = source;
    this.#tokens = parse(source, false, true, false).tokens;
  }

  strip(): string {
    for (const [at, { type, isType }] of this.#tokens.entries()) {
      if (isType || MODIFIERS.has(type) || this.#is(at, 'nonNullAssertion')) this.#erased.add(at);
      if (isType) continue;
      if (this.#is(at, '_import') || this.#is(at, '_export')) this.#eraseInModuleStatement(at);
      else if (AMBIENT_MODIFIERS.has(type)) this.#eraseAmbientField(at);
    }
    const characters = this.#source.split('');
    for (let first = 0; first < this.#tokens.length; first += 1) {
      if (!this.#erased.has(first)) continue;
      let last = first;
      while (this.#erased.has(last + 1)) last += 1;
      this.#blank(characters, first, last);
      first = last;
    }
    return characters.join('');
  }

  #is(at: number, name: string): boolean {
    return this.#tokens[at]?.type === TokenType[name];
  }

  #text(at: number): string {
    const token = this.#tokens[at];
    return token === undefined ? '' : this.#source.slice(token.start, token.end);
  }

  /** Whether a line ends between the start of the first token and the start of the second. */
  #spansLines(first: number, second: number): boolean {
    const [from, to] = [this.#tokens[first]?.start ?? 0, this.#tokens[second]?.start ?? 0];
    return this.#source.slice(from, to).includes('\n');
  }

  /** The index of the next such token, or the end of the tokens. */
  #next(from: number, name: string): number {
    let at = from;
    while (at < this.#tokens.length && !this.#is(at, name)) at += 1;
    return at;
  }

  #eraseRange(first: number, last: number): void {
    for (let at = first; at <= last; at += 1) this.#erased.add(at);
  }

  /** The parser marks only the names in `{ type A, b }`, and nothing in `import type` and `export type`. */
  #eraseInModuleStatement(keyword: number): void {
    const [second, third, fourth] = [1, 2, 3].map((offset) => this.#text(keyword + offset));
    const isImport = this.#is(keyword, '_import');
    const isDefaultNamedType = third === ',' || (third === 'from' && fourth !== 'from');
    const isTypeOnly =
      second === 'type' && (isImport ? !isDefaultNamedType : third === '{' || third === '*');
    if (isTypeOnly) return this.#eraseRange(keyword, this.#endOfModuleStatement(keyword));
    const brace = isImport && third === ',' ? keyword + 3 : keyword + 1;
    if (!this.#is(brace, 'braceL')) return;
    for (let at = this.#next(brace, 'braceR') - 1; at > brace; at -= 1) {
      if (this.#tokens[at]?.isType !== true) continue;
      this.#specifiers.add(at);
      if (this.#is(at + 1, 'comma')) this.#erased.add(at + 1);
    }
  }

  /** For a statement whose second word is `type`. */
  #endOfModuleStatement(keyword: number): number {
    if (this.#is(keyword + 3, 'eq')) {
      let last = keyword + 4;
      while (this.#is(last + 1, 'dot')) last += 2;
      return this.#is(last + 1, 'parenL') ? this.#next(last, 'parenR') : last;
    }
    const names = this.#is(keyword + 2, 'braceL') ? this.#next(keyword, 'braceR') : keyword + 2;
    if (this.#is(names, 'braceR') && this.#text(names + 1) !== 'from') return names;
    const specifier = this.#next(names, 'string');
    return this.#text(specifier + 1) === 'with' ? this.#next(specifier, 'braceR') : specifier;
  }

  /** If its name stayed, the field would be `undefined`, and would hide a subclass's accessor. */
  #eraseAmbientField(modifier: number): void {
    if (this.#is(modifier + 1, '_class')) return;
    if (this.#is(modifier - 1, '_static')) this.#erased.add(modifier - 1);
    const isPartOfName = (at: number): boolean =>
      this.#tokens[at]?.isType === false &&
      !['semi', 'braceR', 'eof'].some((name) => this.#is(at, name)) &&
      !this.#spansLines(modifier, at);
    for (let at = modifier + 1; isPartOfName(at); at += 1) this.#erased.add(at);
  }

  /** Erases consecutive tokens. JavaScript gives some line breaks a meaning, which must not change. */
  #blank(characters: string[], first: number, last: number): void {
    const erased = this.#tokens.slice(first, last + 1);
    for (const { start, end } of erased)
      for (let at = start; at < end; at += 1) if (characters[at] !== '\n') characters[at] = ' ';
    const [start = 0, end = 0] = [erased[0]?.start, erased.at(-1)?.end];
    const [word, following] = [this.#text(first), this.#text(last + 1)];
    const [before, after] = [this.#tokens[first - 1], this.#tokens[last + 1]];
    if (following === '=>' && before !== undefined) {
      // A return type may span lines, but `=>` must be on the line of the closing parenthesis.
      characters[before.end - 1] = ' ';
      characters[end - 1] = ')';
    } else if (word === '<' && following === '(' && after && this.#spansLines(first, last + 1)) {
      // No line may end after `async` or `return`.
      characters[start] = '(';
      characters[after.start] = ' ';
    } else if (this.#separatesStatements(first, last)) characters[start] = ';';
  }

  /** Whether the code before and after these tokens could otherwise be read as one expression. */
  #separatesStatements(first: number, last: number): boolean {
    const word = this.#text(first);
    if (word === 'as' || word === 'satisfies')
      return (
        !this.#specifiers.has(first) &&
        /^[([`]/u.test(this.#text(last + 1)) &&
        this.#spansLines(last, last + 1)
      );
    const beginsLine = first > 0 && this.#spansLines(first - 1, first);
    const isWord = /^[\p{ID_Start}$_]/u.test(word) && !CONTINUING_WORDS.has(word);
    const isExported = this.#is(first - 1, '_export') || this.#is(first - 1, '_default');
    return beginsLine && isWord && !isExported && !this.#specifiers.has(first);
  }
}

/** Fails with `syntax-error`. */
export function stripTypes(source: string): Result<string> {
  try {
    return succeed(new Stripper(source).strip());
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const { line, column } = getLineInfo(source, 'pos' in error ? Number(error.pos) : 0);
    const detail = `${error.message.replace(/ \(\d+:\d+\)$/u, '')}.`;
    return fail({ type: 'syntax-error', detail, line, column: column + 1 });
  }
}
