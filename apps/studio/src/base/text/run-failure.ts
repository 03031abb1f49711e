/**
 * How a run failed: the problem, the node, and the place in the user's own source. Pure.
 */
import {
  type InvocationStatus,
  type InvocationSummary,
  type NodeRun,
  thrownError,
} from '@stormglass/contract';
import type { NodeId, ThrownError } from '@stormglass/core';
import stripAnsi from 'strip-ansi';

export interface RunFailure {
  /** The slug of the problem. */
  readonly type: string;
  readonly detail: string;
  readonly node?: NodeId | undefined;
  readonly function?: string | undefined;
  /** The error that the user's code threw. */
  readonly thrown?:
    | (Omit<ThrownError, 'stack'> & { readonly stack?: string | undefined })
    | undefined;
  /** One of the function's files, if the position is not in its source. */
  readonly file?: string | undefined;
  /** 1-based position in the user's source. */
  readonly line?: number | undefined;
  readonly column?: number | undefined;
}

export function runFailureOf(
  summary: InvocationSummary | undefined,
  outcome: InvocationStatus | undefined,
  nodes: ReadonlyMap<NodeId, NodeRun>,
): RunFailure | undefined {
  const problem = outcome?.error;
  // A cancellation is not a failure.
  if (problem?.type === 'cancelled') return undefined;
  if (summary?.status !== 'failed' && problem === undefined) return undefined;
  // If several nodes failed, report the one that ended the run.
  const node = textOf(problem?.['node']) ?? summary?.error?.node;
  const failed = [...nodes.values()]
    .flatMap((run) => [run, ...(run.nested?.values() ?? [])])
    .find((run) => run.status === 'failed' && run.node === (node ?? run.node));
  // Prefer the problem, which exists even without a trace. The event arrives earlier and is the fallback.
  const reported = thrownError.safeParse(problem?.['error']).data;
  const error = reported ?? failed?.error;
  const type = problem?.type ?? summary?.error?.type ?? failed?.error?.type ?? 'failed';
  return {
    type,
    detail: problem?.detail ?? summary?.error?.detail ?? error?.message ?? 'The run failed.',
    node: node ?? failed?.node,
    function: failed?.function ?? textOf(problem?.['function']),
    // An endpoint that answers 400 for a block's field has given the run another type.
    thrown: type === 'function-failed' || reported?.code === 'bad-field' ? error : undefined,
    file: error?.file,
    line: error?.line ?? numberOf(problem?.['line']),
    column: error?.column ?? numberOf(problem?.['column']),
  };
}

export const failureHeadline = ({ type, thrown }: RunFailure): string =>
  thrown === undefined ? type.replaceAll('-', ' ') : stripAnsi(`${thrown.name}: ${thrown.message}`);

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? value : undefined;

const numberOf = (value: unknown): number | undefined =>
  typeof value === 'number' ? value : undefined;
