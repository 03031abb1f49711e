/**
 * Parses the expressions of `when`, `value` and `while`.
 *
 *     or   = and { '||' and }
 *     and  = test { '&&' test }
 *     test = side [ ( == != === !== < <= > >= ) side ]
 *     side = '!' side | '(' or ')' | number | text | true | false | null | undefined | path
 *     path = ('result' | 'error') { '.' name | '[' number ']' | '[' text ']' }
 */
import { assert } from '../base/assert.ts';
import type { DagEdge } from './dag.ts';
import type { Expression } from './expression.ts';
import { FLOW_LIMITS } from './flow-limits.ts';

/** An error in a condition's text. `reason` has no final period, and `at` counts characters from 0. */
interface Fault {
  readonly reason: string;
  readonly at: number;
}

export type Condition =
  | { readonly about: 'else' }
  | { readonly about: 'timeout' }
  | {
      readonly about: 'result' | 'error';
      readonly expression: Expression;
      readonly source: string;
      /** The condition mentions neither `result` nor `error`. It is treated as a condition on the result. */
      readonly isConstant: boolean;
      /** Set if the condition is valid but probably a mistake. Saving the DAG reports this warning. */
      readonly warning: Fault | undefined;
    };

type ParsedCondition =
  | { readonly ok: true; readonly condition: Condition }
  | ({ readonly ok: false } & Fault);

interface Token {
  readonly kind: 'number' | 'text' | 'name' | 'sign';
  readonly source: string;
  readonly at: number;
}

/** Unwinds the parser's recursion. It never leaves this module. */
class SyntaxProblem extends Error {
  readonly at: number;

  constructor(reason: string, at: number) {
    super(reason);
    this.at = at;
  }
}

const TOKEN =
  /\s+|(\d+(?:\.\d+)?)|('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")|([A-Za-z_$][\w$]*)|([=!]==?|[<>]=?|&&|\|\||[!().[\]-])/uy;
const TOKEN_KINDS = ['number', 'text', 'name', 'sign'] as const;

const WORDS = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['null', null],
  ['undefined', undefined],
]);

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length; at = TOKEN.lastIndex) {
    TOKEN.lastIndex = at;
    const match = TOKEN.exec(text);
    if (match === null) throw new SyntaxProblem(strayText(text.slice(at)), at);
    const kind = TOKEN_KINDS.find((_, group) => match[group + 1] !== undefined);
    if (kind !== undefined) tokens.push({ kind, source: match[0], at });
  }
  return tokens;
}

function strayText([character]: string): string {
  if (character === '=') return 'Use `==` to compare values in a condition';
  if (character === "'" || character === '"') return 'This text has no closing quote';
  return `A condition cannot hold \`${character}\``;
}

const ESCAPE =
  /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|u\{0*((?:10|[\da-fA-F])?[\da-fA-F]{1,4})\}|(0)(?!\d)|(.))/gu;
const CONTROLS = new Map(Object.entries({ b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }));

const ERROR_TEXTS: readonly string[] = ['name', 'message', 'code', 'type', 'node'];

/**
 * `error.code` is always a string, even if a number was thrown. Convert it back when it is compared with a
 * number.
 */
function besideNumber(side: Expression, other: Expression): Expression {
  const isNumber = other.kind === 'constant' && typeof other.value === 'number';
  return isNumber && side.kind === 'path' && side.names.join() === 'error,code'
    ? { ...side, readsNumber: true }
    : side;
}

class Parser {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #next = 0;
  #root: 'result' | 'error' | undefined;
  #warning: Fault | undefined;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = tokensOf(text);
  }

  condition(): Condition {
    const expression = this.#or();
    const rest = this.#tokens[this.#next];
    if (/^(?:and|or)$/iu.test(rest?.source ?? '')) this.#refuse('Say `&&` for and, `||` for or');
    if (rest !== undefined) this.#refuse(`\`${this.#text.slice(rest.at).trim()}\` is left over`);
    return {
      about: this.#root ?? 'result',
      expression,
      source: this.#text.trim(),
      isConstant: this.#root === undefined,
      warning: this.#warning,
    };
  }

  #refuse(reason: string, token = this.#tokens[this.#next]): never {
    throw new SyntaxProblem(reason, token?.at ?? this.#text.length);
  }

  #take(kind: Token['kind'], source?: string): Token | undefined {
    const token = this.#tokens[this.#next];
    if (token?.kind !== kind || (source !== undefined && token.source !== source)) return undefined;
    this.#next += 1;
    return token;
  }

  #skips(sign: string): boolean {
    return this.#take('sign', sign) !== undefined;
  }

  #close(sign: string): void {
    if (!this.#skips(sign)) this.#refuse(`\`${sign}\` is missing`);
  }

  #or(): Expression {
    const left = this.#and();
    return this.#skips('||') ? { kind: 'or', left, right: this.#or() } : left;
  }

  #and(): Expression {
    const left = this.#test();
    return this.#skips('&&') ? { kind: 'and', left, right: this.#and() } : left;
  }

  #test(): Expression {
    const left = this.#side();
    const sign = this.#tokens[this.#next]?.source ?? '';
    if (!/^(?:[=!]=|[<>])/u.test(sign)) return left;
    this.#next += 1;
    const right = this.#side();
    const sides = { left: besideNumber(left, right), right: besideNumber(right, left) };
    return { kind: 'comparison', sign, ...sides };
  }

  #side(): Expression {
    if (this.#skips('!')) return { kind: 'not', operand: this.#side() };
    if (this.#skips('(')) {
      const inner = this.#or();
      this.#close(')');
      return inner;
    }
    const name = this.#take('name');
    if (name !== undefined && !WORDS.has(name.source)) return this.#path(name);
    const value = name === undefined ? this.#literal() : WORDS.get(name.source);
    return { kind: 'constant', value };
  }

  #literal(): number | string {
    if (this.#skips('-')) {
      return -Number(
        (this.#take('number') ?? this.#refuse('A number is missing after `-`')).source,
      );
    }
    const token = this.#take('number') ?? this.#take('text');
    if (token !== undefined)
      return token.kind === 'text' ? this.#unquoted(token) : Number(token.source);
    const found = this.#tokens[this.#next]?.source;
    return this.#refuse(
      found === undefined ? 'The condition ends too early' : `\`${found}\` does not belong here`,
    );
  }

  /** Decodes a string literal, with the same escape sequences as in a JavaScript module. */
  #unquoted({ source, at }: Token): string {
    const inside = source.slice(1, -1);
    let text = '';
    let end = 0;
    for (const {
      0: whole,
      1: byte,
      2: unit,
      3: point,
      4: zero,
      5: other,
      index,
    } of inside.matchAll(ESCAPE)) {
      if (other !== undefined && /[\dux]/u.test(other)) {
        const reason = `\`${whole}\` is not a valid escape sequence. Write \`\\\\\` for a backslash`;
        this.#warning ??= { reason, at: at + 1 + index };
      }
      const meant =
        other === undefined
          ? String.fromCodePoint(Number.parseInt(byte ?? unit ?? point ?? zero ?? '', 16))
          : (CONTROLS.get(other) ?? other);
      text += inside.slice(end, index) + meant;
      end = index + whole.length;
    }
    return text + inside.slice(end);
  }

  #path(first: Token): Expression {
    const root = first.source;
    if (root !== 'result' && root !== 'error') {
      if (root === 'timeout')
        this.#refuse('`timeout` must be used alone, as the whole condition of an edge', first);
      this.#refuse(`\`${root}\` is not known here. Write result.${root}`, first);
    }
    if ((this.#root ?? root) !== root) {
      this.#refuse(
        'A condition is about the result or the error: only one of them is there',
        first,
      );
    }
    this.#root = root;
    const path: string[] = [root];
    for (let name = this.#member(); name !== undefined; name = this.#member()) path.push(name);
    const call = this.#take('sign', '(');
    if (call !== undefined) {
      this.#refuse('A condition calls nothing. Compute it in the function and return it', call);
    }
    const [, member = 'name', ...below] = path;
    const isKnown = ERROR_TEXTS.includes(member)
      ? /^(?:length|\d*)$/u.test(below.join())
      : member === 'hasCommitted' && below.length === 0;
    if (root === 'error' && !isKnown) {
      const reason =
        `Errors have no \`${path.slice(1).join('.')}\`. They have the strings ` +
        `${ERROR_TEXTS.join(', ')}, and hasCommitted`;
      this.#warning ??= { reason, at: first.at };
    }
    return { kind: 'path', names: path };
  }

  #member(): string | undefined {
    if (this.#skips('.')) {
      return (this.#take('name') ?? this.#refuse('A name is missing after `.`')).source;
    }
    if (!this.#skips('[')) return undefined;
    const inside =
      this.#take('number') ?? this.#take('text') ?? this.#refuse('`[ ]` holds a number or a text');
    this.#close(']');
    return inside.kind === 'text' ? this.#unquoted(inside) : inside.source;
  }
}

function parse(text: string): ParsedCondition {
  const word = text.trim();
  if (word === 'else' || word === 'timeout') return { ok: true, condition: { about: word } };
  try {
    return { ok: true, condition: new Parser(text).condition() };
  } catch (error) {
    if (error instanceof SyntaxProblem) return { ok: false, reason: error.message, at: error.at };
    throw error;
  }
}

const PARSED_MAX = 4096;
const parsed = new Map<string, ParsedCondition>();

/** Never throws, whatever the input. It is memoized because every run parses the same conditions. */
export function parseCondition(text: string): ParsedCondition {
  const { conditionLengthMax: lengthMax } = FLOW_LIMITS;
  if (text.length > lengthMax) {
    return {
      ok: false,
      reason: `A condition can have at most ${lengthMax} characters`,
      at: lengthMax,
    };
  }
  const known = parsed.get(text);
  if (known !== undefined) return known;
  if (parsed.size >= PARSED_MAX) parsed.clear();
  const answer = parse(text);
  parsed.set(text, answer);
  return answer;
}

/** Parses a condition of a validated DAG, so a syntax error is an assertion failure. */
export function conditionOf(text: string): Condition {
  const answer = parseCondition(text);
  assert(answer.ok, 'the conditions of a validated DAG parse');
  return answer.condition;
}

/** Whether the edge is taken only when its node fails. False while its condition does not parse. */
export function isErrorEdge({ when }: Pick<DagEdge, 'when'>): boolean {
  const answer = when === undefined ? undefined : parseCondition(when);
  return answer?.ok === true && answer.condition.about === 'error';
}

/** Whether the edge is taken only when its wait times out. */
export const isTimeoutEdge = ({ when }: Pick<DagEdge, 'when'>): boolean =>
  when?.trim() === 'timeout';
