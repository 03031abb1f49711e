/**
 * The fields of a trace that describe values and reads: previews, siblings, candidates, groups, order.
 */
import { ApiDriver } from '../api-driver.ts';
import type { StreamEvent } from '../raw-http.ts';
import { expect, test } from '../contract-fixture.ts';
import { ServerProcess } from '../server-process.ts';

const READ = 'export default async (key, a, b, cloud) => { await cloud.get(key) }';
const WRITE =
  'export default async (key, value, cloud) => { await cloud.put(key, `secret ${value}`); return 1 }';

const ofKind = (events: readonly StreamEvent[], kind: string) =>
  events.filter((event) => event.kind === kind);

/** Two branches write `name` side by side, and a third node reads both values. */
async function traceOfConflict(api: ApiDriver, name: string): Promise<readonly StreamEvent[]> {
  await api.putFunction(`${name}_write`, WRITE);
  await api.putFunction(`${name}_read`, READ);
  await api.putDag(name, {
    nodes: [
      { id: 'a', function: `${name}_write` },
      { id: 'b', function: `${name}_write` },
      { id: 'end', function: `${name}_read` },
    ],
    edges: ['a', 'b'].map((from) => ({ from, to: 'end', parameter: from })),
  });
  const args = { a: { key: name, value: 'a' }, b: { key: name, value: 'b' }, end: { key: name } };
  const answer = await api.http.invokeDag(name, args, { consistency: 'causal' });
  expect(answer.status).toBe(200);
  return api.http.trace(answer.body.invocation);
}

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

test('PREVIEWS=off keeps stored values out of events', async () => {
  const server = await ServerProcess.start({ env: { PREVIEWS: 'off' } });
  try {
    const events = await traceOfConflict(new ApiDriver(server.url), 'conflict');
    expect(JSON.stringify(events)).not.toMatch(/secret|preview/u);
    for (const kind of ['cache.read', 'storage.merged']) {
      expect(ofKind(events, kind)).toMatchObject([{ values: [{ bytes: 10 }, { bytes: 10 }] }]);
    }
  } finally {
    await server.dispose();
  }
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
