/** Renamed parameters of a function, in connections and in typed arguments. */
import type { DagEdge, DagName, DagNode, FunctionName, NodeId } from '@stormglass/core';
import { documentStore, persistDocument } from '../../base/document/document-store.ts';
import {
  type DagDocument,
  edgeKey,
  isAmong,
  type NodeOptions,
} from '../../base/document/document.ts';
import { rewriteHistory } from '../../base/document/undo-history.ts';
import { fieldId, renameFields } from '../../base/document/run-form-store.ts';

export interface ParameterRenames {
  readonly function: FunctionName;
  readonly names: ReadonlyMap<string, string>;
}

type Graph = Pick<DagDocument, 'nodes' | 'edges'>;

const calls = ({ nodes }: Graph, node: NodeId, name: FunctionName): boolean =>
  nodes.some((candidate) => candidate.id === node && candidate.function === name);

function inEdge(graph: Graph, edge: DagEdge, renames: ParameterRenames): DagEdge {
  const parameter = edge.parameter === undefined ? undefined : renames.names.get(edge.parameter);
  if (parameter === undefined || !calls(graph, edge.to, renames.function)) return edge;
  const isTaken = graph.edges.some(
    (other) => other.to === edge.to && other.parameter === parameter,
  );
  return isTaken ? edge : { ...edge, parameter };
}

/** The same object if the options name no renamed parameter. */
function inOptions<T extends NodeOptions>(options: T, { names }: ParameterRenames): T {
  const { arguments: fixed, each, repeat } = options;
  const named = [...Object.keys(fixed ?? {}), each, repeat?.into];
  if (named.every((name) => name === undefined || !names.has(name))) return options;
  const renamed = (name: string) => names.get(name) ?? name;
  return {
    ...options,
    ...(fixed && {
      arguments: Object.fromEntries(
        Object.entries(fixed).map(([name, value]) => [renamed(name), value]),
      ),
    }),
    ...(each === undefined ? {} : { each: renamed(each) }),
    ...(repeat?.into === undefined ? {} : { repeat: { ...repeat, into: renamed(repeat.into) } }),
  };
}

const inNode = <T extends DagNode>(node: T, renames: ParameterRenames): T =>
  node.function === renames.function ? inOptions(node, renames) : node;

export const inGraph = <T extends Graph>(graph: T, renames: ParameterRenames): T => ({
  ...graph,
  nodes: graph.nodes.map((node) => inNode(node, renames)),
  edges: graph.edges.map((edge) => inEdge(graph, edge, renames)),
});

/** Whether the graph names one of the renamed parameters. */
export const isAffected = (graph: Graph, renames: ParameterRenames): boolean =>
  graph.edges.some((edge) => inEdge(graph, edge, renames) !== edge) ||
  graph.nodes.some((node) => inNode(node, renames) !== node);

export function followInFields(dag: DagName, graph: Graph, renames: ParameterRenames): void {
  if (renames.names.size === 0 || graph.nodes.every((node) => node.function !== renames.function))
    return;
  renameFields(dag, (node, parameter) =>
    fieldId(
      node,
      calls(graph, node, renames.function)
        ? (renames.names.get(parameter) ?? parameter)
        : parameter,
    ),
  );
}

/** The whole log is rewritten: undo must not bring back a connection to a name that is gone. */
export function followInOpenDocument(renames: ParameterRenames): void {
  if (renames.names.size === 0) return;
  const { history } = documentStore.getState();
  documentStore.setState({
    history: rewriteHistory(history, inGraph(history.base, renames), (command, document) => {
      if (command.type === 'connect')
        return { ...command, edge: inEdge(document, command.edge, renames) };
      if (command.type === 'add-node') return inNode(command, renames);
      if (command.type === 'set-options' && calls(document, command.id, renames.function))
        return { ...command, options: inOptions(command.options, renames) };
      if (command.type === 'set-required') {
        const edge = document.edges.find((candidate) => edgeKey(candidate) === command.edge);
        return edge ? { ...command, edge: edgeKey(inEdge(document, edge, renames)) } : command;
      }
      if (command.type !== 'remove') return command;
      const keys = new Set(command.edges);
      const removed = document.edges.filter((edge) => isAmong(keys, edge));
      return { ...command, edges: removed.map((edge) => edgeKey(inEdge(document, edge, renames))) };
    }),
  });
  persistDocument(documentStore.getState());
}
