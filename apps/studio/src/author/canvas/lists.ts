/** Sending a list through a node item by item. Pure. */
import { type DagEdge, type DagNode, type NodeId, parseJsonText } from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { type DagDocument, edgeKey, optionsOf } from '../../base/document/document.ts';
import { firstOutputOf } from '../../base/document/outputs.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { linkEdge } from './link-edge.ts';

const DEPTH_MAX = 3;

/** The paths of the lists in a result, such as `result.seats`. */
export function listsIn(value: unknown, path = 'result', depth = DEPTH_MAX): string[] {
  if (Array.isArray(value)) return [path];
  if (!isRecord(value) || depth === 0) return [];
  return Object.entries(value)
    .filter(([name]) => /^[A-Za-z_$][\w$]*$/u.test(name))
    .flatMap(([name, member]) => listsIn(member, `${path}.${name}`, depth - 1));
}

const isPlural = (name: string): boolean => /(?:[^su]s|list)$/iu.test(name);

/**
 * Whether the edge brings a list to a port that is not named like one.
 * @param result the JSON of its source's last result. Without it the name of the part decides.
 */
export function bringsList(
  { nodes }: DagDocument,
  edge: DagEdge,
  result: string | undefined,
): boolean {
  const { from, to, parameter, value = 'result' } = edge;
  const [source, target] = [from, to].map((id) => nodes.find((node) => node.id === id));
  if (parameter === undefined || isPlural(parameter) || target === undefined) return false;
  if ((target.each ?? target.repeat ?? target.wait) !== undefined) return false;
  const parsed = parseJsonText(result ?? '');
  if (parsed.ok) return listsIn(parsed.value).includes(value);
  return value === 'result' ? source?.each !== undefined : isPlural(value);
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
  const drawn =
    from === undefined
      ? []
      : [
          linkEdge(
            { node: from, when: firstOutputOf(document, from).when },
            { node: node.id, parameter: port },
          ),
        ];
  const after = (isKept ? before : drawn).map((edge): DagEdge => {
    if (edge.from !== from) return edge;
    const { value: _value, ...whole } = edge;
    return value === 'result' ? whole : { ...whole, value };
  });
  return [
    { type: 'remove', nodes: [], edges: before.map(edgeKey) },
    ...after.map((edge): Command => ({ type: 'connect', edge })),
    eachCommand(node, port),
  ];
}
