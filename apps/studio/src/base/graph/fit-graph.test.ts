import { expect, test } from 'vitest';
import { fitGraph } from './fit-graph.ts';
import { graphModelOf } from './graph-model.ts';

const SIZES = [
  { form: 'line', width: 116, height: 40 },
  { form: 'line', width: 96, height: 28 },
] as const;

const chain = (...ids: string[]) =>
  graphModelOf(
    {
      nodes: ids.map((id) => ({ id })),
      edges: ids.slice(1).map((to, at) => ({ from: ids[at]!, to, parameter: 'x' })),
    },
    ({ id }) => ({ x: 264 * ids.indexOf(id), y: 0 }),
  );

test('ports are the parameters in order, then the edges that fit none', () => {
  const edges = ['gone', 'right'].map((parameter) => ({ from: 'a', to: 'b', parameter }));
  const [a, b] = graphModelOf(
    { nodes: [{ id: 'a' }, { id: 'b' }], edges },
    () => undefined,
    ({ id }) => (id === 'b' ? ['left', 'right'] : []),
  );
  expect([a!.isSink, b!.isSink]).toStrictEqual([false, true]);
  expect(b!.ports).toStrictEqual([
    { name: 'left', edge: undefined, isDeclared: true },
    { name: 'right', edge: edges[1], isDeclared: true },
    { name: 'gone', edge: edges[0], isDeclared: false },
  ]);
});

test('nodes widen for a long name where there is room, and scroll rather than leave a stub', () => {
  const model = chain('a', 'reserveSeatOnOutboundFlight', 'b');
  expect(fitGraph(model, { width: 1_000, height: 200 }, SIZES).size.width).toBeGreaterThan(240);
  const narrow = fitGraph(model, { width: 360, height: 200 }, SIZES);
  expect(narrow.size.width).toBeGreaterThan(120);
  expect(narrow.width).toBeGreaterThan(360);
  expect(fitGraph(chain('a', 'b', 'c'), { width: 360, height: 200 }, SIZES).width).toBe(360);
});

test('names are not shortened until they look alike', () => {
  const widthOf = (...ids: string[]) =>
    fitGraph(chain(...ids), { width: 200, height: 200 }, SIZES).size.width;
  expect(widthOf('reserveSeatOnOutbound', 'reserveSeatOnReturn')).toBeGreaterThan(
    widthOf('reserveSeatOnOutbound', 'releaseSeatOnReturn') + 40,
  );
});

test('the wires of a join arrive in the order of their senders', () => {
  const places = { low: { x: 0, y: 200 }, high: { x: 0, y: 0 }, join: { x: 264, y: 100 } };
  const model = graphModelOf(
    {
      nodes: Object.keys(places).map((id) => ({ id })),
      edges: ['low', 'high'].map((from) => ({ from, to: 'join', parameter: from })),
    },
    ({ id }) => places[id],
  );
  const { wires } = fitGraph(model, { width: 600, height: 400 }, SIZES);
  expect(wires.toSorted((a, b) => a.end.y - b.end.y).map(({ edge }) => edge.from)).toStrictEqual([
    'high',
    'low',
  ]);
});
