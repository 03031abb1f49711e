/** The selected output, and the way to its field. */
import type { NodeId } from '@stormglass/core';
import { getDocument } from '../../base/document/document-store.ts';
import type { DagDocument } from '../../base/document/document.ts';
import type { LinkSource } from '../../base/document/lines.ts';
import { type Output, outputId, outputsOf } from '../../base/document/outputs.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import {
  type Selection,
  selectionStore,
  selectOutput,
} from '../../base/document/selection-store.ts';
import { interact } from './interaction-store.ts';
import { clearPlace } from './placement.ts';
import type { BlockId } from '../library/blocks.ts';

/** `undefined` also if an undo has taken the output away. */
export function selectedOutput(
  document: DagDocument = getDocument(),
  { selectedNode, output }: Selection = selectionStore.getState(),
): Output | undefined {
  if (selectedNode === undefined || output === undefined) return undefined;
  return outputsOf(document, selectedNode).find((one) => outputId(one) === output);
}

/** Opens the field of the condition, or of the part if there is no condition to type. */
export function editOutput(node: NodeId, output: Output): void {
  const field = ['when', 'error'].includes(outputKindOf(output)) ? 'when' : 'value';
  selectOutput(node, outputId(output));
  interact({ kind: 'editing-output', node, output, field });
}

/** The place beside an output's node for a new node, and the link to that. */
export function atOutput(source: LinkSource) {
  const place = getDocument().places.get(source.node) ?? { x: 0, y: 0 };
  return { link: { ...source, kind: 'result' } as const, place: clearPlace(getDocument(), place) };
}

/** A node that is added while an output is selected goes beside that, connected. */
export function atSelectedOutput() {
  const { selectedNode: node = '' } = selectionStore.getState();
  const output = selectedOutput();
  return output && atOutput({ node, ...output });
}

/** *Add to a number* and *Put a key* need a value. Unless dragged, they take the selected function's. */
export function behindSelected(block: BlockId | undefined) {
  const { nodes, places } = getDocument();
  const node = nodes.find(({ id }) => id === selectionStore.getState().selectedNode);
  const place = places.get(node?.id ?? '');
  if ((block !== 'add' && block !== 'put') || node?.function === undefined || place === undefined)
    return undefined;
  return {
    link: { kind: 'result', node: node.id } as const,
    place: clearPlace(getDocument(), place),
  };
}
