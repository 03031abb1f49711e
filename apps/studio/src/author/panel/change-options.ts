/** Changes some options of a node, and keeps the others. */
import type { DagNode } from '@stormglass/core';
import { performGesture } from '../../base/document/document-store.ts';
import { type NodeOptions, optionsOf } from '../../base/document/document.ts';
import { typeGesture } from '../../base/document/typed-gesture.ts';

/** @param how the keystrokes of one field make one undo step */
export function changeOptions(
  node: DagNode,
  subject: string,
  changed: NodeOptions,
  how: 'typed' | 'once' = 'typed',
): void {
  (how === 'typed' ? typeGesture : performGesture)(`Change the ${subject} of ${node.id}`, {
    type: 'set-options',
    id: node.id,
    options: { ...optionsOf(node), ...changed },
  });
}
