// The isolation and the limits of spaces, at their full sizes.
import type { Failure } from '@stormglass/core';
import { expect, test } from 'vitest';
import {
  readContents,
  define,
  failureOf,
  refTo,
  requestOf,
  run,
} from '../../testkit/space-calls.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

test('[SPACE1] 200 spaces and main use the same names and never meet, even after a restart', async () => {
  const first = await startTestCluster();
  const ids = ['main', ...Array.from({ length: 200 }, (_, index) => `s${index}`)];
  const identity = { key: 'once', digests: new Map() };
  for (const id of ids) {
    const space = first.client.in(id);
    await space.put('in', `"${id}"`);
    await define(space, 'f', `return ['${id}', x, await cloud.get('in'), ++calls].join();`);
    await space.invokeOnce({ ...requestOf('f', { ...refTo('in'), store: 'out' }), identity });
  }
  const { client } = await startTestCluster({ restarts: first });
  for (const id of ids) {
    expect(await readContents(client.in(id))).toEqual({
      in: `"${id}"`,
      out: `"${id},${id},${id},1"`,
    });
    expect(client.in(id).registry.function('f')?.source).toContain(`'${id}'`);
    expect(await client.usageOf(id)).toMatchObject({ functions: 1, keys: 2 });
  }
});

test('[SPACE3] deleted keys are bounded too, and their names stay usable', async () => {
  const first = await startTestCluster();
  const space = first.client.in('a');
  const keyOf = (number: number) => `${number}${'€'.repeat(1_000)}`;
  await space.put('kept', '1');
  let deleted = 0;
  let failure: Failure | undefined;
  for (; failure === undefined && deleted < 6_000; deleted += 100) {
    const keys = Array.from({ length: 100 }, (_, index) => keyOf(deleted + index));
    const puts = await Promise.all(keys.map((key) => space.put(key, '1')));
    failure = puts.map(failureOf).find((one) => one !== undefined);
    await Promise.all(keys.map((key) => space.delete(key)));
  }
  expect(failure).toMatchObject({ type: 'space-full', limit: 'deleted' });
  expect(deleted).toBeGreaterThan(5_000);
  expect((await run(space, `await cloud.delete('absent');`)).failure?.limit).toBe('deleted');
  expect((await space.put(keyOf(0), '2')).ok).toBe(true);
  expect((await space.delete('kept')).ok).toBe(true);
  expect((await first.client.in('b').put('new', '1')).ok).toBe(true);

  const { client } = await startTestCluster({ restarts: first });
  expect((await client.in('a').put('new', '1')).ok).toBe(true);
});
