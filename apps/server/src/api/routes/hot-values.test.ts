/**
 * Large values that functions read again and again, over HTTP.
 */
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const source = `export default async (step, given, cloud) => {
  const [, read] = await cloud.get(['absent', 'k']);
  const seen = [given[0]++, read[0]++];
  if (step === 'put') await cloud.put('k', read);
  return [...seen, (await cloud.get('k'))[0]];
}`;

test.each(['lww', 'causal'])('at %s, only a put changes a hot value', async (consistency) => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/change', { source });
  const value = { $bytes: Buffer.alloc(10_000, 1).toString('base64') };
  await server.send('PUT', '/api/v1/keys/k', { value });
  const seen: string[] = [];
  for (const step of ['read', 'read', 'put', 'read', 'read']) {
    const body = { arguments: { step }, references: { given: 'k' }, consistency };
    const answer = await server.send('POST', '/api/v1/functions/change/invocations', body);
    seen.push(answer.json().result.join(''));
  }
  expect(seen).toEqual(['111', '111', '112', '222', '222']);
  const { workers } = (await server.send('GET', '/api/v1/cluster')).json();
  expect(workers[0].cache.bytes).toBeGreaterThan(value.$bytes.length + 10_000);
});
