/** The titles and icons of the nodes that the library's blocks without code have made. Pure. */
import type { DagNode } from '@stormglass/core';
import { Diff, Download, Globe, type LucideIcon, Upload } from 'lucide-react';

export type CodeBlockId = 'get' | 'put' | 'add' | 'request';

interface BlockLook {
  readonly title: string;
  readonly icon: LucideIcon;
  /** The stem of its function's name. A node's id has the block's as its stem. */
  readonly function: string;
}

export const BLOCK_LOOKS: Readonly<Record<CodeBlockId, BlockLook>> = {
  get: { title: 'Get a key', icon: Upload, function: 'getKey' },
  put: { title: 'Put a key', icon: Download, function: 'putKey' },
  add: { title: 'Add to a number', icon: Diff, function: 'addToNumber' },
  request: { title: 'HTTP request', icon: Globe, function: 'httpRequest' },
};

export const isCodeBlock = (id: string | undefined): id is CodeBlockId =>
  id !== undefined && Object.hasOwn(BLOCK_LOOKS, id);

const stemOf = (name = ''): string => name.replace(/\d+$/u, '');

/** A node looks like a block for as long as it and its function keep the names that the block gave them. */
export function blockOf(node: DagNode): CodeBlockId | undefined {
  const id = stemOf(node.id);
  return isCodeBlock(id) && BLOCK_LOOKS[id].function === stemOf(node.function) ? id : undefined;
}

/**
 * Such as `Get jar`; `undefined` unless the node is a block.
 * @param isBound whether an edge leads into the port, whose default then says nothing
 */
export function blockTitleOf(
  node: DagNode,
  isBound: (port: string) => boolean,
): string | undefined {
  const block = blockOf(node);
  if (block === undefined) return undefined;
  const [key, url, method] = ['key', 'url', 'method'].map((port) => {
    const value = isBound(port) ? undefined : node.arguments?.[port];
    return typeof value === 'string' ? value : undefined;
  });
  const { title } = BLOCK_LOOKS[block];
  if (url !== undefined && method !== undefined)
    return `${method} ${url.replace(/^\w+:\/\/|[?#].*$/gu, '')}`;
  return title.replace('a key', (words) => key ?? words);
}
