/**
 * The blobs that a sweep must leave. The catalog takes blobs in any language, so no Python is needed.
 */
import { Catalog, changeAdding, neededBlobs, referenceTo } from '@stormglass/control';
import { must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

test('a blob is needed by the newest version, a rollback, a waiting run and a delayed start', async () => {
  await using app = await makeTestApp();
  const { cluster, send } = app;
  const catalog = new Catalog(cluster);
  const source = 'export default () => 1';
  const save = async (digit: string) => {
    await catalog.putFunction({
      ...{ name: 'f', source, language: 'javascript', javascript: source, parameters: [] },
      ...{
        timeoutMs: 1_000,
        memoryMb: 8,
        blobs: { 'm.bin': { sha256: digit.repeat(64), bytes: 1 } },
      },
    });
    return referenceTo(must(catalog.functions.named('f'), 'it is saved'));
  };
  const functions = [{ name: 'f', before: await save('1') }];
  await cluster.ownStore.save(
    (await changeAdding(cluster, { functions, dags: [], triggers: [] })).saved,
  );
  await save('2');
  const nodes = [
    { id: 'ok', wait: {} },
    { id: 'f', function: 'f' },
  ];
  await send('PUT', '/api/v1/dags/order', { nodes, edges: [{ from: 'ok', to: 'f' }] });
  await send('POST', '/api/v1/dags/order/invocations', {});
  await app.settled();
  const ofStart = await save('3');
  await save('4');
  await save('5');
  const suspended = {
    newestOfEach: () => Promise.resolve([{ program: { functions: [ofStart] } }]),
  };
  const stored = new Set(['1', '2', '3', '4', '5', '6'].map((digit) => digit.repeat(64)));
  const needed = await neededBlobs({ cluster, catalog, suspended }, stored);
  expect(Array.from(needed, ([digit]) => digit)).toEqual(['1', '2', '3', '5']);
});
