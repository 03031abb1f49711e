import type { FunctionSummary } from '@stormglass/contract';
import { describe, expect, test } from 'vitest';
import type { DagDocument } from '../../base/document/document.ts';
import { AFTER_PORT, createFlowModel, type FlowInput } from './flow-model.ts';
import { flowProblemsOf } from './flow-problems.ts';
import { RESULT_PORT } from '../../base/document/outputs.ts';
import { NODE_WIDTH, nodeHeight, SENTENCE_ROWS } from '../../base/graph/node-geometry.ts';

const summary = (name: string, parameters: string[], optional: string[] = []): FunctionSummary => ({
  name,
  version: 1,
  language: 'javascript',
  parameters,
  optional,
  usesCloud: false,
  timeoutMs: 1_000,
  memoryMb: 64,
});

const document: DagDocument = {
  nodes: [
    { id: 'inc', function: 'increment' },
    { id: 'sq', function: 'square' },
  ],
  edges: [{ from: 'inc', to: 'sq', parameter: 'x' }],
  places: new Map([
    ['inc', { x: 0, y: 0 }],
    ['sq', { x: 288, y: 0 }],
  ]),
};

const input: FlowInput = {
  document,
  hasDags: true,
  callees: new Map([
    ['increment', summary('increment', ['x'])],
    ['square', summary('square', ['x', 'limit'], ['limit'])],
  ]),
  selectedNodes: new Set(),
  selectedEdges: new Set(),
  dragged: new Map(),
  tabStop: 'inc',
  functionProblems: new Map(),
  findProblems: (drawn) => flowProblemsOf(drawn, input.callees),
};

describe('the flow model', () => {
  test('a node has a port for each parameter, in order, and one for its result', () => {
    const [, square] = createFlowModel()(input).nodes;
    expect(square?.handles?.map(({ id, type }) => [id, type])).toStrictEqual([
      ['x', 'target'],
      ['limit', 'target'],
      [RESULT_PORT, 'source'],
      [AFTER_PORT, 'target'],
    ]);
    expect(
      square?.data.ports.map(({ name, isOptional, from }) => [name, !isOptional, from]),
    ).toStrictEqual([
      ['x', true, ['inc']],
      ['limit', false, []],
    ]);
  });

  test('size and handles are known without drawing', () => {
    const [increment, square] = createFlowModel()(input).nodes;
    expect(increment?.measured).toStrictEqual({ width: NODE_WIDTH, height: 174 });
    expect(square?.measured?.height).toBe(nodeHeight(SENTENCE_ROWS + 2));
    expect(square?.handles?.every(({ width, height }) => width === 12 && height === 12)).toBe(true);
  });

  test('the last node of a chain is the sink', () => {
    const { nodes } = createFlowModel()(input);
    expect(nodes.map(({ id, data }) => [id, data.isSink])).toStrictEqual([
      ['inc', false],
      ['sq', true],
    ]);
  });

  test('unchanged nodes and edges keep their identity', () => {
    const model = createFlowModel();
    const before = model(input);
    const moved = model({ ...input, dragged: new Map([['sq', { x: 300, y: 8 }]]) });
    expect(moved.nodes[0]).toBe(before.nodes[0]);
    expect(moved.nodes[1]).not.toBe(before.nodes[1]);
    expect(moved.nodes[1]?.position).toStrictEqual({ x: 300, y: 8 });
    expect(moved.edges[0]).toBe(before.edges[0]);
  });

  test('exactly one node is in the tab order', () => {
    const { nodes } = createFlowModel()({ ...input, tabStop: 'sq' });
    expect(nodes.map(({ domAttributes }) => domAttributes?.tabIndex)).toStrictEqual([-1, 0]);
  });

  test('an edge to a parameter that is gone stays visible and says so', () => {
    const callees = new Map([...(input.callees ?? []), ['square', summary('square', ['y'])]]);
    const [, square] = createFlowModel()({ ...input, callees }).nodes;
    expect(square?.data.ports.map(({ name, isGone }) => [name, isGone])).toStrictEqual([
      ['y', false],
      ['x', true],
    ]);
    expect(square?.data.problem).toBe('square has no parameter x any more.');
  });

  test('a function that is not registered is a problem, but not while functions are loading', () => {
    const none = createFlowModel()({ ...input, callees: new Map() });
    expect(none.nodes[0]?.data.problem).toBe('There is no function increment yet.');
    const loading = createFlowModel()({ ...input, callees: undefined });
    expect(loading.nodes[0]?.data.problem).toBeUndefined();
    expect(loading.nodes[1]?.data.ports.map(({ isGone }) => isGone)).toStrictEqual([false]);
  });

  const withEdges = (...edges: DagDocument['edges']) =>
    createFlowModel()({ ...input, document: { ...document, edges } });

  test('edges with one condition leave one output, in a row that has room for it', () => {
    const when = "result.kind == 'result.long enough'";
    const { nodes, edges } = withEdges(
      { from: 'sq', to: 'inc', when: 'error' },
      { from: 'sq', to: 'inc', when },
      { from: 'sq', to: 'inc', parameter: 'x', when },
    );
    const outputs = nodes[1]?.data.outputs ?? [];
    expect(outputs.map(({ text, row }) => [text, row - SENTENCE_ROWS])).toStrictEqual([
      ["kind == 'result.long enough'", 2],
      ['result', 3],
      ['error', 4],
    ]);
    expect(edges.map((edge) => [edge.sourceHandle, edge.targetHandle])).toStrictEqual([
      [outputs[2]?.id, AFTER_PORT],
      [outputs[0]?.id, AFTER_PORT],
      [outputs[0]?.id, 'x'],
    ]);
  });

  test('a wait says what follows from an answer without a line, and both lines of Yes leave its tag', () => {
    const yes = { from: 'inc', to: 'sq', when: 'result.ok' };
    const { nodes, edges } = createFlowModel()({
      ...input,
      document: {
        ...document,
        nodes: document.nodes.with(0, { id: 'inc', wait: { answer: 'yes-no' } }),
        edges: [yes, { ...yes, parameter: 'x', value: 'result.question' }],
      },
    });
    const outputs = nodes[0]?.data.outputs ?? [];
    expect(outputs.map(({ text, note }) => [text, note])).toStrictEqual([
      ['Yes', undefined],
      ['No', 'ends here'],
      ['Timed out', 'fails the run'],
    ]);
    expect(edges.map(({ sourceHandle }) => sourceHandle)).toStrictEqual([
      outputs[0]?.id,
      outputs[0]?.id,
    ]);
  });

  test('a bad condition, and a join without any, show on their node and edges', () => {
    const edge = { from: 'inc', to: 'sq', parameter: 'x' };
    const bad = withEdges(edge, { ...edge, when: 'total > 1' });
    const text = 'The output of inc to sq is invalid. `total` is not known here. Say result.total.';
    expect(bad.nodes.map(({ data }) => data.problem)).toStrictEqual([text, undefined]);
    expect(bad.edges.map(({ data }) => data?.problem)).toStrictEqual([undefined, text]);
    const twice = withEdges(edge, { ...edge, value: 'result.a' });
    expect(twice.nodes[1]?.data.mark).toMatchObject({ kind: 'two-values', isRefused: true });
  });

  test('a mistake in a condition is a problem only if the published DAG lacks it', () => {
    const drawn = { ...document, edges: [{ from: 'inc', to: 'sq', when: 'error.status == 503' }] };
    expect(flowProblemsOf(drawn, input.callees, document).edges.size).toBe(1);
    expect(flowProblemsOf(drawn, input.callees, drawn)).toMatchObject({
      nodes: new Map(),
      edges: new Map(),
    });
  });

  test('nodes that were saved too close are drawn apart, and stand still during a drag', () => {
    const places = new Map([
      ['inc', { x: 0, y: 0 }],
      ['sq', { x: 40, y: 88 }],
    ]);
    const [model, close] = [createFlowModel(), { ...input, document: { ...document, places } }];
    const apart = { x: 40, y: 192 };
    expect(model(close).nodes.map(({ position }) => position)).toEqual([{ x: 0, y: 0 }, apart]);
    const dragged = new Map([['inc', { x: 40, y: 160 }]]);
    expect(model({ ...close, dragged }).nodes[1]?.position).toEqual(apart);
    expect(model(input).nodes[1]?.position).toEqual({ x: 288, y: 0 });
  });

  test('a screen reader hears the name, the function and where each input comes from', () => {
    const [, square] = createFlowModel()(input).nodes;
    expect(square?.ariaLabel).toBe(
      'sq, function square. Always runs. x from inc. limit not connected',
    );
  });
});
