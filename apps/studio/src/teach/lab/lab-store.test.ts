import { experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { labStore, openExperiment, openWay, selectWay } from './lab-store.ts';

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
    ways: [{ schedule: 'a\nb\nc' }, { schedule: 'a\nx' }],
    experiment: { schedule: 'a\nb\nc', view: { step: 2 } },
  });
});

test('the same lines from another setup are another way, and each way keeps its setup', () => {
  const dag = { name: 'd', nodes: [{ id: 'f', function: 'f' }] };
  const setup = {
    caches: { w1: ['k'] },
    placements: {},
    hasLateNotices: false,
    splitsUpdates: false,
  };
  openExperiment(experiment.parse({ stormglass: 1, dag, functions: [], schedule: 'a' }), {
    isTrusted: true,
  });
  openWay(['a', 'b'], {}, { setup });
  openWay(['a', 'c']);
  expect(labStore.getState().open).toMatchObject({ wayIndex: 2, experiment: { setup } });
  selectWay(0);
  expect(labStore.getState().open?.experiment).toMatchObject({ schedule: 'a', setup: undefined });
});
