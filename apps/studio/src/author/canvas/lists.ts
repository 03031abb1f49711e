/** Sending a list through a node item by item. Pure. */
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey, optionsOf } from '../../base/document/document.ts';
import { drawCommands, isDashed, linesOf } from '../../base/document/lines.ts';
import { firstOutputOf } from '../../base/document/outputs.ts';
import { listsIn } from '../fields/fields.ts';

/**
 * Whether the edge is known to bring a list to a node that could run for each item.
 * @param known its source's last result. Without it only the result of a node with `each` is a list.
 */
export function bringsList(
  { nodes }: DagDocument,
  edge: DagEdge,
  known: { readonly result: unknown } | undefined,
): boolean {
  const { from, to, parameter, value = 'result' } = edge;
  const [source, target] = [from, to].map((id) => nodes.find((node) => node.id === id));
  if (parameter === undefined || target === undefined) return false;
  if ((target.each ?? target.repeat ?? target.wait) !== undefined) return false;
  if (known !== undefined) return listsIn(known.result).includes(value);
  return value === 'result' && source?.each !== undefined;
}

export interface ListChoice {
  readonly port: string;
  /** `undefined` if the caller gives the list. */
  readonly from: NodeId | undefined;
  /** The part of that node's result. */
  readonly value: string;
}

export const eachCommand = (node: DagNode, each: string): Command => ({
  type: 'set-options',
  id: node.id,
  options: { ...optionsOf(node), each },
});

/** Edges from the list's node to the port keep their conditions. Another source replaces all edges there. */
export function listCommands(
  document: DagDocument,
  node: DagNode,
  { port, from, value }: ListChoice,
): Command[] {
  const before = document.edges.filter(({ to, parameter }) => to === node.id && parameter === port);
  const isKept = before.some((edge) => edge.from === from);
  const withList = (edge: DagEdge): DagEdge => {
    if (edge.from !== from || isDashed(edge)) return edge;
    const { value: _value, ...whole } = edge;
    return value === 'result' ? whole : { ...whole, value };
  };
  const source = from === undefined ? undefined : { node: from, ...firstOutputOf(document, from) };
  const drawn =
    source === undefined ? [] : linesOf(document, source, { node: node.id, parameter: port });
  return [
    { type: 'remove', nodes: [], edges: before.map(edgeKey) },
    ...(isKept
      ? before.map((edge): Command => ({ type: 'connect', edge: withList(edge) }))
      : drawCommands(drawn.map(withList))),
    eachCommand(node, port),
  ];
}
