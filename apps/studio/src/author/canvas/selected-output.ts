/** The selected output, and the way to its field. */
import type { NodeId } from '@stormglass/core';
import { getDocument } from '../../base/document/document-store.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { type Output, outputId, outputsOf } from '../../base/document/outputs.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import {
  type Selection,
  selectionStore,
  selectOutput,
} from '../../base/document/selection-store.ts';
import { interact } from './interaction-store.ts';
import { clearPlace } from './placement.ts';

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

/** A node that is added while an output is selected goes beside that, connected. */
export function atSelectedOutput() {
  const { selectedNode: node = '' } = selectionStore.getState();
  const [output, place] = [selectedOutput(), getDocument().places.get(node)];
  if (output === undefined || place === undefined) return undefined;
  const link = { kind: 'result', node, ...output } as const;
  return { link, place: clearPlace(getDocument(), place) };
}
