/**
 * Keeps a DAG's `respondWith` in step with its drawing. A block passes data on, so only a *Respond* or code
 * may give an endpoint its response. Pure.
 */
import { type DagShape, type NodeId, sinksOf } from '@stormglass/core';
import { isBlockNode } from './block-functions.ts';
import type { Command } from './command.ts';
import type { DagDocument } from './document.ts';
import { storedFormOf } from './forms.ts';

const respondsOf = ({ nodes }: DagShape): NodeId[] =>
  nodes.flatMap((node) => (storedFormOf(node)?.block === 'respond' ? node.id : []));

function lastCodeOf(dag: DagShape, isBlock = isBlockNode): NodeId[] {
  const sinks = new Set(sinksOf(dag));
  return dag.nodes.flatMap((node) =>
    sinks.has(node.id) && node.wait === undefined && !isBlock(node) ? [node.id] : [],
  );
}

/** The *Respond*s, else the last functions and sub-DAGs; `undefined` for a DAG without blocks. */
export function respondersOf(dag: DagShape, isBlock = isBlockNode): NodeId[] | undefined {
  if (!dag.nodes.some(isBlock)) return undefined;
  return respondsOf(dag).length > 0 ? respondsOf(dag) : lastCodeOf(dag, isBlock);
}

/**
 * The command that belongs to a gesture, if any. A DAG that has had blocks without the setting keeps doing
 * without, and a node that its author has left out stays out.
 */
export function responderCommands(
  before: DagDocument,
  after: DagDocument,
  commands: readonly Command[],
): Command[] {
  if (after.nodes === before.nodes && after.edges === before.edges) return [];
  const { respondWith: listed } = after;
  if (respondsOf(before).length + respondsOf(after).length > 0)
    return [{ type: 'configure', respondWith: respondersOf(after) ?? null }];
  if (commands.some((command) => command.type === 'configure' && command.respondWith !== undefined))
    return [];
  if (listed === undefined) {
    const respondWith = before.nodes.some(isBlockNode) ? undefined : respondersOf(after);
    return respondWith === undefined ? [] : [{ type: 'configure', respondWith }];
  }
  const renamed = (id: NodeId): NodeId =>
    commands.reduce(
      (now, command) => (command.type === 'rename-node' && command.from === now ? command.to : now),
      id,
    );
  const [earlier, kept] = [new Set(sinksOf(before).map(renamed)), new Set(listed.map(renamed))];
  const hadBlocks = before.nodes.some(isBlockNode);
  const last = hadBlocks ? lastCodeOf(after) : respondersOf(after);
  const added = new Set(last?.filter((id) => !earlier.has(id)));
  const respondWith = sinksOf(after).filter((id) => kept.has(id) || added.has(id));
  // The setting has come with the first block, and goes with the last.
  if (hadBlocks && !after.nodes.some(isBlockNode) && last?.every((id) => respondWith.includes(id)))
    return [{ type: 'configure', respondWith: null }];
  const isSame =
    respondWith.length === listed.length && respondWith.every((id) => listed.includes(id));
  return isSame ? [] : [{ type: 'configure', respondWith }];
}
