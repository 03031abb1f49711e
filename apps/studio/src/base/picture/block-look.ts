/** The library's blocks without code: their functions and icons, and the names of their nodes. Pure. */
import type { DagNode } from '@stormglass/core';
import { Diff, Download, Globe, Inbox, type LucideIcon, Upload } from 'lucide-react';
import { templateOfPort } from '../document/templates.ts';

export type CodeBlockId = 'get' | 'put' | 'add' | 'request' | 'receive';

interface BlockLook {
  readonly title: string;
  readonly icon: LucideIcon;
  /** The stem of its function's name. */
  readonly function: string;
  /** The same for the function that fills in fields, if that is another one. */
  readonly withFields?: string;
}

export const BLOCK_LOOKS: Readonly<Record<CodeBlockId, BlockLook>> = {
  get: { title: 'Get a key', icon: Upload, function: 'getKey', withFields: 'getKeyByFields' },
  put: { title: 'Put a key', icon: Download, function: 'putKey', withFields: 'putKeyByFields' },
  add: { title: 'Add to a number', icon: Diff, function: 'addToNumber' },
  request: { title: 'HTTP request', icon: Globe, function: 'httpRequest' },
  receive: { title: 'Fields of a request', icon: Inbox, function: 'requestFields' },
};

export const isCodeBlock = (id: string | undefined): id is CodeBlockId =>
  id !== undefined && Object.hasOwn(BLOCK_LOOKS, id);

const stemOf = (name = ''): string => name.replace(/\d+$/u, '');

/** A node looks like a block for as long as its function keeps the name that the block gave it. */
export function blockOf(node: Pick<DagNode, 'function'>): CodeBlockId | undefined {
  const stem = stemOf(node.function);
  return Object.keys(BLOCK_LOOKS)
    .filter(isCodeBlock)
    .find((id) => BLOCK_LOOKS[id].function === stem || BLOCK_LOOKS[id].withFields === stem);
}

/** With its verb and a number, the name still fits its node. */
const SUBJECT_LENGTH_MAX = 14;

const wordsIn = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .match(/[A-Za-z\d_]+/gu) ?? [];

/** The last words that fit, since keys and paths differ at their end. */
function subjectOf(words: readonly string[]): string {
  const fitting = words.filter((_, at) => words.slice(at).join('-').length <= SUBJECT_LENGTH_MAX);
  return fitting.join('-') || (words.at(-1) ?? '').slice(0, SUBJECT_LENGTH_MAX);
}

/** The id that a block's node gets, such as `put-order` or `post-charge`. It is the node's only name. */
export function blockNameOf(block: CodeBlockId, fixed: DagNode['arguments']): string {
  if (block === 'receive') return 'request';
  const textOf = (port: string): string => {
    const template = templateOfPort({ id: '', function: '', arguments: fixed }, port);
    const parts = template !== undefined && 'text' in template ? template.text : [];
    return parts.filter((part) => typeof part === 'string').join('');
  };
  if (block !== 'request')
    return [block, subjectOf(wordsIn(textOf('key')))].filter(Boolean).join('-');
  const [host = '', ...path] = textOf('url')
    .replaceAll(/^\w+:\/\/|[?#].*$/gu, '')
    .split('/');
  const last = path.findLast((segment) => /[A-Za-z]/u.test(segment));
  const named = last ?? host.split('.').at(-2)?.replace(/^\d+$/u, '') ?? '';
  const verb = wordsIn(textOf('method')).join('').toLowerCase().slice(0, 7) || 'send';
  return `${verb}-${subjectOf(wordsIn(named)) || 'url'}`;
}

/** Whether the node still has the name that its block gave it. */
export const hasBlockName = (node: DagNode, block: CodeBlockId): boolean =>
  stemOf(node.id) === stemOf(blockNameOf(block, node.arguments));
