/**
 * Evaluates a parsed expression of `when`, `value` or `while`.
 *
 * The semantics are JavaScript's, except that a missing member is `undefined` at any depth, only own
 * properties are visible, and comparisons never convert types. A comparison of a result follows the rule of
 * the block *If*, and fails for values that cannot be compared.
 */
import { fail, type Result, succeed } from '../base/failure.ts';
import { msOfIsoTime } from '../text/iso-time.ts';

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

const DAY_LENGTH = '2030-01-31'.length;

const instantOf = (text: string): number =>
  msOfIsoTime(text.toUpperCase().replace(' ', 'T')) ?? Number.NaN;

/** The digits of a time's fraction beyond its milliseconds. */
const restOf = (text: string): number => Number(`0.${/\.\d{3}(\d+)/u.exec(text)?.[1] ?? 0}`);

/**
 * Returns a negative number, zero or a positive number for two numbers, two ISO days, or two ISO times with
 * an offset. Other values have no order, and give NaN: as strings, "900" would be above "1000".
 */
function order(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number')
    return left === right ? 0 : left - right;
  if (typeof left !== 'string' || typeof right !== 'string') return Number.NaN;
  if ((left.length === DAY_LENGTH) !== (right.length === DAY_LENGTH)) return Number.NaN;
  const apartMs = instantOf(left) - instantOf(right);
  return apartMs === 0 ? restOf(left) - restOf(right) : apartMs;
}

/** Orders any two strings, as the fields of an error need. */
function lenientOrder(left: unknown, right: unknown): number {
  const known = order(left, right);
  return Number.isNaN(known) && typeof left === 'string' && typeof right === 'string'
    ? Number(left > right) - Number(left < right)
    : known;
}

const isNothing = (value: unknown): boolean => value === null || value === undefined;

function areEqualValues(left: unknown, right: unknown): boolean {
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null)
    return left === right;
  const [members, others] = [Object.entries(left), new Map(Object.entries(right))];
  return (
    Array.isArray(left) === Array.isArray(right) &&
    members.length === others.size &&
    members.every(([name, member]) => areEqualValues(member, others.get(name)))
  );
}

const areAlike = (left: unknown, right: unknown): boolean =>
  (isNothing(left) && isNothing(right)) || areEqualValues(left, right);

export const COMPARISONS: ReadonlyMap<string, (left: unknown, right: unknown) => boolean> = new Map(
  [
    ['==', areAlike],
    ['===', areEqualValues],
    ['!=', (left, right) => !areAlike(left, right)],
    ['!==', (left, right) => !areEqualValues(left, right)],
    ['<', (left, right) => lenientOrder(left, right) < 0],
    ['<=', (left, right) => lenientOrder(left, right) <= 0],
    ['>', (left, right) => lenientOrder(left, right) > 0],
    ['>=', (left, right) => lenientOrder(left, right) >= 0],
  ],
);

type Comparison = Extract<Expression, { kind: 'comparison' }>;

export const isPresenceTest = ({ left, right }: Comparison): boolean =>
  [left, right].some((side) => side.kind === 'constant' && isNothing(side.value));

/** The remedy for two values that cannot be compared; `undefined` if they can. */
function remedyOf(comparison: Comparison, left: unknown, right: unknown): string | undefined {
  const { sign } = comparison;
  const isOrder = /[<>]/u.test(sign);
  if (!isOrder && (sign.length === 3 || isPresenceTest(comparison))) return undefined;
  if (isNothing(left) || isNothing(right))
    return 'If the value may be missing, test that first, as in `result.total != null && …`.';
  if (!isOrder)
    return typeof left === typeof right
      ? undefined
      : 'Convert both to the same type in the function. If their types may differ, write `===` or `!==`.';
  return Number.isNaN(order(left, right))
    ? 'Only two numbers, two ISO days, or two ISO times with an offset have an order. Convert the ' +
        'value in the function, for example with Number().'
    : undefined;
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
  if (value === undefined) return 'a missing value';
  if (typeof value === 'number') return `the number ${value}`;
  if (typeof value === 'object' && value !== null)
    return Array.isArray(value) ? 'a list' : 'an object';
  if (typeof value !== 'string') return JSON.stringify(value);
  return value.length > SHOWN_LENGTH_MAX
    ? `a string of ${value.length} characters`
    : `the text ${JSON.stringify(value)}`;
}

/**
 * Evaluates an expression. A condition holds if the value is truthy.
 *
 * A comparison of a result fails with `invalid-condition` for values that cannot be compared. Returning
 * `false` would let an order of "900 EUR" skip the review that is required above 500. For an error the
 * comparison is false, since most errors have no `code`.
 * @param ordersStrictly whether ordering a string against a number fails for an error too
 */
export function evaluate(
  { expression, source }: { readonly expression: Expression; readonly source: string },
  subject: ConditionSubject,
  ordersStrictly = false,
): Result<unknown> {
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
        const isMixed =
          /[<>]/u.test(part.sign) &&
          [typeof left, typeof right].toSorted().join() === 'number,string';
        const remedy =
          'result' in subject || (ordersStrictly && isMixed)
            ? remedyOf(part, left, right)
            : undefined;
        if (remedy !== undefined)
          mismatch ??= `${described(left)} with ${described(right)}. ${remedy}`;
        return COMPARISONS.get(part.sign)?.(left, right);
      }
    }
  };
  const value = valueOf(expression);
  if (mismatch === undefined) return succeed(value);
  const detail = `The condition \`${source}\` compares ${mismatch}`;
  return fail({ type: 'invalid-condition', detail });
}

export const isTruthy: (value: unknown) => boolean = Boolean;
