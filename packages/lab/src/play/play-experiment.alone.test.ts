// The test kit replaces functions of `node:crypto` for the rest of the process, so this file runs alone.
import { testCloud } from '@stormglass/functions/testing';
import { expect, test } from 'vitest';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { playExperiment } from './play-experiment.ts';

test('a play does not report that it read the date because other code in the process did', async () => {
  expect(testCloud().invocation.startedAt).toBeTypeOf('string');
  const reader = experimentOf({ a: `(cloud) => cloud.get('k')` }, [], {
    data: [{ key: 'k', value: 1 }],
  });
  const played = await playExperiment({ ...reader, schedule: '' }, code, { furtherSteps: 500 });
  expect(played.runs).toMatchObject([{ status: 'succeeded' }]);
  expect(played.readsDate).toBeUndefined();
});
