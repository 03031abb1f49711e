import type { DagEdge } from '@stormglass/core';
import { expect, test } from 'vitest';
import { type DagDocument, fromDagBody, toDagBody } from '../../base/document/document.ts';
import { BLOCK_WIDTH, NODE_WIDTH } from '../../base/graph/node-geometry.ts';
import { unchangedKeeper } from '../../base/ui/unchanged.ts';
import { Sketch } from '../drawing/sketch.ts';
import { APPROVAL } from '../library/blocks.ts';
import { BLANK_FORMS } from '../edits/testkit/blank-forms.ts';
import { Drawer } from '../edits/testkit/drawer.ts';
import { BY_HAND } from './measure/start-rows.ts';
import { cardDataOf } from './flow-model.ts';
import { flowProblemsOf } from './flow-problems.ts';
import { type Scene, sceneAfter, sceneOf, wireOf, withDragged } from './scene.ts';
import { CALLEES, edited } from './testkit/drawing.ts';
import { added, placeIn, sceneWith } from './testkit/scenes.ts';

const edge = { from: 'a', to: 'b', parameter: 'x' };
const documentWith = (...edges: DagEdge[]): DagDocument =>
  fromDagBody({
    nodes: [
      { id: 'a', function: 'one' },
      { id: 'b', function: 'two' },
    ],
    edges,
  });

function dataOf(scene: Scene, id: string) {
  const findings = {
    hasDags: true,
    ofCallees: new Map(),
    faults: new Map(),
    flow: flowProblemsOf(scene.input.sketch),
  };
  return cardDataOf(scene, findings).get(id)!;
}

test('a screen reader hears a function with its ports, and a block as its sentence', () => {
  expect(dataOf(sceneWith(documentWith(edge)), 'b').label).toBe(
    'b, function two. x from a. y from the caller',
  );
  const form = { block: 'put', key: 'jar', value: 3 } as const;
  const scene = added(added(sceneWith(), APPROVAL), { block: 'put', form });
  expect(dataOf(scene, 'put').label).toContain('Put jar = 3. Named put. After Yes of approve');
  expect(dataOf(scene, 'approve').label).toContain(
    'Outcome Yes. Outcome No, ends. Outcome Timed out, fails',
  );
});

test('an edge to a parameter that is gone keeps its port, and says so', () => {
  const scene = sceneWith(documentWith({ ...edge, parameter: 'z' }));
  const ports = scene.byId.get('b')?.geometry?.ports.map(({ name, isGone }) => [name, isGone]);
  expect(ports).toEqual([
    ['x', false],
    ['y', false],
    ['z', true],
  ]);
  expect(dataOf(scene, 'b').problem).toBe('two has no parameter z any more.');
});

test('a function that is not registered is a problem, but not while functions are loading', () => {
  const problems = [new Map(), undefined].map(
    (callees) =>
      dataOf(sceneAfter(sceneWith(), new Sketch(documentWith(edge), callees, [])), 'a').problem,
  );
  expect(problems).toEqual(['There is no function one yet.', undefined]);
});

test('a bad condition, and a join without any, show on their card', () => {
  const bad = sceneWith(documentWith(edge, { ...edge, when: 'total > 1' }));
  expect(dataOf(bad, 'a').problem).toContain('`total` is not known here. Write result.total.');
  const twice = sceneWith(documentWith(edge, { ...edge, value: 'result.a' }));
  expect(dataOf(twice, 'b').warning?.mark).toMatchObject({ kind: 'two-values', isRefused: true });
});

test('a warning about a condition is a problem only if the published DAG lacks it', () => {
  const drawn = documentWith({ from: 'a', to: 'b', when: 'error.status == 503' });
  expect(flowProblemsOf(new Sketch(drawn, CALLEES, []), documentWith(edge)).edges.size).toBe(1);
  expect(flowProblemsOf(new Sketch(drawn, CALLEES, []), drawn).edges.size).toBe(0);
});

test('else is not taken for a condition that has no edge', () => {
  const small = edited(documentWith({ from: 'a', to: 'b', when: 'else' }), [
    { type: 'set-output', node: 'a', after: { when: 'result > 500' } },
  ]);
  expect(toDagBody(small).edges?.map(({ when }) => when)).toEqual(['!(result > 500)']);
});

test('cards that were saved too close are drawn apart, and stand still during a drag', () => {
  const places = new Map([
    ['a', { x: 0, y: 0 }],
    ['b', { x: 40, y: 40 }],
  ]);
  const scene = sceneWith({ ...documentWith(edge), places });
  expect(placeIn(scene, 'b')).toEqual({ x: 40, y: 104 });
  expect(placeIn(withDragged(scene, new Map([['a', { x: 40, y: 96 }]])), 'b')).toEqual({
    x: 40,
    y: 104,
  });
});

test('a block wraps before a neighbour, and its line leaves towards its target', () => {
  const { document } = added(added(sceneWith(), { block: 'get' }), { block: 'put' }).input.sketch;
  const seen = [
    { x: 0, y: 200 },
    { x: 264, y: 0 },
  ].map((put) => {
    const scene = sceneWith({
      ...document,
      places: new Map([
        ['get', { x: 0, y: 0 }],
        ['put', put],
      ]),
    });
    const { leaves, arrives } = wireOf(scene, scene.input.sketch.drawing.lines.at(-1)!)!;
    return [scene.byId.get('get')?.width, leaves, arrives];
  });
  expect(seen).toEqual([
    [BLOCK_WIDTH, 'down', 'down'],
    [NODE_WIDTH, 'right', 'right'],
  ]);
});

test('a block’s warning is on its card, also in a box', () => {
  const drawer = new Drawer();
  drawer.edit([{ type: 'configure', consistency: 'causal' }]);
  drawer.add('find', { block: 'find', prefix: 'cart:', limit: { atMost: 10 } });
  drawer.add('all', { ...BLANK_FORMS.each, list: { $field: 'find.rows' } }, 'find');
  drawer.add('drop', { block: 'delete', key: { $item: 'key' } }, { kind: 'box', box: 'all' });
  const scene = sceneOf({ sketch: drawer.sketch, start: BY_HAND, hasRun: false });
  expect(dataOf(scene, 'drop').warning?.kind).toBe('racing-delete');
  expect(dataOf(scene, 'drop').label).toContain('This delete can lose an update.');
  expect(dataOf(scene, 'find').warning).toBeUndefined();
});

test('a key that is typed into one of a hundred cards gives new data only to that card', () => {
  const keep = unchangedKeeper();
  const dataWith = (typed: string) => {
    const nodes = Array.from({ length: 100 }, (_, at) => ({
      id: `n${at}`,
      function: 'two',
      arguments: { y: at === 40 ? typed : 'fixed' },
    }));
    const edges = nodes.slice(1).map(({ id }, at) => ({ from: `n${at}`, to: id, parameter: 'x' }));
    const scene = sceneWith(fromDagBody({ nodes, edges }));
    const flow = flowProblemsOf(scene.input.sketch);
    return keep(
      cardDataOf(scene, { hasDags: true, ofCallees: new Map(), faults: new Map(), flow }),
    );
  };
  const [before, after] = [dataWith('a'), dataWith('ab')];
  expect([...after.keys()].filter((id) => after.get(id) !== before.get(id))).toEqual(['n40']);
});
