import { experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { labStore, openExperiment, openInterleaving, selectInterleaving } from './lab-store.ts';

test('an interleaving grows, branches and is found again, and no step is lost', () => {
  const dag = { name: 'd', nodes: [{ id: 'f', function: 'f' }] };
  openExperiment(experiment.parse({ stormglass: 1, dag, functions: [], schedule: 'a' }), {
    isTrusted: true,
  });
  openInterleaving(['a', 'b', 'c']);
  openInterleaving(['a', 'x']);
  openInterleaving(['a']);
  expect(labStore.getState().open?.wayIndex).toBe(1);
  openInterleaving(['a', 'b']);
  expect(labStore.getState().open).toMatchObject({
    ways: [{ schedule: 'a\nb\nc' }, { schedule: 'a\nx' }],
    experiment: { schedule: 'a\nb\nc', view: { step: 2 } },
  });
});

test('the same lines from another setup are another interleaving, and each interleaving keeps its setup', () => {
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
  openInterleaving(['a', 'b'], {}, { setup });
  openInterleaving(['a', 'c']);
  expect(labStore.getState().open).toMatchObject({ wayIndex: 2, experiment: { setup } });
  selectInterleaving(0);
  expect(labStore.getState().open?.experiment).toMatchObject({ schedule: 'a', setup: undefined });
});
