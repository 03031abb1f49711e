/** The changes that *Update the blocks* offers to a DAG whose blocks have older code. Pure. */
import { type DagNode, type FunctionName, type NodeId, sinksOf } from '@stormglass/core';
import { drawingOf, START } from '../../base/blocks/drawing.ts';
import { outdatedCodeOf, type Program } from '../../base/blocks/program.ts';
import { type BlockCode, blockOfSource } from '../../base/document/block-versions.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { respondersOf } from '../../base/document/responders.ts';
import { namesText } from '../../base/text/phrases.ts';

/** A sentence about the cards that get their block's current code, if there are any. */
export function updateLinesOf(
  program: Program,
  getsOtherCode: (node: DagNode) => boolean,
): string[] {
  const { ownerOf } = drawingOf(program);
  const cards = program.nodes
    .filter((node) => outdatedCodeOf(node, program) !== undefined && getsOtherCode(node))
    .map(({ id }) => (ownerOf.get(id) === START ? 'the start' : (ownerOf.get(id) ?? id)));
  if (cards.length === 0) return [];
  return [
    `The older code of ${namesText([...new Set(cards)])} is replaced. The current code may behave differently, so try the draft first.`,
  ];
}

export interface BlockUpdate {
  /** The functions with older code, each with its successor. */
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
