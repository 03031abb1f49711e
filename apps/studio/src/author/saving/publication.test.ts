import type { TriggerDetail } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { reachOf } from './publication.ts';

const dags = [
  { name: 'inner', nodes: [{ id: 'a', function: 'tax' }], edges: [] },
  { name: 'outer', nodes: [{ id: 'a', dag: 'inner' }], edges: [] },
  { name: 'other', nodes: [{ id: 'a', function: 'inner' }], edges: [] },
];
const triggers = [
  { dag: 'outer' },
  { dag: 'other' },
  { function: 'tax' },
  { function: 'inner' },
].map((target, index) => ({ name: `t${index}`, ...target }) as TriggerDetail);
const reach = (...updated: string[]) => {
  const found = reachOf({ created: [], updated, unchanged: [] }, dags, triggers);
  return [...found.dags, ...found.triggers.map(({ name }) => name)];
};

test('a change reaches the DAGs that run it at any depth, and the triggers of all of them', () => {
  expect(reach('functions/tax')).toEqual(['inner', 'outer', 't0', 't2']);
  expect(reach('dags/inner')).toEqual(['outer', 't0']);
  expect(reach('dags/outer')).toEqual(['t0']);
});
