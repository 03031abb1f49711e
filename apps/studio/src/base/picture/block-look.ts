/** The names that the nodes of blocks get. Pure. */
import type { DagNode } from '@stormglass/core';
import { type CodeBlockId, stemOf } from '../document/block-functions.ts';
import { templateOfPort } from '../document/templates.ts';
import { looksRandom } from '../text/looks-random.ts';

export { blockOf, type CodeBlockId, isCodeBlock } from '../document/block-functions.ts';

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

/** A node's name is shown everywhere, so it must not begin a token. */
const isIdOrToken = (segment: string): boolean =>
  looksRandom(segment) || /^(?=.*\d)[A-Z\d]{5,}$/u.test(segment);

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
  const last = path.findLast((segment) => /[A-Za-z]/u.test(segment) && !isIdOrToken(segment));
  const named = last ?? host.split('.').at(-2)?.replace(/^\d+$/u, '') ?? '';
  const verb = wordsIn(textOf('method')).join('').toLowerCase().slice(0, 7) || 'send';
  return `${verb}-${subjectOf(wordsIn(named)) || 'url'}`;
}

/** Whether the node still has the name that its block gave it. */
export const hasBlockName = (node: DagNode, block: CodeBlockId): boolean =>
  stemOf(node.id) === stemOf(blockNameOf(block, node.arguments));
