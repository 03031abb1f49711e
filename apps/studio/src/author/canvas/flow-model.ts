/**
 * The document's graph model, turned into what React Flow draws. Pure; unchanged nodes and edges keep their
 * identity.
 */
import {
  calleeOf,
  type DagEdge,
  type DagNode,
  type NodeId,
  type NodePlace,
} from '@stormglass/core';
import { type Edge, type Node, Position } from '@xyflow/react';
import { shallow } from 'zustand/shallow';
import { calleeKey, type Callees } from '../../base/document/callees.ts';
import { type DagDocument, edgeKey, type EdgeKey } from '../../base/document/document.ts';
import { outputId, outputOfEdge, RESULT_PORT } from '../../base/document/outputs.ts';
import { graphModelOf, type GraphNode } from '../../base/graph/graph-model.ts';
import type { Mark } from '../paths/mark.ts';
import type { Sentence } from '../paths/sentence.ts';
import type { FlowProblems } from './flow-problems.ts';
import { keepApart } from '../../base/graph/keep-apart.ts';
import { type NodeFace, nodeFaceOf } from './node-face.ts';
import { NODE_WIDTH, nodeHeight, portBox, sentenceRow } from '../../base/graph/node-geometry.ts';
import { chipText, fieldPartsIn, templatesOf } from '../../base/document/templates.ts';

/** The handle at a node's sentence, for the dashed lines. */
export const AFTER_PORT = 'after:';

export interface FunctionNodeData extends NodeFace, Record<string, unknown> {
  readonly node: DagNode;
  readonly inputs: readonly DagEdge[];
  /** The dashed lines into it. */
  readonly after: readonly DagEdge[];
  /** Absent until its code and the functions have loaded. */
  readonly sentence: Sentence | undefined;
  /** The first open mark of the node, or else of an earlier one that concerns it too. */
  readonly mark: Mark | undefined;
  readonly outgoing: readonly DagEdge[];
  readonly isSink: boolean;
  readonly usesCloud: boolean;
  /** A problem that is known without a run, such as a missing function. */
  readonly problem: string | undefined;
}

export type FlowNode = Node<FunctionNodeData, 'function'>;
export type FlowEdge = Edge<{
  readonly edge: DagEdge;
  /** The edge's position in the DAG, by which a run's events name it. */
  readonly index: number;
  readonly problem: string | undefined;
}>;

export interface FlowInput {
  readonly document: DagDocument;
  /** `undefined` while the functions are loading. */
  readonly callees: Callees | undefined;
  /** Whether `callees` has the DAGs too. */
  readonly hasDags: boolean;
  readonly selectedNodes: ReadonlySet<NodeId>;
  readonly selectedEdges: ReadonlySet<EdgeKey>;
  /** Places while a drag goes on. */
  readonly dragged: ReadonlyMap<NodeId, NodePlace>;
  /** The one node in the tab order. */
  readonly tabStop: NodeId | undefined;
  /** Problems by callee, such as those of a function's last save. */
  readonly functionProblems: ReadonlyMap<string, string>;
  /** Absent until its code has loaded, which the first script does without. */
  readonly findProblems?: ((document: DagDocument) => FlowProblems) | undefined;
}

export interface Flow {
  readonly nodes: FlowNode[];
  readonly edges: FlowEdge[];
  /** The lines that marks miss. */
  readonly missing: readonly FlowEdge[];
}

function problemOf(node: DagNode, { ports }: NodeFace, input: FlowInput): string | undefined {
  if (input.callees === undefined || (node.dag !== undefined && !input.hasDags)) return undefined;
  const name = calleeOf(node);
  if (!input.callees.has(calleeKey(node)))
    return `There is no ${node.dag === undefined ? 'function' : 'DAG'} ${name} yet.`;
  const gone = ports.find((port) => port.isGone);
  if (gone !== undefined) return `${name} has no parameter ${gone.name} any more.`;
  const loose = fieldPartsIn(templatesOf(node).values()).find(({ port }) =>
    ports.every((one) => one.name !== port),
  );
  if (loose !== undefined)
    return `No line brings the field ${chipText(loose)}. Remove it, and drag it in again.`;
  return input.functionProblems.get(calleeKey(node));
}

function describe({
  node,
  ports,
  sentence,
  mark,
  outputs,
  options,
  problem,
}: FunctionNodeData): string {
  const callee =
    node.wait === undefined
      ? `${node.dag === undefined ? 'function' : 'DAG'} ${calleeOf(node)}`
      : 'a wait';
  const inputs = ports.map(({ name, from, isEach, tag }) => {
    const open = tag === undefined ? 'not connected' : `is ${tag.title}`;
    return `${isEach ? 'each ' : ''}${name} ${from.length === 0 ? open : `from ${from.join(' or ')}`}`;
  });
  return [
    node.id === node.function ? node.id : `${node.id}, ${callee}`,
    ...(sentence === undefined ? [] : [sentence.text]),
    ...inputs,
    ...outputs.filter(({ id }) => id !== RESULT_PORT).map(({ text }) => `output ${text}`),
    ...options.map(({ text }) => text),
    ...(problem === undefined ? [] : [problem]),
    ...(mark === undefined ? [] : [`Marked: ${mark.title.replaceAll('`', '')}`]),
  ].join('. ');
}

function describeEdge(edge: DagEdge, output: string | undefined): string {
  const { from, to, parameter } = edge;
  const ends =
    parameter === undefined
      ? `${to} comes after ${from}`
      : `${from} feeds ${to}, parameter ${parameter}`;
  const text = output === undefined ? ends : `${ends}, by the output ${output}`;
  return edge.required === true ? `${text}, required` : text;
}

function handlesOf({ ports, outputs, top }: NodeFace): NonNullable<FlowNode['handles']> {
  const target = (id: string, row: number) =>
    ({ id, type: 'target', position: Position.Left, ...portBox('left', row) }) as const;
  return [
    ...ports.map(({ name }, row) => target(name, top + row)),
    ...outputs.map(
      ({ id, row }) =>
        ({ id, type: 'source', position: Position.Right, ...portBox('right', row) }) as const,
    ),
    target(AFTER_PORT, sentenceRow(top)),
  ];
}

interface NodeEntry {
  readonly key: readonly unknown[];
  readonly node: FlowNode;
}

/** A moved node keeps its data, so its content is not drawn again. */
const movedTo = (position: NodePlace, entry: NodeEntry): NodeEntry =>
  entry.node.position.x === position.x && entry.node.position.y === position.y
    ? entry
    : { key: entry.key, node: { ...entry.node, position } };

const sameKey = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((part, index) => part === b[index]);

/** The facts about a document that take a pass over all of it. A drag does not change them. */
interface Survey extends Pick<FlowInput, 'document' | 'findProblems'> {
  readonly problems: FlowProblems;
  readonly outgoing: ReadonlyMap<NodeId, readonly DagEdge[]>;
  readonly marks: ReadonlyMap<NodeId, Mark>;
  /** By the node that they would leave. */
  readonly missing: ReadonlyMap<NodeId, readonly DagEdge[]>;
}

const NO_PROBLEMS: FlowProblems = {
  nodes: new Map(),
  edges: new Map(),
  sentences: new Map(),
  marks: [],
};

function surveyOf({ document, findProblems }: FlowInput): Survey {
  const problems = findProblems?.(document) ?? NO_PROBLEMS;
  const marks = problems.marks.toReversed();
  return {
    ...{ document, findProblems, problems },
    outgoing: Map.groupBy(document.edges, ({ from }) => from),
    marks: new Map([
      ...marks.flatMap((mark) => (mark.behind ?? []).map((node) => [node, mark] as const)),
      ...marks.map((mark) => [mark.node, mark] as const),
    ]),
    missing: Map.groupBy(
      marks.flatMap(({ missing }) => missing ?? []),
      ({ from }) => from,
    ),
  };
}

function buildNode(model: GraphNode<DagNode>, input: FlowInput, survey: Survey): FlowNode {
  const { node, place, isSink } = model;
  const callee = input.callees?.get(calleeKey(node));
  const outgoing = survey.outgoing.get(node.id) ?? [];
  const sentence = survey.problems.sentences.get(node.id);
  const exits = {
    outgoing,
    added: input.document.outputs?.get(node.id),
    missing: survey.missing.get(node.id),
  };
  const face = nodeFaceOf(model, callee, exits, sentence?.text);
  const data: FunctionNodeData = {
    ...face,
    node,
    inputs: model.inputs,
    after: model.inputs.filter(({ parameter }) => parameter === undefined),
    sentence,
    mark: survey.marks.get(node.id),
    outgoing,
    isSink,
    usesCloud: callee?.usesCloud ?? false,
    problem: problemOf(node, face, input) ?? survey.problems.nodes.get(node.id),
  };
  const height = nodeHeight(face.rows);
  const isSelected = input.selectedNodes.has(node.id);
  return {
    id: node.id,
    type: 'function',
    position: place,
    measured: { width: NODE_WIDTH, height },
    handles: handlesOf(face),
    selected: isSelected,
    ariaRole: 'group',
    ariaLabel: describe(data),
    domAttributes: { tabIndex: input.tabStop === node.id ? 0 : -1, 'aria-current': isSelected },
    data,
  };
}

/** Everything that a node's drawing depends on, apart from its place. */
function keyOf(model: GraphNode<DagNode>, input: FlowInput, survey: Survey): readonly unknown[] {
  const { node } = model;
  return [
    node,
    input.callees?.get(calleeKey(node)),
    input.callees === undefined,
    node.dag !== undefined && input.hasDags,
    input.selectedNodes.has(node.id),
    input.tabStop === node.id,
    input.functionProblems.get(calleeKey(node)),
    survey.problems.sentences.get(node.id)?.text,
    survey.marks.get(node.id),
    ...(survey.missing.get(node.id) ?? []),
    survey.problems.nodes.get(node.id),
    input.document.outputs?.get(node.id),
    ...model.inputs,
    ...(survey.outgoing.get(node.id) ?? []),
  ];
}

/** @param source the data of the node that the edge leaves */
function flowEdge(
  data: NonNullable<FlowEdge['data']>,
  source: FunctionNodeData | undefined,
  isSelected = false,
): FlowEdge {
  const { edge } = data;
  const handle = outputId(outputOfEdge(source?.node, edge));
  const output = source?.outputs.find(({ id }) => id === handle && id !== RESULT_PORT);
  return {
    id: edgeKey(edge),
    type: 'function',
    source: edge.from,
    sourceHandle: handle,
    target: edge.to,
    targetHandle: edge.parameter ?? AFTER_PORT,
    selected: isSelected,
    ariaLabel: describeEdge(edge, output?.text),
    data,
  };
}

const isSameEdge = (
  { data: one, ...first }: FlowEdge,
  { data: other, ...second }: FlowEdge,
): boolean => shallow(first, second) && shallow(one, other);

/** Returns a memoising converter: unchanged nodes and edges keep their identity, so React Flow skips them. */
export function createFlowModel(): (input: FlowInput) => Flow {
  let entries = new Map<NodeId, NodeEntry>();
  let edges = new Map<DagEdge, FlowEdge>();
  let last: Survey | undefined;
  let apart: ReadonlyMap<NodeId, NodePlace> = new Map();
  let drawn: { readonly input: FlowInput; readonly flow: Flow } | undefined;

  const convert = (input: FlowInput): Flow => {
    const { document, dragged, callees } = input;
    const survey =
      last?.document === document && last.findProblems === input.findProblems
        ? last
        : surveyOf(input);
    last = survey;
    const models = graphModelOf(
      document,
      ({ id }) => document.places.get(id),
      (node) => callees?.get(calleeKey(node))?.parameters,
    );
    const built = models.map((model) => {
      const [key, before] = [keyOf(model, input, survey), entries.get(model.node.id)];
      const isSame = before !== undefined && sameKey(before.key, key);
      const entry = isSame ? before : { key, node: buildNode(model, input, survey) };
      return { ...model.place, id: model.node.id, height: nodeHeight(entry.node.data.rows), entry };
    });
    // A drag moves no other node before it ends.
    if (dragged.size === 0) apart = keepApart(built);
    entries = new Map(
      built.map(({ id, x, y, entry }) => [
        id,
        movedTo(dragged.get(id) ?? apart.get(id) ?? { x, y }, entry),
      ]),
    );
    const dataOf = (node: NodeId) => entries.get(node)?.node.data;
    edges = new Map(
      document.edges.map((edge, index) => {
        const before = edges.get(edge);
        const id = before?.id ?? edgeKey(edge);
        const [problem, isSelected] = [survey.problems.edges.get(id), input.selectedEdges.has(id)];
        const now = flowEdge({ edge, index, problem }, dataOf(edge.from), isSelected);
        return [edge, before !== undefined && isSameEdge(before, now) ? before : now];
      }),
    );
    const missing = [...survey.missing.values()]
      .flat()
      .map((edge) => flowEdge({ edge, index: -1, problem: undefined }, dataOf(edge.from)));
    return {
      nodes: [...entries.values()].map(({ node }) => node),
      edges: [...edges.values()],
      missing,
    };
  };

  return (input) => {
    const { dragged } = input;
    // A frame of a drag changes only places, so it costs no pass over ports and edges.
    if (dragged.size > 0 && drawn !== undefined && shallow({ ...drawn.input, dragged }, input)) {
      const nodes = drawn.flow.nodes.map((node) => {
        const position = dragged.get(node.id);
        return position === undefined ? node : { ...node, position };
      });
      return { ...drawn.flow, nodes };
    }
    drawn = { input, flow: convert(input) };
    return drawn.flow;
  };
}
