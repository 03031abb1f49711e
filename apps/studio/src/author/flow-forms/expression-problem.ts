/**
 * Asks core what the server would say to one typed condition or part. It takes those of the published DAG.
 */
import { type DagEdge, type DagNode, mistakesIn, validateStoredDag } from '@stormglass/core';
import { documentStore } from '../../base/document/document-store.ts';
import type { NodeOptions } from '../../base/document/document.ts';
import type { Output } from '../../base/document/outputs.ts';

export interface ExpressionProblem {
  readonly reason: string;
  /** The position in the text, from 0. */
  readonly at: number;
}

const problemsOf = (nodes: readonly DagNode[], edges: readonly DagEdge[]) =>
  [
    ...validateStoredDag({ nodes, edges }, () => undefined),
    ...mistakesIn({ nodes, edges }, documentStore.getState().saved?.document),
  ].filter((problem) => problem.type === 'invalid-condition');

export const outputProblem = (output: Output, field: keyof Output): ExpressionProblem | undefined =>
  problemsOf([], [{ from: 'a', to: 'b', ...output }]).find((problem) => problem.field === field);

export const optionsProblem = (options: NodeOptions): ExpressionProblem | undefined =>
  problemsOf([{ ...options, id: 'a', function: 'f' }], [])[0];
