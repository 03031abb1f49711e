/**
 * Evaluates a parsed expression of `when`, `value` or `while`.
 *
 * The semantics are JavaScript's, except that a missing member is `undefined` at any depth, only own
 * properties are visible, and comparisons never convert types.
 */
import { fail, type Result, succeed } from '../base/failure.ts';

/** The decoded result of a call, or its error as `errorOfFailure` gives it. */
export type ConditionSubject = { readonly result: unknown } | { readonly error: unknown };

export type Expression =
  | { readonly kind: 'constant'; readonly value: unknown }
  /** The first name is `result` or `error`. With `readsNumber`, a numeric text counts as a number. */
  | { readonly kind: 'path'; readonly names: readonly string[]; readonly readsNumber?: true }
  | { readonly kind: 'not'; readonly operand: Expression }
  | { readonly kind: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | {
      readonly kind: 'comparison';
      readonly sign: string;
      readonly left: Expression;
      readonly right: Expression;
    };

/**
 * Returns a negative number, zero or a positive number. Unless both values are numbers or both are strings,
 * it returns NaN, for which every ordering comparison is false.
 */
function order(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number')
    return left === right ? 0 : left - right;
  if (typeof left !== 'string' || typeof right !== 'string') return Number.NaN;
  return Number(left > right) - Number(left < right);
}

export const COMPARISONS: ReadonlyMap<string, (left: unknown, right: unknown) => boolean> = new Map(
  [
    ['==', (left, right) => left === right],
    ['===', (left, right) => left === right],
    ['!=', (left, right) => left !== right],
    ['!==', (left, right) => left !== right],
    ['<', (left, right) => order(left, right) < 0],
    ['<=', (left, right) => order(left, right) <= 0],
    ['>', (left, right) => order(left, right) > 0],
    ['>=', (left, right) => order(left, right) >= 0],
  ],
);

/** Matches numbers as people type them: `1,200.50`, `1 200` or `12,5`. */
const TYPED_NUMBER = /^[+-]?(?:\d{1,3}(?:[\s,.'_]\d{3})+|\d+)(?:[.,]\d+)?$/u;

function spellsNumber(text: string): boolean {
  const trimmed = text.trim();
  return trimmed !== '' && (Number.isFinite(Number(trimmed)) || TYPED_NUMBER.test(trimmed));
}

const memberOf = (holder: unknown, name: string): unknown =>
  holder === null || holder === undefined
    ? undefined
    : Object.getOwnPropertyDescriptor(holder, name)?.value;

const asNumber = (value: unknown): unknown =>
  typeof value === 'string' && String(Number(value)) === value ? Number(value) : value;

/** A longer string is omitted, not truncated, because a secret that was cut in two could not be masked. */
const SHOWN_LENGTH_MAX = 200;

function described(value: unknown): string {
  if (typeof value !== 'string') return `the number ${JSON.stringify(value)}`;
  return value.length > SHOWN_LENGTH_MAX
    ? `a string of ${value.length} characters`
    : `the text ${JSON.stringify(value)}`;
}

/**
 * Evaluates an expression. A condition holds if the value is truthy.
 *
 * Fails with `invalid-condition` if `<`, `<=`, `>` or `>=` compares a number with a numeric string. Forms,
 * paths and queries supply only strings, so returning `false` would let an order of "900" skip the approval
 * required above 500.
 * @param isDoubtful selects the strings that cause this failure. For other strings, the comparison is false
 */
export function evaluate(
  { expression, source }: { readonly expression: Expression; readonly source: string },
  subject: ConditionSubject,
  isDoubtful = spellsNumber,
): Result<unknown> {
  const isTextAndNumber = (left: unknown, right: unknown): boolean =>
    typeof left === 'string' && typeof right === 'number' && isDoubtful(left);
  let mismatch: string | undefined;
  const valueOf = (part: Expression): unknown => {
    switch (part.kind) {
      case 'constant':
        return part.value;
      case 'path': {
        const value = part.names.reduce<unknown>((holder, name) => memberOf(holder, name), subject);
        return part.readsNumber === true ? asNumber(value) : value;
      }
      case 'not':
        return !isTruthy(valueOf(part.operand));
      case 'and':
      case 'or': {
        const left = valueOf(part.left);
        return isTruthy(left) === (part.kind === 'or') ? left : valueOf(part.right);
      }
      case 'comparison': {
        const [left, right] = [valueOf(part.left), valueOf(part.right)];
        const isMixed = isTextAndNumber(left, right) || isTextAndNumber(right, left);
        if (isMixed && /[<>]/u.test(part.sign))
          mismatch ??= `${described(left)} with ${described(right)}`;
        return COMPARISONS.get(part.sign)?.(left, right);
      }
    }
  };
  const value = valueOf(expression);
  if (mismatch === undefined) return succeed(value);
  const detail =
    `The condition \`${source}\` compares ${mismatch}. Convert both to the same type, for ` +
    'example with Number() in the function.';
  return fail({ type: 'invalid-condition', detail });
}

export const isTruthy: (value: unknown) => boolean = Boolean;
