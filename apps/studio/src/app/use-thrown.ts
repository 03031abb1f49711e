/**
 * Where a node's code threw in the run that is shown. It is said about the code that ran: a newer
 * version of the function may be right.
 */
import type { FunctionName, NodeId } from '@stormglass/core';
import { useMemo } from 'react';
import type { SourceProblem } from '../editor/source-problem.ts';
import { useNodeRun, useRun } from '../run/run-store.ts';

export function useThrown(
  node: NodeId,
  name: FunctionName,
  shownVersion: number | undefined,
): SourceProblem | undefined {
  const error = useNodeRun(node)?.error;
  const ranVersion = useRun((run) => run.outcome?.functionVersions?.[name]);
  const isOtherCode = ranVersion !== undefined && ranVersion !== shownVersion;
  return useMemo(() => {
    if (error?.line === undefined || isOtherCode) return undefined;
    return {
      message: `${error.name}: ${error.message}`,
      line: error.line,
      column: error.column ?? 1,
    };
  }, [error, isOtherCode]);
}
