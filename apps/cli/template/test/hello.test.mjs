// Run with `node --test`. It needs no server: `testCloud` has keys in memory.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testCloud } from 'stormglass/testing';
import { countVisit } from '../lib/visits.mjs';

test('each name has its own count', async () => {
  const cloud = testCloud();
  for (const name of ['Ada', 'Ben', 'Ada']) await countVisit(cloud, name);
  assert.deepEqual(await cloud.get(['visits:Ada', 'visits:Ben']), [2, 1]);
});

const skip = !process.features.typescript && 'Node runs TypeScript from version 22.18';

test('hello greets by name', { skip }, async () => {
  const { default: hello } = await import('../functions/hello.ts');
  assert.equal(await hello(testCloud(), 'Ada'), 'Hello, Ada! This is visit 1.');
});
