/**
 * The few packages whose build for browsers lacks what functions need of them.
 */
import { existsSync } from 'node:fs';

/** By the ending of a file for browsers, the ending of the one for Node. */
const FOR_NODE: readonly (readonly [RegExp, string])[] = [
  // It needs a page's DOMParser.
  [/(?<=\/@aws-sdk\/xml-builder\/dist-es\/xml-parser)\.browser\.js$/u, '.js'],
  // It cannot check a webhook synchronously.
  [/(?<=\/stripe\/\w+\/stripe\.(?:esm|cjs))\.worker\.js$/u, '.node.js'],
];

/** The file to bundle for the one that a package offers to browsers. */
export function bestBuildOf(id: string): string {
  const other = FOR_NODE.reduce((path, [ending, forNode]) => path.replace(ending, forNode), id);
  return other !== id && existsSync(other) ? other : id;
}

export const isAwsSettings = (id: string): boolean =>
  /\/@aws-sdk\/client-[^/]+\/dist-es\/runtimeConfig\.browser\.js$/u.test(id);
