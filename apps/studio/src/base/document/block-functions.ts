/** Knows a block's node by the name of its function. Pure. */
import type { DagNode } from '@stormglass/core';
import { FORM_FUNCTIONS, storedFormOf } from './forms.ts';

export type CodeBlockId = 'get' | 'put' | 'add' | 'request' | 'receive';

interface Stems {
  readonly plain: string;
  /** The name of the function that fills in fields, if that is another one. */
  readonly withFields?: string;
}

/** The function of a new start. Unlike the released one, it checks the request's fields. */
export const START_FUNCTION = 'blockStart';

/** A number follows the stem if a function with other code has the name. */
const BLOCK_STEMS: Readonly<Record<CodeBlockId, Stems>> = {
  get: { plain: 'getKey', withFields: 'getKeyByFields' },
  put: { plain: 'putKey', withFields: 'putKeyByFields' },
  add: { plain: 'addToNumber' },
  request: { plain: 'httpRequest' },
  receive: { plain: 'requestFields' },
};

const isCodeBlock = (id: string | undefined): id is CodeBlockId =>
  id !== undefined && Object.hasOwn(BLOCK_STEMS, id);

export const stemOf = (name = ''): string => name.replace(/\d+$/u, '');

/**
 * The released blocks have a port for each value. A node looks like one for as long as its function keeps
 * the name that the block gave it.
 */
export function blockOf(node: Pick<DagNode, 'function'>): CodeBlockId | undefined {
  const stem = stemOf(node.function);
  if (stem === START_FUNCTION) return 'receive';
  return Object.keys(BLOCK_STEMS)
    .filter(isCodeBlock)
    .find((id) => BLOCK_STEMS[id].plain === stem || BLOCK_STEMS[id].withFields === stem);
}

/** Whether it is a block, with a form or of an earlier release. */
export const isBlockNode = (node: DagNode): boolean =>
  blockOf(node) !== undefined || storedFormOf(node) !== undefined;

/** Whether a function is named as a block's, of either kind. Only its source tells whether it is one. */
export const hasBlockName = (name: string): boolean =>
  blockOf({ function: name }) !== undefined || Object.values(FORM_FUNCTIONS).includes(stemOf(name));
