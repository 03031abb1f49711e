/** The outcomes of a wait, such as Yes and No, and the conditions that stand for them. Pure. */
import { type DagNode, type Expression, parseCondition, type Wait } from '@stormglass/core';
import { outputKindOf } from './conditions.ts';

/** The part of a declared answer that is what the wait was asked about. */
export const QUESTION = 'result.question';

export interface WaitOutcome {
  readonly kind: 'yes' | 'no' | 'choice' | 'timeout';
  readonly label: string;
  /** It follows the name of the wait: `says Yes`. */
  readonly verb: string;
}

const YES: WaitOutcome = { kind: 'yes', label: 'Yes', verb: 'says Yes' };
const NO: WaitOutcome = { kind: 'no', label: 'No', verb: 'says No' };
const NO_OR_LATE: WaitOutcome = { ...NO, label: 'No or timed out', verb: 'says No or times out' };
const LATE: WaitOutcome = { kind: 'timeout', label: 'Timed out', verb: 'times out' };

export type WaitKind = 'approval' | 'choices' | 'time' | 'value';

export function waitKindOf({ answer, prompt, timeoutMs }: Wait): WaitKind {
  if (answer !== undefined) return answer === 'yes-no' ? 'approval' : 'choices';
  return prompt === undefined && timeoutMs !== undefined ? 'time' : 'value';
}

/** Whether the node is one wait for a value, and not for a time or a declared answer. */
export const waitsForValue = (node: DagNode | undefined): boolean =>
  node?.wait !== undefined && node.each === undefined && waitKindOf(node.wait) === 'value';

/** Whether the node's result is one declared answer, which has the question in it. */
export const passesQuestion = (node: DagNode | undefined): boolean =>
  node?.wait?.answer !== undefined && node.each === undefined;

/** The condition of each answer that the node declares, and that of its timeout. */
export function declaredWhensOf(node: DagNode | undefined): readonly string[] {
  const answer = passesQuestion(node) ? node?.wait?.answer : undefined;
  if (answer === undefined) return [];
  return answer === 'yes-no'
    ? ['result.ok', '!result.ok', 'timeout']
    : [...answer.map((choice) => `result.choice == ${JSON.stringify(choice)}`), 'timeout'];
}

interface FieldTest {
  readonly path: string;
  readonly value: unknown;
  /** It also holds if the field is missing. */
  readonly isNegated?: true;
}

function testOf(expression: Expression): FieldTest | undefined {
  if (expression.kind === 'path') return { path: expression.names.join('.'), value: true };
  if (expression.kind === 'not' && expression.operand.kind === 'path')
    return { path: expression.operand.names.join('.'), value: false, isNegated: true };
  if (expression.kind !== 'comparison' || !expression.sign.startsWith('==')) return undefined;
  const { left, right } = expression;
  return left.kind === 'path' && right.kind === 'constant'
    ? { path: left.names.join('.'), value: right.value }
    : undefined;
}

function fieldTestOf(when: string): FieldTest | undefined {
  const parsed = parseCondition(when);
  return parsed.ok && 'expression' in parsed.condition
    ? testOf(parsed.condition.expression)
    : undefined;
}

const asksOk = (test: FieldTest | undefined, value: boolean): boolean =>
  test?.path === 'result.ok' && test.value === value;

/**
 * `undefined` if the node is no single wait, or the condition stands for no one outcome.
 * @param whens all conditions of the node, which decide what `else` and a timeout mean
 */
export function waitOutcomeOf(
  node: DagNode | undefined,
  when: string | undefined,
  whens: readonly string[],
): WaitOutcome | undefined {
  if (node?.wait === undefined || node.each !== undefined || when === undefined) return undefined;
  const { answer } = node.wait;
  const ofKind = (kind: string) =>
    whens.filter((candidate) => outputKindOf({ when: candidate }) === kind);
  const kind = outputKindOf({ when });
  if (kind === 'timeout') return LATE;
  const test = fieldTestOf(when);
  if (Array.isArray(answer)) {
    const choice = test?.path === 'result.choice' ? test.value : undefined;
    return typeof choice === 'string'
      ? { kind: 'choice', label: choice, verb: `says ${choice}` }
      : undefined;
  }
  // Without a declared answer, a timeout gives `null`.
  const notYes = answer === undefined && ofKind('timeout').length === 0 ? NO_OR_LATE : NO;
  if (kind === 'else') {
    const tests = ofKind('when').map(fieldTestOf);
    const allAsk = (value: boolean) =>
      tests.length > 0 && tests.every((condition) => asksOk(condition, value));
    if (allAsk(true)) return notYes;
    return answer !== undefined && allAsk(false) ? YES : undefined;
  }
  if (asksOk(test, false)) return test?.isNegated === true ? notYes : NO;
  return asksOk(test, true) ? YES : undefined;
}
