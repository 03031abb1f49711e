/**
 * Applies core's `canConnect` to a document, to explain why a connection is refused.
 */
import type { FunctionSummary } from '@stormglass/contract';
import { canConnect, type DagEdge, type FunctionOf, type NodeId } from '@stormglass/core';
import type { DagDocument } from '../document/document.ts';

export interface Refusal {
  readonly reason: string;
  /** Nodes along the existing edges that the new one would close into a loop, in order; or none. */
  readonly path: readonly NodeId[];
}

type Functions = ReadonlyMap<string, FunctionSummary> | undefined;

const functionOf =
  (functions: Functions): FunctionOf =>
  (name) => {
    const summary = functions?.get(name);
    if (summary === undefined) return undefined;
    const optional = new Set(summary.optional);
    return {
      parameters: summary.parameters.map((parameter) => ({
        name: parameter,
        required: !optional.has(parameter),
      })),
    };
  };

export function refusalOf(
  document: DagDocument,
  functions: Functions,
  edge: DagEdge,
): Refusal | undefined {
  const verdict = canConnect(document, functionOf(functions), edge);
  if (verdict.ok) return undefined;
  const [first, ...rest] = verdict.cycle ?? [];
  return { reason: verdict.reason, path: first === undefined ? [] : [...rest, first] };
}
