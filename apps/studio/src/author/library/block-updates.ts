/** The changes that *Update the blocks* offers to a DAG that an earlier release has drawn. Pure. */
import { type DagNode, type FunctionName, type NodeId, sinksOf } from '@stormglass/core';
import { type BlockCode, blockOfSource } from '../../base/document/block-versions.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { respondersOf } from '../../base/document/responders.ts';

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
