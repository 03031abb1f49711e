/**
 * Finds the part of the shown run that belongs to a node of the open document.
 */
import type { NodeRun } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import { type RunState, useRun } from '../backend/run-store.ts';
import { type OutcomeLabel, skipCause } from '../text/skip-cause.ts';
import { keepingLast } from '../ui/keeping-last.ts';
import {
  documentOf,
  documentStore,
  hasUnsavedChanges,
  type OpenDocument,
  useOpenDocument,
} from './document-store.ts';
import { toDagBody } from './document.ts';
import { isRecord } from './stored-document.ts';
import { isInvokedCard, runOfCard } from './invoked-calls.ts';
import { idsOverTime } from './node-renames.ts';

/** The node may have been renamed in the editor since it ran. */
export function runOfNode({ nodes }: RunState, node: NodeId): NodeRun | undefined {
  if (nodes.size === 0 || nodes.has(node) || isInvokedCard(node)) return runOfCard(nodes, node);
  return nodes.get(
    idsOverTime(documentStore.getState().history, node).find((id) => nodes.has(id)) ?? node,
  );
}

export const useNodeRun = (node: NodeId | undefined): NodeRun | undefined =>
  useRun((state) => (node === undefined ? undefined : runOfNode(state, node)));

function hasEdgesOfRun(
  open: OpenDocument,
  version: number | undefined,
  outcome: RunState['outcome'],
): boolean {
  const drafted = outcome?.draft?.['dag'];
  return isRecord(drafted)
    ? JSON.stringify(drafted['edges']) === JSON.stringify(toDagBody(documentOf(open)).edges)
    : !hasUnsavedChanges(open) && open.saved?.version === version;
}

const sharedHasEdges = keepingLast(hasEdgesOfRun);

/** Whether the shown run had the document's edges. Each edge asks, so the last answer is kept. */
export function useHasEdgesOfRun(): boolean {
  const [version, outcome] = [
    useRun((run) => run.summary?.dagVersion),
    useRun((run) => run.outcome),
  ];
  return useOpenDocument((open) => sharedHasEdges(open, version, outcome));
}

/**
 * Names conditions only while the open document is the version that ran, since an edit may change them.
 * @param ranEdges those of the DAG as it ran, where the screen has them in place of a document
 */
export function useSkipCause(
  { skipped }: NodeRun,
  labelOf: OutcomeLabel,
  ranEdges?: readonly DagEdge[],
): string | undefined {
  const open = useOpenDocument((now) => skipped && now);
  return useRun(({ summary, outcome, nodes }) => {
    const edges =
      ranEdges ??
      (open && hasEdgesOfRun(open, summary?.dagVersion, outcome)
        ? documentOf(open).edges
        : undefined);
    const drawn = ranEdges === undefined ? open && documentOf(open).nodes : undefined;
    return (
      skipped &&
      edges &&
      skipCause(skipped, edges, (node) => nodes.get(node)?.status, drawn, labelOf)
    );
  });
}
