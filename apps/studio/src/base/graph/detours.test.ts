import { expect, test } from 'vitest';
import { withDetours } from './detours.ts';
import { fitGraph } from './fit-graph.ts';
import { graphModelOf } from './graph-model.ts';

test('only a wire that would cross a node goes round it', () => {
  const nodes = ['a', 'b', 'c'].map((id, at) => ({ id, x: 300 * at, y: 0 }));
  const edges = ['ab', 'bc', 'ac'].map(([from = '', to = '']) => ({ from, to, parameter: from }));
  const model = graphModelOf({ nodes, edges }, (node) => node);
  const size = { width: 160, height: 100, form: 'full' } as const;
  const graph = withDetours(fitGraph(model, { width: 900, height: 300 }, [size]));
  const { x = 0, y = 0 } = graph.nodes[1]?.place ?? {};
  const [ab, bc, ac] = graph.wires.map(({ detour }) => detour);
  expect([ab, bc]).toEqual([undefined, undefined]);
  expect(ac).toMatchObject({ fromX: x, toX: x + size.width });
  expect(Math.abs((ac?.y ?? y) - y - size.height / 2)).toBeGreaterThan(size.height / 2);
});
