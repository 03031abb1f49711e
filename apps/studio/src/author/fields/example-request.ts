/** The example of a request, which the form of a run keeps for the block that takes requests apart. Pure. */
import { type DagNode, parseJsonText } from '@stormglass/core';
import { fieldId, type Texts } from '../../base/document/run-form-store.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { isStartNode } from '../../base/document/block-functions.ts';

/** The example's body as JSON text. `undefined` for any other node, and without an example. */
export function exampleOf(node: DagNode | undefined, texts: Texts | undefined): string | undefined {
  if (node === undefined || !isStartNode(node)) return undefined;
  const parsed = parseJsonText(texts?.get(fieldId(node.id, 'request')) ?? '');
  return parsed.ok && isRecord(parsed.value) ? JSON.stringify(parsed.value['body']) : undefined;
}
