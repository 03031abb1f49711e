/**
 * The fields of a trace that describe values and reads: previews, siblings, candidates, groups, order.
 */
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { ofKind, traceOfConflict } from './conflict-trace.ts';

test('writes, triggers, reads and merges show both values of a conflict', async ({
  api,
  unique,
}) => {
  const key = unique('conflict');
  const events = await traceOfConflict(api, key);
  const writes = ofKind(events, 'cache.write');
  expect(writes).toHaveLength(2);
  for (const { node, version, preview } of writes) {
    expect(preview).toBe(`"secret ${node}"`);
    const trigger = ofKind(events, 'function.triggered').find(({ from }) => from === node);
    expect(trigger?.['writes']).toEqual({ [key]: version });
  }
  const values = expect.arrayContaining(
    writes.map(({ version, preview }) => expect.objectContaining({ version, preview })),
  );
  const [read] = ofKind(events, 'cache.read');
  expect(read).toMatchObject({ values, held: [{ source: 'own-write', verdict: 'served' }] });
  expect(ofKind(events, 'storage.merged')).toMatchObject([
    { values, etag: String(read?.['etag']) },
  ]);
});

test('reads that were asked for together share a number, as misses and as hits', async ({
  api,
  unique,
}) => {
  const name = unique('groups');
  await api.putFunction(
    name,
    `export default async (p, a, b, cloud) => {
      await cloud.get([p + 'c', p + 'd'])
      await cloud.get(p + 'e')
      await Promise.all([cloud.get(p + 'f'), cloud.siblings(p + 'g'), cloud.get([p + 'h'])])
      await cloud.get(p + 'i')
    }`,
  );
  await Promise.all(['a', 'b'].map((letter) => api.putKey(name + letter, 1)));
  const args = { p: name, a: { $ref: `${name}a` }, b: { $ref: `${name}b` } };
  // With more runs than workers, at least one run finds a warm cache.
  for (let run = 0; run < 3; run += 1) {
    const answer = await api.invokeFunction(name, args);
    const reads = ofKind(await api.http.trace(answer.invocation), 'cache.read');
    const groups = Object.fromEntries(reads.map(({ key, together }) => [key?.at(-1), together]));
    expect(groups).toEqual({ a: 0, b: 0, c: 1, d: 1, e: 2, f: 3, g: 3, h: 3, i: 4 });
  }
});

test('a miss names the storage node and arrives there before the merge of its run', async ({
  api,
  unique,
}) => {
  const key = unique('count');
  await api.putFunction(
    key,
    'export default async (key, cloud) => cloud.put(key, (await cloud.get(key)) + 1)',
  );
  await api.putKey(key, 41);
  const events = await api.http.trace((await api.invokeFunction(key, { key })).invocation);
  const [read] = ofKind(events, 'cache.read');
  const [merged] = ofKind(events, 'storage.merged');
  expect(read).toMatchObject({
    preview: '41',
    because: expect.stringContaining('from storage'),
    held: [
      { source: 'local', verdict: 'none' },
      { source: 'store', from: merged?.['storage'], verdict: 'served' },
    ],
  });
  expect(merged).toMatchObject({ preview: '42', replaces: String(read?.['etag']) });
  expect(merged?.['arrival']).toBeGreaterThan(Number(read?.['arrival']));
});
