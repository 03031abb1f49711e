/**
 * Reads a path into a value, such as `order.items[0].sku` or `headers["x-user"]`. It serves the `key` of a
 * limit, `idempotencyKey`, `eachKey` and the fields of an index (docs/guides/deploying.md#paths).
 */

/** @param outer the name of the member that contains `holder` */
type MemberOf = (holder: unknown, name: string, outer: string | undefined) => unknown;

export const ownMemberOf = (holder: unknown, name: string): unknown =>
  typeof holder === 'object' && holder !== null && Object.hasOwn(holder, name)
    ? Reflect.get(holder, name)
    : undefined;

const NAME = /\["([^"]*)"\]|\['([^']*)'\]|[^[\]]+/gu;
const ENDS_IN_QUOTES = /\[(?:"[^"]*|'[^']*)$/u;

/** The names in one step between dots: `items` and `0` for `items[0]`. */
export const namesInStep = (step: string): string[] =>
  Array.from(step.matchAll(NAME), ([whole, double, single]) => double ?? single ?? whole);

/** The members of a value with which the path may begin. */
export function firstNamesOf(path: string): string[] {
  const [step = ''] = path.split('.', 1);
  return path.includes('[') ? [step, ...namesInStep(path).slice(0, 1)] : [step];
}

/**
 * The value at the end of these steps; `undefined` if there is none. A member whose name is exactly the text
 * of a step takes precedence, since a form may have a field called `items[0]`.
 */
export function valueAtSteps(
  value: unknown,
  [step, ...rest]: readonly string[],
  memberOf: MemberOf = ownMemberOf,
  outer?: string,
): unknown {
  if (step === undefined) return value;
  const member = memberOf(value, step, outer);
  if (member !== undefined) return valueAtSteps(member, rest, memberOf, step);
  const [next, ...later] = rest;
  if (next !== undefined && ENDS_IN_QUOTES.test(step))
    return valueAtSteps(value, [`${step}.${next}`, ...later], memberOf, outer);
  const names = namesInStep(step);
  const isPlain = names.length === 0 || names[0] === step;
  return isPlain ? undefined : valueAtSteps(value, [...names, ...rest], memberOf, outer);
}

const QUOTED = /\[(?:"[^"]*"|'[^']*')\]/gu;

/**
 * Syntax from other path languages, each with an explanation. Quoted names are removed before a path is
 * matched.
 */
const FOREIGN: readonly (readonly [RegExp, string])[] = [
  [/\{\{|\$\{|^\{.*\}$/u, 'a path is not a template'],
  [/^\$(?:[.[]|$)|^\//u, 'a path begins with the name of a member'],
  [/^[-+]\D|\s(?:asc|desc)(?:ending)?$/iu, 'a path has no direction, which is up to each query'],
  [/(?:^|\.)\*(?:\.|$)|\[\*?\]/u, 'a path leads to one value, and has no wildcard'],
  [/\[-\d+\]/u, 'a position counts from the beginning of a list'],
  [/\?\.|\|\||\?\?|\(.*\)$|\s\+\s|,/u, 'a path is not an expression'],
  [/^\s|\s$|\s\.|\.\s/u, 'a blank at the edge of a name is part of that name'],
  [/^\.|\.\.|\.$/u, 'a dot stands between two names'],
];

/**
 * Explains, as a clause, why the path would not work as its author intended; `undefined` if the path is fine.
 */
export function findPathError(path: string): string | undefined {
  const plain = path.replaceAll(QUOTED, '[0]');
  const [, error] = FOREIGN.find(([pattern]) => pattern.test(plain)) ?? [];
  const hasOddBracket = /[[\]]/u.test(plain.replaceAll(/\[[\w-]+\](?=[.[]|$)/gu, ''));
  return error ?? (hasOddBracket ? 'brackets hold a position, or a name in quotes' : undefined);
}
