/**
 * The blobs that a sweep must leave. The catalog takes blobs in any language, so no Python is needed.
 */
import { Catalog, changeAdding, findNeededBlobs, referenceTo } from '@stormglass/control';
import { ManualClock } from '@stormglass/control/testkit';
import { must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

test('a blob is needed by the newest version, a rollback, and each run that waits', async () => {
  const clock = new ManualClock(Date.now());
  await using app = await makeTestApp({ clock });
  const { cluster, send } = app;
  const catalog = new Catalog(cluster);
  const source = 'export default () => 1';
  const save = async (digit: string) => {
    await app.settled();
    await app.advance(1_000);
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
  const put = (name: string, text: string, limits?: object[]) =>
    send('PUT', `/api/v1/functions/${name}`, { source: `export default ${text}`, limits });
  await put('caller', "(cloud) => cloud.invoke('f')", [{ runs: 1, perMs: 3_600_000 }]);
  await put('start', '(cloud, name, at) => cloud.start(name, {}, { at })');
  const at = new Date(clock.nowMs() + 3_600_000).toISOString();
  const startLater = (name: string) =>
    send('POST', '/api/v1/functions/start/invocations', { arguments: { name, at } });
  await save('3');
  await startLater('f');
  // The version of a callee is that of the time at which the run was accepted.
  for (const digit of ['4', '5', '6', '7']) {
    await save(digit);
    if (digit !== '6') await startLater('caller');
  }
  await save('8');
  // The limit holds the second of these.
  for (let count = 0; count < 2; count += 1)
    await send('POST', '/api/v1/functions/caller/invocations', {}, { prefer: 'respond-async' });
  await save('9');
  await save('a');
  const stored = new Set(Array.from('123456789ab', (digit) => digit.repeat(64)));
  const needed = await findNeededBlobs({ cluster, catalog }, stored);
  expect(Array.from(needed, ([digit]) => digit).join('')).toBe('1234578a');
});
