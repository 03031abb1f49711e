/**
 * The one rule for the value that resumes a wait, wherever it comes from
 * (docs/guides/waits.md#waits-without-answer). A wait is answered only once, so a value that its
 * conditions would misread is refused.
 */
import { fail, type Result, succeed } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import { textOfPart } from '../base/response-head.ts';
import { booleanOfText, numberOfText } from '../text/spelt-values.ts';
import { type Condition, conditionOf } from './condition.ts';
import { checkDeclaredAnswer } from './declared-answer.ts';
import { evaluate, type Expression, isPresenceTest } from './expression.ts';
import { type AskedValue, type Use, usesIn, type WaitAnswers } from './wait-answers.ts';

type Path = AskedValue['path'];

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const memberOf = (holder: unknown, name: string): unknown =>
  typeof holder === 'object' && holder !== null
    ? Object.getOwnPropertyDescriptor(holder, name)?.value
    : undefined;

export const answerAt = (whole: unknown, path: Path): unknown => path.reduce(memberOf, whole);

export function withAnswerAt(whole: unknown, [name, ...rest]: Path, value: unknown): unknown {
  if (name === undefined) return value;
  const inner = withAnswerAt(memberOf(whole, name), rest, value);
  if (Array.isArray(whole) && Object.hasOwn(whole, name)) return whole.with(Number(name), inner);
  return { ...(isObject(whole) && whole), [name]: inner };
}

const refusal = (detail: string) => fail({ type: 'invalid-request', detail });

/** @param uses those of all conditions */
function converted(value: unknown, path: Path, uses: readonly Use[]): Result<unknown> {
  const within = uses.filter((use) => path.every((name, at) => use.path[at] === name));
  const own = within.filter((use) => use.path.length === path.length);
  const kinds = new Set<string>(own.map(({ kind }) => (kind === 'truth' ? 'boolean' : kind)));
  const name = path.length === 0 ? 'The answer' : path.join('.');
  const text = typeof value === 'string' || typeof value === 'number' ? `${value}` : '';
  const isExpected =
    typeof value === 'object'
      ? value === null || within.length > own.length
      : kinds.has(typeof value) || own.some(({ choices }) => choices.includes(text));
  if (value === undefined || isExpected || path.at(-1) === 'length') return succeed(value);
  const number = kinds.has('number') ? numberOfText(text) : undefined;
  const spelt = number ?? (kinds.has('boolean') ? booleanOfText(text) : undefined);
  if (spelt !== undefined) return succeed(spelt);
  if (kinds.has('boolean') && !kinds.has('number'))
    return refusal(
      `${name} has to be true or false, because a condition takes it as one. To accept other ` +
        `values, compare with them, as in ${['result', ...path].join('.')} != null.`,
    );
  if (kinds.has('text') && !kinds.has('boolean') && typeof value === 'string')
    return succeed(value);
  if (kinds.has('number')) return refusal(`${name} has to be a number.`);
  return kinds.has('text') ? refusal(`${name} has to be a string.`) : succeed(value);
}

const holds = (expression: Expression, result: unknown): boolean => {
  const value = evaluate({ expression, source: '' }, { result });
  return value.ok && Boolean(value.value);
};

/** A missing field that decides whether the expression holds. A test of its presence does not count. */
function decidingGapOf(part: Expression, result: unknown): Path | undefined {
  switch (part.kind) {
    case 'constant':
      return undefined;
    case 'path': {
      const value = evaluate({ expression: part, source: '' }, { result });
      return value.ok && (value.value ?? undefined) === undefined ? part.names.slice(1) : undefined;
    }
    case 'not':
      return decidingGapOf(part.operand, result);
    case 'comparison':
      return isPresenceTest(part)
        ? undefined
        : (decidingGapOf(part.left, result) ?? decidingGapOf(part.right, result));
    case 'and':
    case 'or': {
      const sides = [part.left, part.right];
      const gaps = sides.map((side) => decidingGapOf(side, result));
      const isDecided = sides.some(
        (side, at) => gaps[at] === undefined && holds(side, result) === (part.kind === 'or'),
      );
      return isDecided ? undefined : (gaps[0] ?? gaps[1]);
    }
  }
}

/** A missing field because of which an edge would be taken, which may be the `else` edge. */
function neededFieldOf(conditions: readonly Condition[], result: unknown): Path | undefined {
  const tests = conditions.flatMap((one) => (one.about === 'result' ? one.expression : []));
  const holding = tests.filter((test) => holds(test, result));
  const takesElse = holding.length === 0 && conditions.some(({ about }) => about === 'else');
  return (takesElse ? tests : holding).map((test) => decidingGapOf(test, result)).find(Boolean);
}

/** Returns the value as the wait's conditions need it. */
export function readResume(
  { declared, asked, conditions = [] }: WaitAnswers,
  sent: EncodedValue,
): Result<EncodedValue> {
  const unfit = checkDeclaredAnswer(declared, sent);
  if (unfit !== undefined) return fail(unfit);
  if (conditions.length === 0) return succeed(sent);
  const before: unknown = JSON.parse(sent);
  const uses = conditions.flatMap((when) => usesIn(when, 'truth'));
  let result = before;
  for (const { path } of uses) {
    const part = answerAt(result, path);
    const after = converted(part, path, uses);
    if (!after.ok) return after;
    if (after.value !== part) result = withAnswerAt(result, path, after.value);
  }
  const needs = (path: Path) =>
    refusal(
      path.length === 0
        ? 'The answer needs a value.'
        : `The answer needs the field ${path.join('.')}, in a form or a JSON object.`,
    );
  const deciding = uses.filter(({ kind, path }) => kind !== 'any' && path.length > 0);
  const isSilent = deciding.every(
    ({ path }) => (answerAt(result, path) ?? undefined) === undefined,
  );
  const flag = asked.find(({ kind, path }) => kind === 'boolean' && path.length > 0);
  if (isSilent && flag !== undefined) return needs(flag.path);
  const parsed = conditions.map((when) => conditionOf(when));
  for (const condition of parsed) {
    const value = condition.about === 'result' ? evaluate(condition, { result }) : undefined;
    if (value?.ok === false) return refusal(value.failure.detail);
  }
  // Without a comparison, `null` is what a delay gives when it ends.
  const needed = neededFieldOf(parsed, result);
  if (needed !== undefined && (needed.length > 0 || uses.some(({ kind }) => kind !== 'truth')))
    return needs(needed);
  return succeed(result === before ? sent : textOfPart(sent, result, result));
}
