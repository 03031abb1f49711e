/** A DAG with the sources of those of its functions that are known. Pure. */
import type { DagEdge, DagNode, Intent } from '@stormglass/core';
import { type BlockCode, blockOfSource } from '../document/block-versions.ts';

export interface Program {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
  /** A function whose source is here counts as a block only if that is a block's. Others count by name. */
  readonly functions?: readonly { readonly name: string; readonly source: string }[] | undefined;
  readonly intents?: readonly Intent[] | undefined;
}

const known = new WeakMap<object, ReturnType<typeof blockOfSource>>();

/** `unloaded` if the program lacks the source, and `undefined` if that is no block's. */
function blockCodeOf(node: DagNode, { functions }: Pick<Program, 'functions'>) {
  const found = functions?.find(({ name }) => name === node.function);
  if (found === undefined) return 'unloaded';
  if (!known.has(found)) known.set(found, blockOfSource(found.source));
  return known.get(found);
}

/** The name of the node's code, if that is a block's, but not its current code. */
export function outdatedCodeOf(
  node: DagNode,
  program: Pick<Program, 'functions'>,
): BlockCode | undefined {
  const found = blockCodeOf(node, program);
  return typeof found === 'object' && !found.isCurrent ? found.code : undefined;
}

export const hasOwnCode = (node: DagNode, program: Pick<Program, 'functions'>): boolean =>
  blockCodeOf(node, program) === undefined;
