/**
 * The rules for the `answer` that a wait declares (docs/guides/waits.md#answers): which values resume the
 * wait, what result they produce, and which conditions make sense for that result.
 */
import type { Failure } from '../base/failure.ts';
import type { EncodedValue } from '../base/ids.ts';
import type { DeclaredAnswer } from './dag.ts';
import { listText } from './edge-warnings.ts';
import type { Expression } from './expression.ts';

const SHOWN_LENGTH_MAX = 40;

export const answerFieldOf = (answer: DeclaredAnswer): 'ok' | 'choice' =>
  answer === 'yes-no' ? 'ok' : 'choice';

/** The values of the answer's field. */
export const answerValuesOf = (answer: DeclaredAnswer): readonly unknown[] =>
  answer === 'yes-no' ? [true, false] : answer;

function shown(value: unknown): string {
  const text = JSON.stringify(value) ?? 'undefined';
  return text.length > SHOWN_LENGTH_MAX ? `${text.slice(0, SHOWN_LENGTH_MAX)}…` : text;
}

const valuesText = (answer: DeclaredAnswer): string =>
  answerValuesOf(answer)
    .map((value) => JSON.stringify(value))
    .join(' or ');

function schemaErrorOf(answer: DeclaredAnswer, value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return `It is ${shown(value)}`;
  const field = answerFieldOf(answer);
  const fields = new Map<string, unknown>(Object.entries(value));
  if (!fields.has(field)) return `It has no "${field}"`;
  if (!answerValuesOf(answer).includes(fields.get(field)))
    return `Its "${field}" is ${shown(fields.get(field))}`;
  const others = [...fields.keys()].filter((name) => name !== field && name !== 'note');
  if (others.length > 0) return `It also has ${listText(others.map(shown))}`;
  return fields.has('note') && typeof fields.get('note') !== 'string'
    ? 'Its "note" is not a string'
    : undefined;
}

/** Returns a failure if this JSON text is not a valid value for a wait with this `answer`. */
export function checkDeclaredAnswer(
  answer: DeclaredAnswer | undefined,
  value: EncodedValue,
): Failure | undefined {
  const schemaError = answer && schemaErrorOf(answer, JSON.parse(value));
  if (answer === undefined || schemaError === undefined) return undefined;
  const wanted = `{"${answerFieldOf(answer)}": ${valuesText(answer)}}, with an optional "note"`;
  return { type: 'invalid-request', detail: `The answer has to be ${wanted}. ${schemaError}.` };
}

/**
 * The result of a wait with an `answer`.
 * @param value a valid answer; absent after a timeout
 */
export function answerResultOf(
  value: EncodedValue | undefined,
  question: EncodedValue | undefined,
): EncodedValue {
  const sent: unknown = JSON.parse(value ?? '{}');
  const members = Object.entries(sent ?? {})
    .filter(([name, member]) => name !== 'note' || member !== '')
    .map(([name, member]) => `"${name}":${JSON.stringify(member)}`);
  return `{${[...members, `"question":${question ?? 'null'}`].join()}}`;
}

/** The failure of a question that times out and has no `timeout` edge. */
export const unanswered = (node: string): Failure => ({
  type: 'timeout',
  node,
  detail: `Nobody answered ${node} in time, and it has no timeout edge.`,
});

/** Describes the wait result that a condition is checked against. */
export interface AnswerSubject {
  readonly answer: DeclaredAnswer;
  /** The result is a list, with one answer per item. */
  readonly isList: boolean;
  /** The wait has timed out, so the result has only `question`. */
  readonly isTimedOut: boolean;
}

/**
 * The part of a path that lies inside a single answer; `undefined` if the path does not lead into an answer.
 */
function membersOf(part: Expression, { isList }: AnswerSubject): readonly string[] | undefined {
  if (part.kind !== 'path' || part.names[0] !== 'result') return undefined;
  const members = part.names.slice(1);
  if (!isList) return members;
  const [first = 'length'] = members;
  if (first === 'length') return undefined;
  return /^\d+$/u.test(first) ? members.slice(1) : [`.${first}`];
}

function pathError(members: readonly string[], subject: AnswerSubject, isTested: boolean) {
  const field = answerFieldOf(subject.answer);
  const [name, ...below] = members;
  if (name === undefined)
    return isTested
      ? `The result of this wait is always an object. Write result.${field}`
      : undefined;
  if (name.startsWith('.')) return 'The result is a list, with an answer for each item';
  const fields = subject.isTimedOut ? ['question'] : [field, 'note', 'question'];
  const isText = name !== 'ok' && below.join() === 'length';
  if (fields.includes(name) && (name === 'question' || below.length === 0 || isText))
    return undefined;
  const what = subject.isTimedOut ? 'After a timeout the result' : 'The result of this wait';
  return `${what} has no \`${members.join('.')}\`, only ${listText(fields)}`;
}

function comparisonError(side: Expression, other: Expression, subject: AnswerSubject) {
  const { answer } = subject;
  const field = answerFieldOf(answer);
  if (membersOf(side, subject)?.join() !== field || other.kind !== 'constant') return undefined;
  return answerValuesOf(answer).includes(other.value)
    ? undefined
    : `\`${field}\` is ${valuesText(answer)}, and never ${shown(other.value)}`;
}

/**
 * Explains why the expression refers to something that the answer can never contain. The text has no final
 * period.
 * @param isTested whether the value is used as a condition, rather than only carried along an edge
 */
export function schemaErrorOfCondition(
  part: Expression,
  subject: AnswerSubject,
  isTested: boolean,
): string | undefined {
  if (part.kind === 'constant') return undefined;
  if (part.kind === 'not') return schemaErrorOfCondition(part.operand, subject, true);
  if (part.kind === 'path') {
    const members = membersOf(part, subject);
    return members && pathError(members, subject, isTested);
  }
  const { left, right } = part;
  const isComparison = part.kind === 'comparison';
  return (
    schemaErrorOfCondition(left, subject, isTested || isComparison) ??
    schemaErrorOfCondition(right, subject, isTested || isComparison) ??
    (isComparison
      ? (comparisonError(left, right, subject) ?? comparisonError(right, left, subject))
      : undefined)
  );
}
