/**
 * Finds the part of the shown run that belongs to a node of the open document.
 */
import type { NodeRun } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { type RunState, useRun } from '../backend/run-store.ts';
import { skipCause } from '../text/skip-cause.ts';
import { documentOf, documentStore, hasUnsavedChanges, useOpenDocument } from './document-store.ts';
import { idsOverTime } from './node-renames.ts';

/** The node may have been renamed in the editor since it ran. */
export function runOfNode({ nodes }: RunState, node: NodeId): NodeRun | undefined {
  if (nodes.size === 0 || nodes.has(node)) return nodes.get(node);
  return nodes.get(
    idsOverTime(documentStore.getState().history, node).find((id) => nodes.has(id)) ?? node,
  );
}

export const useNodeRun = (node: NodeId | undefined): NodeRun | undefined =>
  useRun((state) => (node === undefined ? undefined : runOfNode(state, node)));

/** Names conditions only while the open document is the version that ran, since an edit may change them. */
export function useSkipCause({ skipped }: NodeRun): string | undefined {
  const open = useOpenDocument((now) => skipped && now);
  return useRun(({ summary, nodes }) =>
    skipped && open && !hasUnsavedChanges(open) && open.saved?.version === summary?.dagVersion
      ? skipCause(skipped, documentOf(open).edges, (node) => nodes.get(node)?.status)
      : undefined,
  );
}
