import type { Experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import type { Actor } from '../play/actors.ts';
import { shownActorsOf } from './shown-actors.ts';

const nodes = ['getKey', 'addToNumber', 'putKey', 'own'].map((id) => ({ id, function: id }));
const [a, b] = [{ name: 'a' }, { name: 'b' }];

const actor = (run: { name: string }, node: string, lastStep: number, waits = false) =>
  ({
    ...{ id: `${run.name}.${node}`, run, node, lastStep, dag: { nodes, edges: [] } },
    choice: waits ? {} : undefined,
  }) as unknown as Actor;

test('the blocks of a run share one pane, and a function keeps its own', () => {
  const actors = [
    ...[actor(a, 'getKey', 1), actor(a, 'addToNumber', 2), actor(a, 'own', 3)],
    ...[actor(b, 'getKey', 4), actor(b, 'putKey', 0, true)],
  ];
  expect(shownActorsOf({ functions: [] } as unknown as Experiment, actors)).toMatchObject([
    { id: 'a.addToNumber' },
    { id: 'a.own' },
    { id: 'b.getKey', node: 'putKey', lastStep: 4 },
  ]);
});
