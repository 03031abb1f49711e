/**
 * The selection, shared by canvas, inspector and run views. It is not part of the undo history.
 */
import { type FunctionName, type NodeId, topNodeOf } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import type { EdgeKey } from './document.ts';

export interface Selection {
  /** The one node that the inspector shows: the last one selected. */
  readonly selectedNode: NodeId | undefined;
  readonly nodes: ReadonlySet<NodeId>;
  readonly edges: ReadonlySet<EdgeKey>;
  /** The id of one output of `selectedNode`. The inspector and the keys are then about that. */
  readonly output: string | undefined;
  /** A function opened from the library while no node is selected. */
  readonly openFunction: FunctionName | undefined;
}

const nothing: Selection = {
  selectedNode: undefined,
  nodes: new Set(),
  edges: new Set(),
  output: undefined,
  openFunction: undefined,
};

export const selectionStore = createStore<Selection>(() => nothing);

export const useSelectedNode = (): NodeId | undefined =>
  useStore(selectionStore, (selection) => selection.selectedNode);

export const clearSelection = (): void => selectionStore.setState(nothing, true);

/** A nested call selects the node that it belongs to. */
export function selectNode(path: string): void {
  const node = topNodeOf(path);
  selectOutput(node, undefined);
}

export function selectOutput(node: NodeId, output: string | undefined): void {
  selectionStore.setState({ ...nothing, selectedNode: node, nodes: new Set([node]), output }, true);
}

export function selectFunction(name: FunctionName): void {
  selectionStore.setState({ ...nothing, openFunction: name }, true);
}

/**
 * The inspected node is `focus` if that is among `nodes`; otherwise the single selected node, if there is
 * one.
 */
export function selectMany(
  nodes: ReadonlySet<NodeId>,
  edges: ReadonlySet<EdgeKey>,
  focus?: NodeId,
): void {
  const [only] = nodes;
  const single = nodes.size === 1 ? only : undefined;
  const selectedNode = focus !== undefined && nodes.has(focus) ? focus : single;
  selectionStore.setState({ ...nothing, selectedNode, nodes, edges }, true);
}
