/**
 * Adding a node.
 */
import type { DagNode, NodePlace } from '@stormglass/core';
import { type DagDocument, nodeBody } from '../document.ts';

export type AddNode = DagNode & {
  readonly type: 'add-node';
  readonly place: NodePlace;
};

/** Puts a node on the canvas. An id that is taken changes nothing. */
export function addNode(document: DagDocument, command: AddNode): DagDocument {
  if (document.places.has(command.id)) return document;
  return {
    ...document,
    nodes: [...document.nodes, nodeBody(command)],
    places: new Map(document.places).set(command.id, command.place),
  };
}
