/**
 * Tags stay valid over a restart, and hold in a long race.
 */
import { ApiDriver } from '../drivers/api-driver.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { bodies, IF_NEW, ifMatch } from './conditional-requests.ts';

test('tags outlast a restart, and an idempotent write is replayed', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  const idempotent = () =>
    api.http.send('PUT', keyPath('named'), { value: 1 }, { ...IF_NEW, 'idempotency-key': 'k' });
  const first = await idempotent();
  const saved = [];
  for (const [collection, bodyOf] of Object.entries(bodies)) {
    const path = `/api/v1/${collection}/tagged`;
    saved.push({ path, next: bodyOf(2), answer: await api.http.send('PUT', path, bodyOf(1)) });
  }
  await ownServer.killEverything();
  await ownServer.start();
  for (const { path, next, answer } of saved) {
    expect((await api.http.send('PUT', path, next, ifMatch(answer))).status).toBe(200);
  }
  expect((await idempotent()).body).toEqual(first.body);
  expect(ifMatch(await api.http.get(keyPath('named')))).toEqual(ifMatch(first));
});

test('a delete with a tag never removes a merge that its sender has not read', async ({
  api,
  unique,
}) => {
  const key = unique('drained');
  await api.putFunction(
    key,
    'export default (key, cloud) => cloud.merge(key, cloud.lattice.counter(1))',
  );
  let drained = 0;
  const drain = async () => {
    const read = await api.http.get<{ value: number }>(keyPath(key));
    if (read.status !== 200) return;
    if ((await api.http.send('DELETE', keyPath(key), undefined, ifMatch(read))).status === 200)
      drained += read.body.value;
  };
  for (let merges = 0; merges < 200; merges += 1) {
    await Promise.all([api.http.invokeFunction(key, { key }, { consistency: 'causal' }), drain()]);
  }
  await drain();
  expect(drained).toBe(200);
});
