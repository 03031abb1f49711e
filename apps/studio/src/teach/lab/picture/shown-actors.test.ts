import type { Experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import type { Actor } from '../play/actors.ts';
import { shownActorsOf } from './shown-actors.ts';

const block = (id: string, name: string) => ({
  id,
  function: name,
  arguments: { form: { block: id } },
});
const nodes = [
  block('get', 'blockGet'),
  block('add', 'blockAdd'),
  block('put', 'blockPut'),
  { id: 'own', function: 'own' },
];
const [a, b] = [{ name: 'a' }, { name: 'b' }];

const actor = (run: { name: string }, node: string, lastStep: number, waits = false) =>
  ({
    ...{ id: `${run.name}.${node}`, run, node, lastStep, dag: { nodes, edges: [] } },
    choice: waits ? {} : undefined,
  }) as unknown as Actor;

test('the blocks of a run share one pane, and a function keeps its own', () => {
  const actors = [
    ...[actor(a, 'get', 1), actor(a, 'add', 2), actor(a, 'own', 3)],
    ...[actor(b, 'get', 4), actor(b, 'put', 0, true)],
  ];
  expect(shownActorsOf({ functions: [] } as unknown as Experiment, actors)).toMatchObject([
    { id: 'a.add' },
    { id: 'a.own' },
    { id: 'b.get', node: 'put', lastStep: 4 },
  ]);
});
