/**
 * The source position at which a node threw in the shown run; none if another version of the code is on
 * screen.
 */
import type { FunctionName, NodeId } from '@stormglass/core';
import { useMemo } from 'react';
import { useNodeRun } from '../../base/document/use-node-run.ts';
import type { SourceProblem } from './source-problem.ts';
import { useRun } from '../../base/backend/run-store.ts';

export function useThrown(
  node: NodeId,
  name: FunctionName,
  shownVersion: number | undefined,
): SourceProblem | undefined {
  const error = useNodeRun(node)?.error;
  const ranVersion = useRun((run) => run.outcome?.functionVersions?.[name]);
  const isOtherCode = ranVersion !== undefined && ranVersion !== shownVersion;
  return useMemo(() => {
    if (error?.line === undefined || error.file !== undefined || isOtherCode) return undefined;
    return {
      message: `${error.name}: ${error.message}`,
      line: error.line,
      column: error.column ?? 1,
    };
  }, [error, isOtherCode]);
}
