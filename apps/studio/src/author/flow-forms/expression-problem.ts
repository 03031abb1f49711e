/**
 * The server's error or warning for one typed condition or part, unless that is published.
 */
import { type DagEdge, type DagNode, findConditionWarnings, validateDag } from '@stormglass/core';
import { documentStore } from '../../base/document/document-store.ts';
import type { NodeOptions } from '../../base/document/document.ts';
import type { Output } from '../../base/document/outputs.ts';
import { longExpression } from '../../base/text/conditions.ts';

export interface ExpressionProblem {
  readonly reason: string;
  /** The position in the text, from 0. */
  readonly at: number;
  /** The condition runs, but probably not as meant. */
  readonly isWarning?: true;
}

/** Whether the text cannot be kept. */
export const isRefusal = (problem: ExpressionProblem | string | undefined): boolean =>
  typeof problem === 'object' ? problem.isWarning !== true : problem !== undefined;

const problemsOf = (nodes: readonly DagNode[], edges: readonly DagEdge[]) =>
  [
    ...validateDag({ nodes, edges }, () => undefined),
    ...findConditionWarnings({ nodes, edges }, documentStore.getState().saved?.document).map(
      (error) => ({
        ...error,
        isWarning: true as const,
      }),
    ),
  ].filter((problem) => problem.type === 'invalid-condition');

export const outputProblem = (output: Output, field: keyof Output): ExpressionProblem | undefined =>
  problemsOf([], [{ from: 'a', to: 'b', ...output }]).find((problem) => problem.field === field);

export const optionsProblem = (options: NodeOptions): ExpressionProblem | undefined =>
  problemsOf([{ ...options, id: 'a', function: 'f' }], [])[0];

/** The text as it is typed, unless it is refused only for being written as the canvas shows it. */
export function typedExpression(output: Output, field: keyof Output, text: string): string {
  const isRefused = (one: string) => isRefusal(outputProblem({ ...output, [field]: one }, field));
  const long = longExpression(text);
  return isRefused(text) && outputProblem({ ...output, [field]: long }, field) === undefined
    ? long
    : text;
}
