/**
 * Renaming a node.
 */
import type { NodeId } from '@stormglass/core';
import type { DagDocument } from '../document.ts';
import { withRenamedChips } from '../form-renames.ts';

export interface RenameNode {
  readonly type: 'rename-node';
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * Gives a node another id, in its edges, its place and others' chips too. A name that is taken changes
 * nothing.
 */
export function renameNode(document: DagDocument, { from, to }: RenameNode): DagDocument {
  if (from === to || !document.places.has(from) || document.places.has(to)) return document;
  const named = (id: NodeId) => (id === from ? to : id);
  return {
    ...document,
    nodes: document.nodes.map((node) =>
      withRenamedChips(node.id === from ? { ...node, id: to } : node, named),
    ),
    edges: document.edges.map((edge) =>
      edge.from === from || edge.to === from
        ? { ...edge, from: named(edge.from), to: named(edge.to) }
        : edge,
    ),
    ...(document.outputs && {
      outputs: new Map([...document.outputs].map(([id, outputs]) => [named(id), outputs])),
    }),
    ...(document.intents && {
      intents: document.intents.map((intent) => ({
        ...intent,
        node: named(intent.node),
        subject: named(intent.subject),
      })),
    }),
    ...(document.loose && { loose: document.loose.map(named) }),
    ...(document.unfilled && {
      unfilled: document.unfilled.map(({ node, port, chip }) => ({
        node: named(node),
        port,
        chip: chip && { ...chip, from: named(chip.from), to: named(chip.to) },
      })),
    }),
    places: new Map([...document.places].map(([id, place]) => [named(id), place])),
  };
}
