/** The graph that a run had, with a place for every node. */
import { getProgram } from '@stormglass/client';
import type { FunctionDetail, InvocationTrace } from '@stormglass/contract';
import type { DagEdge, DagNode, NodePlace } from '@stormglass/core';
import type { Backend } from '../../../base/backend/backend.ts';
import { placeNodes } from '../../../author/canvas/layout/place-nodes.ts';
import { edgesByPort, graphModelOf } from '../../../base/graph/graph-model.ts';
import { FULL_NODE } from './node-sizes.ts';

export interface Graph {
  readonly nodes: readonly (DagNode & NodePlace)[];
  readonly edges: readonly DagEdge[];
  readonly functions?: readonly FunctionDetail[];
  /** The run's program could not be loaded, so the graph comes from the trace, without the user's layout. */
  readonly isFromTrace: boolean;
}

export const modelOf = (graph: Graph) => graphModelOf(graph, (node) => node);

export async function loadGraph(backend: Backend, trace: InvocationTrace): Promise<Graph> {
  const program = await getProgram(backend, trace.invocation);
  const dag = program.ok ? program.value.dag : undefined;
  const { nodes, edges } = dag ?? trace;
  const functions = program.ok ? program.value.functions : [];
  const byPort = edgesByPort(
    { nodes, edges },
    (node) => functions.find((one) => one.name === node.function)?.parameters,
  );
  return {
    nodes: await placeNodes({ nodes, edges: byPort, layout: dag?.layout }, FULL_NODE.height),
    edges,
    functions,
    isFromTrace: !program.ok,
  };
}
