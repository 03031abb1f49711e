/**
 * Parses the expressions of `when`, `value` and `while`.
 *
 *     or   = and { '||' and }
 *     and  = test { '&&' test }
 *     test = side [ ( == != === !== < <= > >= ) side ]
 *     side = '!' side | '(' or ')' | number | text | true | false | null | undefined | path
 *     path = ('result' | 'error') { '.' name | '[' number ']' | '[' text ']' }
 *
 * They mean what JavaScript means, except that a missing member is `undefined` at any depth, only own
 * properties are seen, and no comparison converts a type.
 */
import { assert } from '../base/assert.ts';
import type { DagEdge } from './dag.ts';
import { FLOW_LIMITS } from './flow-limits.ts';

/** The decoded result of a call, or its error as `{name, message, type, node}`. */
export type ConditionSubject = { readonly result: unknown } | { readonly error: unknown };

type Evaluate = (subject: ConditionSubject) => unknown;

export type Condition =
  | { readonly about: 'else' }
  | {
      readonly about: 'result' | 'error';
      /** A condition holds if this value is truthy. */
      readonly evaluate: Evaluate;
      /** It names neither result nor error, and counts as one about the result. */
      readonly isConstant: boolean;
    };

type ParsedCondition =
  | { readonly ok: true; readonly condition: Condition }
  /** `at` counts characters from 0. */
  | { readonly ok: false; readonly reason: string; readonly at: number };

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
  if (character === '=') return 'A condition compares with `==`';
  if (character === "'" || character === '"') return 'This text has no closing quote';
  return `A condition cannot hold \`${character}\``;
}

const unquoted = ({ source }: Token): string => source.slice(1, -1).replaceAll(/\\(.)/gu, '$1');

/** Negative, zero or positive. NaN, for which no comparison holds, unless both are numbers or texts. */
function order(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number')
    return left === right ? 0 : left - right;
  if (typeof left !== 'string' || typeof right !== 'string') return Number.NaN;
  return Number(left > right) - Number(left < right);
}

const COMPARISONS = new Map<string, (left: unknown, right: unknown) => boolean>([
  ['==', (left, right) => left === right],
  ['===', (left, right) => left === right],
  ['!=', (left, right) => left !== right],
  ['!==', (left, right) => left !== right],
  ['<', (left, right) => order(left, right) < 0],
  ['<=', (left, right) => order(left, right) <= 0],
  ['>', (left, right) => order(left, right) > 0],
  ['>=', (left, right) => order(left, right) >= 0],
]);

const isTruthy: (value: unknown) => boolean = Boolean;

const memberOf = (holder: unknown, name: string): unknown =>
  holder === null || holder === undefined
    ? undefined
    : Object.getOwnPropertyDescriptor(holder, name)?.value;

class Parser {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #next = 0;
  #root: 'result' | 'error' | undefined;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = tokensOf(text);
  }

  condition(): Condition {
    const evaluate = this.#or();
    const rest = this.#tokens[this.#next];
    if (/^(?:and|or)$/iu.test(rest?.source ?? '')) this.#refuse('Say `&&` for and, `||` for or');
    if (rest !== undefined) this.#refuse(`\`${this.#text.slice(rest.at).trim()}\` is left over`);
    return { about: this.#root ?? 'result', evaluate, isConstant: this.#root === undefined };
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

  #or(): Evaluate {
    const left = this.#and();
    if (!this.#skips('||')) return left;
    const right = this.#or();
    return (subject) => {
      const value = left(subject);
      return isTruthy(value) ? value : right(subject);
    };
  }

  #and(): Evaluate {
    const left = this.#test();
    if (!this.#skips('&&')) return left;
    const right = this.#and();
    return (subject) => {
      const value = left(subject);
      return isTruthy(value) ? right(subject) : value;
    };
  }

  #test(): Evaluate {
    const left = this.#side();
    const compare = COMPARISONS.get(this.#tokens[this.#next]?.source ?? '');
    if (compare === undefined) return left;
    this.#next += 1;
    const right = this.#side();
    return (subject) => compare(left(subject), right(subject));
  }

  #side(): Evaluate {
    if (this.#skips('!')) {
      const operand = this.#side();
      return (subject) => !isTruthy(operand(subject));
    }
    if (this.#skips('(')) {
      const inner = this.#or();
      this.#close(')');
      return inner;
    }
    const name = this.#take('name');
    if (name !== undefined && !WORDS.has(name.source)) return this.#path(name);
    const value = name === undefined ? this.#literal() : WORDS.get(name.source);
    return () => value;
  }

  #literal(): number | string {
    if (this.#skips('-')) {
      return -Number(
        (this.#take('number') ?? this.#refuse('A number is missing after `-`')).source,
      );
    }
    const token = this.#take('number') ?? this.#take('text');
    if (token !== undefined) return token.kind === 'text' ? unquoted(token) : Number(token.source);
    const found = this.#tokens[this.#next]?.source;
    return this.#refuse(
      found === undefined ? 'The condition ends too early' : `\`${found}\` does not belong here`,
    );
  }

  #path(first: Token): Evaluate {
    const root = first.source;
    if (root !== 'result' && root !== 'error') {
      this.#refuse(`\`${root}\` is not known here. Say result.${root}`, first);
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
    return (subject) => path.reduce<unknown>((holder, name) => memberOf(holder, name), subject);
  }

  #member(): string | undefined {
    if (this.#skips('.')) {
      return (this.#take('name') ?? this.#refuse('A name is missing after `.`')).source;
    }
    if (!this.#skips('[')) return undefined;
    const inside =
      this.#take('number') ?? this.#take('text') ?? this.#refuse('`[ ]` holds a number or a text');
    this.#close(']');
    return inside.kind === 'text' ? unquoted(inside) : inside.source;
  }
}

function parse(text: string): ParsedCondition {
  if (text.trim() === 'else') return { ok: true, condition: { about: 'else' } };
  try {
    return { ok: true, condition: new Parser(text).condition() };
  } catch (error) {
    if (error instanceof SyntaxProblem) return { ok: false, reason: error.message, at: error.at };
    throw error;
  }
}

const PARSED_MAX = 4096;
const parsed = new Map<string, ParsedCondition>();

/** Never throws, whatever the text holds. A `reason` has no full stop. Memoized: every run asks again. */
export function parseCondition(text: string): ParsedCondition {
  const { conditionLengthMax: lengthMax } = FLOW_LIMITS;
  if (text.length > lengthMax) {
    return { ok: false, reason: `A condition has at most ${lengthMax} characters`, at: lengthMax };
  }
  const known = parsed.get(text);
  if (known !== undefined) return known;
  if (parsed.size >= PARSED_MAX) parsed.clear();
  const answer = parse(text);
  parsed.set(text, answer);
  return answer;
}

/** A condition of a validated DAG. */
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
