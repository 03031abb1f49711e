/**
 * Turns an edge that would close a cycle into `repeat`: on its one node, or on a sub-DAG of its nodes. Pure.
 */
import { type DagEdge, type DagName, type NodeId, openPorts, type Repeat } from '@stormglass/core';
import { partOf } from '../canvas/clipboard.ts';
import { calleeKey, type Callees, signatureIn } from '../../base/document/callees.ts';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey, optionsOf } from '../../base/document/document.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { groupCommands } from './group-plan.ts';
import { blockRefusal } from './block-refusal.ts';

function reached(start: NodeId, edges: readonly DagEdge[], near: 'from' | 'to'): Set<NodeId> {
  const nodes = new Set([start]);
  for (const node of nodes)
    for (const edge of edges)
      if (edge[near] === node) nodes.add(near === 'from' ? edge.to : edge.from);
  return nodes;
}

/** The nodes on every path from where the edge ends to where it begins, with the edges among them. */
export function loopOf(document: DagDocument, backEdge: DagEdge): DagDocument {
  const before = reached(backEdge.from, document.edges, 'to');
  const after = [...reached(backEdge.to, document.edges, 'from')];
  return partOf(document, new Set(after.filter((node) => before.has(node))));
}

/** A sub-DAG has one port for all its open ports of one name. */
function sharedPortRefusal(
  document: DagDocument,
  loop: DagDocument,
  callees: Callees | undefined,
  backEdge: DagEdge,
): string | undefined {
  const open = openPorts(loop, (node) => signatureIn(callees)(calleeKey(node)));
  const feedOf = ({ node, name }: (typeof open)[number]) =>
    [...document.edges, backEdge]
      .filter(({ to, parameter }) => to === node && parameter === name)
      .map((edge) => edgeKey({ ...edge, to: '' }))
      .join();
  for (const [name, [first, ...others]] of Map.groupBy(open, (port) => port.name)) {
    const other = others.find((port) => first !== undefined && feedOf(port) !== feedOf(first));
    if (other !== undefined)
      return `${first?.node} and ${other.node} would share one port ${name}. Rename one of them.`;
  }
  const joining = document.edges.find(
    ({ from, to, parameter }) =>
      !loop.places.has(from) &&
      loop.edges.some((inner) => inner.to === to && inner.parameter === parameter),
  );
  return (
    joining &&
    `${joining.to} joins an edge from ${joining.from} with one inside the loop. Disconnect one of them.`
  );
}

/** Why the loop cannot be repeated as it is drawn, and what to do. */
export function loopRefusal(
  document: DagDocument,
  callees: Callees | undefined,
  backEdge: DagEdge,
): string | undefined {
  const { from: last, value } = backEdge;
  const loop = loopOf(document, backEdge);
  if (value !== undefined)
    return 'A round gets the whole result of the previous round. Use an output that carries all of it.';
  if (loop.nodes.length === 1)
    return loop.nodes[0]?.each === undefined
      ? undefined
      : `${last} goes through a list, so it cannot also repeat.`;
  const ofBlocks = blockRefusal(document.nodes, new Set(loop.places.keys()));
  if (ofBlocks !== undefined) return ofBlocks;
  const gate = document.edges.find(
    ({ from, to, parameter }) =>
      parameter === undefined &&
      to !== backEdge.to &&
      loop.places.has(to) &&
      !loop.places.has(from),
  );
  if (gate !== undefined)
    return `Only ${backEdge.to} can come after a node outside. Disconnect ${gate.from} from ${gate.to} first.`;
  const leaving = document.edges.find(
    ({ from, to }) => from !== last && loop.places.has(from) && !loop.places.has(to),
  );
  return leaving === undefined
    ? sharedPortRefusal(document, loop, callees, backEdge)
    : `Only ${last} can lead out of the loop. Disconnect ${leaving.from} from ${leaving.to} first.`;
}

/** The condition of the output that the edge leaves, as the first guess for `while`. */
export const whileOf = (backEdge: DagEdge): string | undefined =>
  outputKindOf(backEdge) === 'else' ? undefined : backEdge.when;

/** @param round the new node and the DAG that it runs; `undefined` for a loop of one node */
export function repeatCommands(
  document: DagDocument,
  backEdge: DagEdge,
  condition: string,
  round: { readonly id: NodeId; readonly dag: DagName } | undefined,
): readonly Command[] {
  const loop = loopOf(document, backEdge);
  const repeat: Repeat = { while: condition, into: backEdge.parameter };
  if (round === undefined) {
    return loop.nodes.map((node) => ({
      type: 'set-options',
      id: node.id,
      options: { ...optionsOf(node), repeat: { ...node.repeat, ...repeat } },
    }));
  }
  return groupCommands({ document, ids: new Set(loop.places.keys()) }, { ...round, repeat });
}
