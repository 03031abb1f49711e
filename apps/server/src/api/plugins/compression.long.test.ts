/**
 * Lists are compressed in every space, however long they are.
 */
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const headers = { 'accept-encoding': 'gzip' };

test.each([
  ['/api/v1/spaces/team', 1],
  // Over a million characters, which are sent in slices.
  ['/api/v1', 5],
])('the list under %s of %i long DAGs comes with gzip', async (root, count) => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/spaces/team', {});
  await server.send('PUT', `${root}/functions/f`, { source: 'export default () => 1' });
  const nodes = Array.from({ length: 1_000 }, (_, n) => ({
    id: `n${n}`.padEnd(64, '_'),
    function: 'f',
  }));
  for (let n = 0; n < count; n += 1) await server.send('PUT', `${root}/dags/d${n}`, { nodes });
  const url = `${root}/dags`;
  const plain = await server.send('GET', url);
  expect(plain.json().dags).toHaveLength(count);
  const packed = await server.send('GET', url, undefined, headers);
  expect(gunzipSync(packed.rawPayload).toString()).toBe(plain.body);
  const head = await server.app.inject({ method: 'HEAD', url, headers });
  expect([head.headers['content-encoding'], head.body]).toEqual(['gzip', '']);
});
