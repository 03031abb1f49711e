import { experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { labStore, openExperiment, openWay } from './lab-store.ts';

test('a way grows, branches and is found again, and no step is lost', () => {
  const dag = { name: 'd', nodes: [{ id: 'f', function: 'f' }] };
  openExperiment(experiment.parse({ stormglass: 1, dag, functions: [], schedule: 'a' }), {
    isTrusted: true,
  });
  openWay(['a', 'b', 'c']);
  openWay(['a', 'x']);
  openWay(['a']);
  expect(labStore.getState().open?.wayIndex).toBe(1);
  openWay(['a', 'b']);
  expect(labStore.getState().open).toMatchObject({
    ways: ['a\nb\nc', 'a\nx'],
    experiment: { schedule: 'a\nb\nc', view: { step: 2 } },
  });
});
