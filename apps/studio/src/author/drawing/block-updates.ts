/** The changes that *Update the blocks* offers to a DAG that an earlier release has drawn. Pure. */
import { type DagNode, type FunctionName, type NodeId, sinksOf } from '@stormglass/core';
import { drawingOf, START } from '../../base/blocks/drawing.ts';
import { outdatedCodeOf, type Program } from '../../base/blocks/program.ts';
import { type BlockCode, blockOfSource } from '../../base/document/block-versions.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { respondersOf } from '../../base/document/responders.ts';
import { namesText } from '../../base/text/phrases.ts';

const READS =
  'keeps every digit of a long id, reads a response in its charset, and keeps a body that is no JSON';
const LISTS = 'takes fields inside lists';

/** The differences between today's code and that of an earlier release, given the same settings. */
const DIFFERENCES: Readonly<Partial<Record<BlockCode, string>>> = {
  request: `${READS}. It also ${LISTS}`,
  'plain-request': READS,
  'put-by-fields': LISTS,
  add: 'fails on a long id, which it would round',
  'form-row':
    'also runs an item whose id is repeated or missing, and names the block at which an item fails',
};

/** Today's box hands the server each item under the key `id`, and a retry cannot change a list's key. */
function differenceOf(code: BlockCode, { eachKey = 'id' }: DagNode): string | undefined {
  return code === 'form-row' && eachKey !== 'id'
    ? `${DIFFERENCES[code]}. It may refuse the retry of a run that has already failed in this box, so retry such runs first`
    : DIFFERENCES[code];
}

/** One sentence for each kind of outdated code among the updated nodes, with its difference. */
export function differenceLinesOf(
  program: Program,
  isUpdated: (node: DagNode) => boolean,
): string[] {
  const { ownerOf } = drawingOf(program);
  const updated = program.nodes.flatMap((node) => {
    const code = outdatedCodeOf(node, program);
    if (code === undefined || !isUpdated(node)) return [];
    const owner = ownerOf.get(node.id) ?? node.id;
    return { card: owner === START ? 'the start' : owner, difference: differenceOf(code, node) };
  });
  const differing = new Set(updated.flatMap(({ card, difference }) => (difference ? card : [])));
  const told = updated.filter(({ card, difference }) => difference ?? !differing.has(card));
  return Array.from(
    Map.groupBy(told, ({ difference }) => difference),
    ([difference = 'behaves as before, and knows the new settings', group]) =>
      `The new code of ${namesText([...new Set(group.map(({ card }) => card))])} ${difference}.`,
  );
}

export interface BlockUpdate {
  /** The functions with a release's code, each with its successor. */
  readonly functions: ReadonlyMap<FunctionName, BlockCode>;
  /** Absent unless a block's result can still be taken for a response. */
  readonly respondWith: NodeId[] | undefined;
}

/** `undefined` if nothing is to be updated. Code that a user has changed is no block. */
export function blockUpdateOf(
  document: DagDocument,
  sourceOf: (name: FunctionName) => string | undefined,
): BlockUpdate | undefined {
  const known = new Map(
    Array.from(new Set(document.nodes.flatMap((node) => node.function ?? [])), (name) => {
      const source = sourceOf(name);
      return [name, source === undefined ? undefined : blockOfSource(source)];
    }),
  );
  const functions = new Map(
    [...known].flatMap(([name, block]) =>
      block?.isCurrent === false ? [[name, block.code] as const] : [],
    ),
  );
  const isBlock = (node: DagNode): boolean => known.get(node.function ?? '') !== undefined;
  const sinks = new Set(sinksOf(document));
  const passesDataOn = document.nodes.some((node) => sinks.has(node.id) && isBlock(node));
  const isDue = document.respondWith === undefined && (passesDataOn || functions.size > 0);
  const respondWith = isDue ? respondersOf(document, isBlock) : undefined;
  return functions.size === 0 && respondWith === undefined ? undefined : { functions, respondWith };
}
