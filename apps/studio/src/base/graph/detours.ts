/** Leads wires around the nodes between their ends, which would otherwise seem to be their source. Pure. */
import type { DagEdge } from '@stormglass/core';
import type { Detour, FittedGraph, Wire } from './fit-graph.ts';
import type { Named } from './graph-model.ts';

/** The pixels between a wire's middle and a node that it passes. */
const CLEARANCE = 8;

function detourOf({ start, end }: Wire, { nodes, size }: FittedGraph): Detour | undefined {
  const between = nodes
    .map(({ place }) => place)
    .filter(({ x }) => x > start.x && x + size.width < end.x);
  const overlaps = (top: number, bottom: number) =>
    between.some(({ y }) => bottom > y - CLEARANCE / 2 && top < y + size.height + CLEARANCE / 2);
  if (!overlaps(Math.min(start.y, end.y), Math.max(start.y, end.y))) return undefined;
  const lengthVia = (y: number) => Math.abs(y - start.y) + Math.abs(y - end.y);
  const beside = between.flatMap(({ y }) => [y - CLEARANCE, y + size.height + CLEARANCE]);
  const [y] = [start.y, end.y, ...beside]
    .filter((lane) => !overlaps(lane, lane))
    .toSorted((a, b) => lengthVia(a) - lengthVia(b));
  const xs = between.map(({ x }) => x);
  return y === undefined ? y : { y, fromX: Math.min(...xs), toX: Math.max(...xs) + size.width };
}

export const withDetours = <Node extends Named, Edge extends DagEdge>(
  graph: FittedGraph<Node, Edge>,
): FittedGraph<Node, Edge> => ({
  ...graph,
  wires: graph.wires.map((wire) => ({ ...wire, detour: detourOf(wire, graph) })),
});
