/**
 * Deleting nodes and edges.
 */
import type { NodeId } from '@stormglass/core';
import { type DagDocument, type EdgeKey, isAmong } from '../document.ts';

export interface Remove {
  readonly type: 'remove';
  readonly nodes: readonly NodeId[];
  readonly edges: readonly EdgeKey[];
}

/** Takes nodes away together with every edge at them, and the edges named. */
export function remove(document: DagDocument, command: Remove): DagDocument {
  const nodes = new Set(command.nodes.filter((id) => document.places.has(id)));
  const keys = new Set(command.edges);
  const edges = document.edges.filter(
    (edge) => !nodes.has(edge.from) && !nodes.has(edge.to) && !isAmong(keys, edge),
  );
  if (nodes.size === 0 && edges.length === document.edges.length) return document;
  return {
    ...document,
    nodes: document.nodes.filter((node) => !nodes.has(node.id)),
    edges,
    ...(document.outputs && {
      outputs: new Map([...document.outputs].filter(([id]) => !nodes.has(id))),
    }),
    ...(document.intents && {
      intents: document.intents.filter(
        ({ node, subject }) => !nodes.has(node) && !nodes.has(subject),
      ),
    }),
    ...(document.loose && { loose: document.loose.filter((id) => !nodes.has(id)) }),
    ...(document.unfilled && {
      unfilled: document.unfilled.filter(({ node }) => !nodes.has(node)),
    }),
    places: new Map([...document.places].filter(([id]) => !nodes.has(id))),
  };
}
