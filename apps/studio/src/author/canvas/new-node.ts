/** The command that adds a node. Pure. */
import { calleeOf, type NodeId, type NodePlace } from '@stormglass/core';
import type { CalleeName } from '../../base/document/callees.ts';
import type { Command } from '../../base/document/command.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';

export const APPROVAL = {
  wait: { answer: 'yes-no' as const, timeoutMs: 3 * 24 * 3_600_000, prompt: 'May this go on?' },
};

export function newNode(
  document: DagDocument,
  { preset, ...callee }: CalleeName,
  place: NodePlace,
): { readonly id: NodeId; readonly commands: readonly Command[] } {
  const isApproval = callee.wait?.prompt !== undefined;
  const stem = isApproval ? 'approve' : (preset?.id ?? calleeOf({ id: '', ...callee }));
  const id = unusedNodeId(document, stem);
  const defaults = preset && { arguments: preset.arguments };
  return { id, commands: [{ type: 'add-node', id, ...callee, ...defaults, place }] };
}
