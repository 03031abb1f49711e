/** A graph's nodes with their places and ports, for the editor's canvas and its layout. Pure. */
import { type DagEdge, isErrorEdge, type NodeId, type NodePlace } from '@stormglass/core';

interface Named {
  readonly id: NodeId;
}

export interface Port<Edge = DagEdge> {
  readonly name: string;
  /** The first edge that feeds the port. */
  readonly edge: Edge | undefined;
  /** False if only an edge names the parameter. */
  readonly isDeclared: boolean;
}

export interface GraphNode<Node = Named, Edge = DagEdge> {
  readonly node: Node;
  readonly place: NodePlace;
  /** From top to bottom: the parameters, then the edges that fit none. */
  readonly ports: readonly Port<Edge>[];
  /** Every edge into the node: those that it comes after, then the others in the order of the ports. */
  readonly inputs: readonly Edge[];
  readonly isSink: boolean;
}

const ORIGIN: NodePlace = { x: 0, y: 0 };

function graphModelOf<Node extends Named, Edge extends DagEdge>(
  { nodes, edges }: { readonly nodes: readonly Node[]; readonly edges: readonly Edge[] },
  placeOf: (node: Node) => NodePlace | undefined,
  parametersOf?: (node: Node) => readonly string[] | undefined,
): readonly GraphNode<Node, Edge>[] {
  const incoming = Map.groupBy(edges, ({ to }) => to);
  const feeding = new Set(edges.filter((edge) => !isErrorEdge(edge)).map(({ from }) => from));
  return nodes.map((node) => {
    const byPort = Map.groupBy(incoming.get(node.id) ?? [], ({ parameter }) => parameter);
    const declared = new Set(parametersOf?.(node));
    const names = [...new Set([...declared, ...byPort.keys()])].filter(
      (name) => name !== undefined,
    );
    return {
      node,
      place: placeOf(node) ?? ORIGIN,
      ports: names.map((name) => ({
        name,
        edge: byPort.get(name)?.[0],
        isDeclared: declared.has(name),
      })),
      inputs: [undefined, ...names].flatMap((name) => byPort.get(name) ?? []),
      isSink: !feeding.has(node.id),
    };
  });
}

/** All edges, those into one node in the order of its ports, as the layout needs them. */
export const edgesByPort = <Node extends Named>(
  dag: { readonly nodes: readonly Node[]; readonly edges: readonly DagEdge[] },
  parametersOf: (node: Node) => readonly string[] | undefined,
): DagEdge[] => graphModelOf(dag, () => undefined, parametersOf).flatMap(({ inputs }) => inputs);
