/** The outcomes of a wait, such as Yes and No, and the conditions that stand for them. Pure. */
import {
  type DagNode,
  type Expression,
  isQuestion,
  parseCondition,
  type Wait,
} from '@stormglass/core';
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
const LATE: WaitOutcome = { kind: 'timeout', label: 'Timed out', verb: 'times out' };

export type WaitKind = 'approval' | 'choices' | 'time' | 'value';

export function waitKindOf({ answer, prompt, timeoutMs }: Wait): WaitKind {
  if (answer !== undefined) return answer === 'yes-no' ? 'approval' : 'choices';
  return prompt === undefined && timeoutMs !== undefined ? 'time' : 'value';
}

/**
 * Whether the node is a wait that fails when it times out, unless it has a line for that.
 * @param lines those that leave the node. A condition that does not parse yet is ignored
 */
export function asksQuestion(
  node: DagNode,
  lines: readonly { readonly when?: string | undefined }[],
): boolean {
  const edges = lines.flatMap(({ when }) =>
    when !== undefined && parseCondition(when).ok ? { from: node.id, to: node.id, when } : [],
  );
  const path = node.each === undefined ? node.id : `${node.id}[0]`;
  return isQuestion({ nodes: [node], edges }, path, () => undefined);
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
}

function testOf(expression: Expression): FieldTest | undefined {
  if (expression.kind === 'path') return { path: expression.names.join('.'), value: true };
  if (expression.kind === 'not' && expression.operand.kind === 'path')
    return { path: expression.operand.names.join('.'), value: false };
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
 * @param whens all conditions of the node, which decide what `else` means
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
  if (kind === 'else') {
    const tests = ofKind('when').map(fieldTestOf);
    const allAsk = (value: boolean) =>
      tests.length > 0 && tests.every((condition) => asksOk(condition, value));
    if (allAsk(true)) return NO;
    return answer !== undefined && allAsk(false) ? YES : undefined;
  }
  if (asksOk(test, false)) return NO;
  return asksOk(test, true) ? YES : undefined;
}
