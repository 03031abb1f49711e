/**
 * Traces: causes precede effects, a miss precedes hits, and versions grow with each write.
 */
import type { DagBody } from '@stormglass/client';
import type { StreamEvent } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { expectCausalOrder, isNewer } from './causal-order.ts';

const TOUCH = `export default async (key, input = [], cloud) => {
  const before = (await cloud.get(key)) ?? 0
  await cloud.put(key, before + 1)
  return [...input, before]
}`;

const READ = 'export default async (key, cloud) => cloud.get(key)';
const WRITE = 'export default async (key, value, cloud) => { await cloud.put(key, value) }';

for (const consistency of ['lww', 'repeatable-read', 'causal'] as const) {
  test(`at ${consistency} the events of a diamond stand in causal order`, async ({
    api,
    unique,
  }) => {
    const [touch, join, name, key] = [
      unique('touch'),
      unique('join'),
      unique('diamond'),
      unique('k'),
    ];
    await api.putFunction(touch, TOUCH);
    await api.putFunction(join, 'export default (a, b) => [a, b]');
    const dag: DagBody = {
      nodes: [
        { id: 'top', function: touch },
        { id: 'left', function: touch },
        { id: 'right', function: touch },
        { id: 'end', function: join },
      ],
      edges: [
        { from: 'top', to: 'left', parameter: 'input' },
        { from: 'top', to: 'right', parameter: 'input' },
        { from: 'left', to: 'end', parameter: 'a' },
        { from: 'right', to: 'end', parameter: 'b' },
      ],
    };
    await api.putDag(name, dag);
    const args = { top: { key }, left: { key: `${key}:l` }, right: { key: `${key}:r` } };
    for (let run = 0; run < 5; run += 1) {
      const answer = await api.http.invokeDag(name, args, { consistency });
      expect(answer.status).toBe(200);
      const events = await api.http.trace(answer.body.invocation);
      expectCausalOrder(events, dag);
      expect(events.filter(({ kind }) => kind === 'cache.write')).toHaveLength(3);
      for (const event of events.filter(({ kind }) => kind === 'cache.read')) {
        expect(event).toMatchObject({
          invocation: answer.body.invocation,
          worker: expect.any(String),
          executor: expect.any(String),
          rule: expect.any(String),
          because: expect.any(String),
          held: expect.arrayContaining([expect.objectContaining({ verdict: 'served' })]),
          siblings: expect.any(Number),
          bytes: expect.any(Number),
          durationUs: expect.any(Number),
        });
      }
    }
  });

  test(`at ${consistency} a worker misses a key once and then hits`, async ({ api, unique }) => {
    const [read, key] = [unique('read'), unique('cold')];
    await api.putFunction(read, READ);
    await api.putKey(key, { warm: true });
    const outcomes = new Map<string, (string | undefined)[]>();
    for (let run = 0; run < 4; run += 1) {
      const answer = await api.invokeFunction(read, { key }, { consistency });
      expect(answer.result).toEqual({ warm: true });
      const reads = (await api.http.trace(answer.invocation)).filter(
        (event) => event.kind === 'cache.read' && event.key === key,
      );
      expect(reads).toHaveLength(1);
      const { worker = '', outcome } = reads[0]!;
      outcomes.set(worker, [...(outcomes.get(worker) ?? []), outcome]);
    }
    for (const [worker, seen] of outcomes) {
      const expected = seen.map((_, index) => (index === 0 ? 'miss' : 'hit'));
      expect(seen, `reads on ${worker}`).toEqual(expected);
    }
    const cluster = await api.cluster();
    const warm = cluster.workers.filter(({ id }) => outcomes.has(id));
    for (const { cache } of warm) expect(cache.keys).toBeGreaterThan(0);
  });

  test(`at ${consistency} the version vector of a key grows with each write`, async ({
    api,
    unique,
  }) => {
    const [write, key] = [unique('write'), unique('growing')];
    await api.putFunction(write, WRITE);
    let version = (await api.putKey(key, 0)).version;
    let session: string | undefined;
    for (const value of [1, 2, 3, 4]) {
      const answer = await api.invokeFunction(write, { key, value }, { consistency, session });
      session = answer.session;
      const written = (await api.http.trace(answer.invocation)).find(
        ({ kind }) => kind === 'cache.write',
      );
      expect(written).toMatchObject({ key, node: write });
      const stored = await api.key(key);
      expect(
        stored.version,
        `${JSON.stringify(stored.version)} after ${JSON.stringify(version)}`,
      ).not.toEqual(version);
      expect(isNewer(stored.version, version)).toBe(true);
      ({ version } = stored);
    }
  });
}

test('a reference is a read like any other, and a hint where to run', async ({ api, unique }) => {
  const [size, load] = [unique('size'), unique('load')];
  await api.putFunction(size, 'export default (value) => value.length');
  await api.putFunction(load, 'export default (keys, cloud) => cloud.get(keys)');
  await api.putDag(load, { nodes: ['a', 'b'].map((id) => ({ id, function: load })) });
  const newKeys = async (length: number) => {
    const keys = Array.from({ length }, () => unique('ref'));
    await Promise.all(keys.map((key) => api.putKey(key, 'x'.repeat(1_000))));
    return keys;
  };
  const readsOf = async ({ invocation }: { invocation: string }) =>
    (await api.trace(invocation)).filter(({ kind }) => kind === 'cache.read');
  const outcomesOf = async (keys: readonly string[]) => {
    const reads: StreamEvent[] = [];
    for (const key of keys) {
      const answer = await api.invokeFunction(size, { value: { $ref: key } });
      expect(answer.result).toBe(1_000);
      reads.push(...(await readsOf(answer)));
    }
    return reads.map(({ outcome }) => outcome);
  };
  expect(await outcomesOf(await newKeys(1))).toEqual(['miss']);

  // Two nodes side by side go to two workers, unless one is still restarting after an earlier test.
  const keys = { a: [] as string[], b: [] as string[] };
  await expect
    .poll(async () => {
      [keys.a, keys.b] = [await newKeys(32), await newKeys(32)];
      const loaded = await api.invokeDag(load, { a: { keys: keys.a }, b: { keys: keys.b } });
      return new Set((await readsOf(loaded)).map(({ worker }) => worker)).size;
    })
    .toBe(2);
  // Each key is used once, because a miss would bring it to the other worker too. Neither staying on one
  // worker nor taking turns gives four hits.
  const nextFour = () => outcomesOf([...keys.a.splice(0, 2), ...keys.b.splice(0, 2)]);
  const hits = ['hit', 'hit', 'hit', 'hit'];
  await expect.poll(nextFour, { message: 'the caches have reported their keys' }).toEqual(hits);
  expect(await nextFour()).toEqual(hits);
});

test('the session travels with the trigger', async ({ api, unique }) => {
  const [touch, name, key] = [unique('touch'), unique('pair'), unique('carried')];
  await api.putFunction(touch, TOUCH);
  await api.putDag(name, {
    nodes: [
      { id: 'a', function: touch },
      { id: 'b', function: touch },
    ],
    edges: [{ from: 'a', to: 'b', parameter: 'input' }],
  });
  await api.putKey(key, 10);
  const args = { a: { key }, b: { key } };
  const answer = await api.invokeDag(name, args, { consistency: 'repeatable-read' });
  expect(answer.result).toEqual([10, 11]);
  const events = await api.http.trace(answer.invocation);
  const triggered = events.find(({ kind }) => kind === 'function.triggered');
  expect(triggered).toMatchObject({ from: 'a', to: 'b', bytes: expect.any(Number) });
  expect(Object.keys(triggered?.['readSet'] ?? {})).toContain(key);
});

test('a second read in one run hits what the first one fetched', async ({ api, unique }) => {
  const [name, key] = [unique('twice'), unique('again')];
  await api.putFunction(
    name,
    'export default async (key, cloud) => [await cloud.get(key), await cloud.get(key)]',
  );
  await api.putKey(key, 'v');
  const answer = await api.invokeFunction(name, { key }, { consistency: 'causal' });
  expect(answer.result).toEqual(['v', 'v']);
  const reads = (await api.http.trace(answer.invocation)).filter(
    ({ kind }) => kind === 'cache.read',
  );
  expect(reads.map(({ outcome }) => outcome)).toEqual(['miss', 'hit']);
  expect(reads[1]?.version).toEqual(reads[0]?.version);
});

test('a read says what the cache held when it was asked', async ({ api, unique }) => {
  const [read, key] = [unique('read'), unique('found')];
  await api.putFunction(read, READ);
  const { version } = await api.putKey(key, 1);
  // Calls may change workers, so continue until one is served by a worker for the second time.
  const workers = new Set<string | undefined>();
  for (let isRepeated = false; !isRepeated;) {
    const { invocation } = await api.invokeFunction(read, { key });
    const event = (await api.http.trace(invocation)).find(({ kind }) => kind === 'cache.read');
    isRepeated = workers.has(event?.worker);
    workers.add(event?.worker);
    expect({ outcome: event?.outcome, found: event?.['found'] }).toEqual(
      isRepeated ? { outcome: 'hit', found: version } : { outcome: 'miss', found: undefined },
    );
  }
});
