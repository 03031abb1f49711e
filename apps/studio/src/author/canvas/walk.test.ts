import { expect, test } from 'vitest';
import type { DagDocument } from '../../base/document/document.ts';
import { drawnSteps, PUT } from './testkit/branching.ts';
import { sceneWith } from './testkit/scenes.ts';
import { walk } from './walk.ts';

const node = (id: string) => ({ id, function: 'f' });
const document: DagDocument = {
  nodes: [node('a'), node('b'), node('c'), node('d')],
  edges: [
    { from: 'a', to: 'b', parameter: 'x' },
    { from: 'a', to: 'c', parameter: 'x' },
    { from: 'c', to: 'd', parameter: 'x' },
  ],
  places: new Map([
    ['a', { x: 0, y: 0 }],
    ['b', { x: 288, y: 200 }],
    ['c', { x: 296, y: 0 }],
    ['d', { x: 576, y: 0 }],
  ]),
};

test.each([
  ['a', 'downstream', 'c'],
  ['d', 'upstream', 'c'],
  ['c', 'below', 'b'],
  ['b', 'above', 'c'],
  ['c', 'above', undefined],
  ['b', 'below', undefined],
  ['a', 'upstream', '@start'],
  ['d', 'downstream', undefined],
] as const)('from %s %s to %s', (from, direction, to) => {
  expect(walk(sceneWith(document), from, direction)).toBe(to);
});

test('an unconnected node is reached by its position', () => {
  const more: DagDocument = {
    ...document,
    nodes: [...document.nodes, node('e')],
    places: new Map([...document.places, ['e', { x: 864, y: 40 }]]),
  };
  expect(walk(sceneWith(more), 'd', 'downstream')).toBe('e');
  expect(walk(sceneWith(more), 'e', 'upstream')).toBe('d');
  expect(walk(sceneWith(more), 'e', 'downstream')).toBeUndefined();
});

test('branches that stand side by side are reached with left and right, and left again with up', () => {
  const branches = [{ steps: [PUT] }, { steps: [PUT] }, { steps: [PUT] }];
  const scene = drawnSteps([{ kind: 'wait', branches }]);
  expect(walk(scene, 'put', 'downstream')).toBe('put2');
  expect(walk(scene, 'put2', 'downstream')).toBe('put3');
  expect(walk(scene, 'put3', 'upstream')).toBe('put2');
  expect(walk(scene, 'put3', 'above')).toBe('approve');
});
