/**
 * Setting how a node is called: its fixed values, retries, timeout, items and rounds.
 */
import { type FunctionName, type NodeId, type Wait, withCallee } from '@stormglass/core';
import { calleeFieldOf, type DagDocument, nodeBody, type NodeOptions } from '../document.ts';

export interface SetOptions {
  readonly type: 'set-options';
  readonly id: NodeId;
  /** Replaces all options of the node. */
  readonly options: NodeOptions;
  /** Replaces the settings of a wait node. */
  readonly wait?: Wait | undefined;
  /** Replaces the function of a function's node. */
  readonly function?: FunctionName | undefined;
}

export function setOptions(document: DagDocument, command: SetOptions): DagDocument {
  const { id, options, wait, function: name } = command;
  const before = document.nodes.find((node) => node.id === id);
  if (before === undefined) return document;
  const called = name === undefined ? before : withCallee(before, name);
  const callee = before.wait !== undefined && wait !== undefined ? { wait } : calleeFieldOf(called);
  const after = nodeBody({ ...options, id, ...callee });
  if (JSON.stringify(after) === JSON.stringify(nodeBody(before))) return document;
  return { ...document, nodes: document.nodes.map((node) => (node === before ? after : node)) };
}
