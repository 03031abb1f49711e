// The disk refuses to remove the list from which an interrupted import would be undone.
import { memoryStore, StoreRefusal } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const functions = [{ name: 'f', source: 'export default () => 1' }];
const dag = { nodes: [{ id: 'f', function: 'f' }] };

async function startRefusing() {
  const disk = memoryStore();
  const state = { refusesRemovals: true };
  const remove = (keys) =>
    state.refusesRemovals
      ? Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'The disk is full.' }))
      : disk.remove(keys);
  const ownStore = { ...disk, remove };
  const cluster = await startTestCluster({ restarts: { ownStore, close: () => undefined } });
  const app = await makeTestApp({ cluster });
  const status = async (method, path, body?) =>
    (await app.send(method, `/api/v1/${path}`, body)).statusCode;
  return { app, state, status };
}

test('an import whose last DAG is saved succeeds, and that DAG changes only once the list is gone', async () => {
  const { app, state, status } = await startRefusing();
  await using _ = app;
  const bundle = { stormglass: 1, functions, dags: [{ name: 'd', ...dag }] };
  expect([await status('POST', 'bundles', bundle), await status('GET', 'dags/d')]).toEqual([
    200, 200,
  ]);
  expect(await status('PUT', 'dags/d', { ...dag, timeoutMs: 5_000 })).toBe(507);
  state.refusesRemovals = false;
  expect(await status('PUT', 'dags/d', { ...dag, timeoutMs: 5_000 })).toBe(200);
});

test('an import that only the removal of its list completes is refused and undone', async () => {
  const { app, state, status } = await startRefusing();
  await using _ = app;
  const data = [{ key: 'k', value: 1 }];
  expect(await status('POST', 'bundles', { stormglass: 1, data })).toBe(507);
  state.refusesRemovals = false;
  expect(await status('GET', 'keys/k')).toBe(404);
});
