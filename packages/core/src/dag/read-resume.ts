/**
 * The one rule for the value that resumes a wait, wherever it comes from
 * (docs/reference/waits.md#waits-without-answer). A wait is answered only once, so a value that its
 * conditions would misread is refused.
 */
import { fail, type Result, succeed } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import { booleanOfText, numberOfText } from '../text/spelt-values.ts';
import { conditionOf } from './condition.ts';
import { checkDeclaredAnswer } from './declared-answer.ts';
import { evaluate } from './expression.ts';
import type { AskedValue, WaitAnswers } from './wait-answers.ts';
import { textOfPart } from '../base/response-head.ts';

type Path = AskedValue['path'];

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const memberOf = (holder: unknown, name: string): unknown =>
  isObject(holder) ? Object.getOwnPropertyDescriptor(holder, name)?.value : undefined;

export const answerAt = (whole: unknown, path: Path): unknown => path.reduce(memberOf, whole);

export function withAnswerAt(whole: unknown, [name, ...rest]: Path, value: unknown): unknown {
  if (name === undefined) return value;
  const inner = withAnswerAt(memberOf(whole, name), rest, value);
  return { ...(isObject(whole) && whole), [name]: inner };
}

const refusal = (detail: string) => fail({ type: 'invalid-request', detail });

function converted(value: unknown, { path, kind }: AskedValue): Result<unknown> {
  const name = path.length === 0 ? 'The answer' : path.join('.');
  const text = typeof value === 'string' || typeof value === 'number' ? `${value}` : '';
  if (value === undefined || value === null || typeof value === kind) return succeed(value);
  if (kind === 'boolean') {
    const truth = booleanOfText(text);
    const detail =
      `${name} has to be true or false, because a condition takes it as one. To accept other ` +
      `values, compare with them, as in ${['result', ...path].join('.')} != null.`;
    return truth === undefined ? refusal(detail) : succeed(truth);
  }
  if (kind === 'number') {
    const number = numberOfText(text);
    return number === undefined ? refusal(`${name} has to be a number.`) : succeed(number);
  }
  return succeed(value);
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
  let result = before;
  for (const one of asked) {
    const part = answerAt(result, one.path);
    const after = converted(part, one);
    if (!after.ok) return after;
    if (after.value !== part) result = withAnswerAt(result, one.path, after.value);
  }
  const deciding = asked.filter(({ kind, path }) => kind !== 'any' && path.length > 0);
  const isSilent = deciding.every(
    ({ path }) => (answerAt(result, path) ?? undefined) === undefined,
  );
  const needed = deciding.find(({ kind }) => kind === 'boolean');
  if (isSilent && needed !== undefined)
    return refusal(
      `The answer needs the field ${needed.path.join('.')}, in a form or a JSON object.`,
    );
  for (const when of conditions) {
    const condition = conditionOf(when);
    const value = condition.about === 'result' ? evaluate(condition, { result }) : undefined;
    if (value?.ok === false) return refusal(value.failure.detail);
  }
  return succeed(result === before ? sent : textOfPart(sent, result, result));
}
