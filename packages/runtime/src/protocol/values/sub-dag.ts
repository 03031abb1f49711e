/**
 * A DAG that runs inside another, as executors get it.
 */
import * as z from 'zod';
import { dagEdge, dagNode } from '@stormglass/contract';
import {
  allLevels,
  type DagName,
  type DagNode,
  type FunctionName,
  type FunctionNode,
  functionsCalledBy,
  withSubDags,
} from '@stormglass/core';

export const subDag = z.object({
  nodes: z.array(dagNode).readonly(),
  edges: z.array(dagEdge).readonly(),
  /** Its open ports, by name. */
  parameters: z.array(z.object({ name: z.string(), required: z.boolean() })).readonly(),
  consistency: z.enum(allLevels).optional(),
});
export type SubDag = z.infer<typeof subDag>;
export type SubDags = ReadonlyMap<DagName, SubDag>;

type PlainNode = FunctionNode & { readonly each?: undefined; readonly repeat?: undefined };

/** Whether the node calls its function directly, rather than through nested calls. */
export const isOneFunction = (node: DagNode): node is PlainNode =>
  node.function !== undefined && node.each === undefined && node.repeat === undefined;

/** The functions that a node may call, at any depth. */
export function functionsIn(node: DagNode, subDags: SubDags | undefined): readonly FunctionName[] {
  if (node.dag === undefined) return node.function === undefined ? [] : [node.function];
  const inside = withSubDags([node.dag], (name) => subDags?.get(name));
  return [...new Set(inside.values().flatMap((dag) => functionsCalledBy(dag)))];
}
