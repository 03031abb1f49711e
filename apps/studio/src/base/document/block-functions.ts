/** Knows a block's node by the name of its function. Pure. */
import type { DagNode } from '@stormglass/core';
import { FORM_FUNCTIONS, storedFormOf } from './forms.ts';

/** The function of the node `request`, which checks a request and gives its fields. */
export const START_FUNCTION = 'blockStart';

/** A stored start may have this name. Its code checks nothing, until the blocks are updated. */
const UNCHECKED_START_FUNCTION = 'requestFields';

/** A number follows the stem if a function with other code has the name. */
export const stemOf = (name = ''): string => name.replace(/\d+$/u, '');

export const isStartNode = (node: Pick<DagNode, 'function'>): boolean =>
  [START_FUNCTION, UNCHECKED_START_FUNCTION].includes(stemOf(node.function));

export const isBlockNode = (node: DagNode): boolean =>
  isStartNode(node) || storedFormOf(node) !== undefined;

/** Whether a function is named as a block's. Only its source tells whether it is one. */
export const hasBlockName = (name: string): boolean =>
  isStartNode({ function: name }) || Object.values(FORM_FUNCTIONS).includes(stemOf(name));
