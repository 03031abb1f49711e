// Spaces below the routes: the real roles and isolates, called through the gateway.
import { EventLog } from '@stormglass/control';
import { qualify, SPACE_LIMITS } from '@stormglass/core';
import { expect, test } from 'vitest';
import { eventBytesOf } from './event-bytes.ts';
import {
  readContents,
  define,
  failureOf,
  refTo,
  requestOf,
  run,
} from '../../testkit/space-calls.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const MARK = qualify('a', '').charAt(0);
const fill = (count: number) => `for (let n = 0; n < ${count}; n++) await cloud.put('k' + n, 1);`;

test.each(['main', 'b'])(
  '[SPACE1] in %s a key that is spelt like one of another space is its own',
  async (id) => {
    const { client } = await startTestCluster();
    const key = qualify('a', 'k');
    await client.in('a').put('k', '"of a"');
    const code = `const seen = await cloud.get('${key}'); await cloud.put('${key}', 1); return [x, seen];`;
    expect((await run(client.in(id), code, refTo(key))).result).toEqual([0, null]);
    expect(await readContents(client.in(id))).toEqual({ [key]: '1' });
    expect(await readContents(client.in('a'))).toEqual({ k: '"of a"' });
  },
);

test('[SPACE1] a session with a key of full length continues in its space and in no other', async () => {
  const { client } = await startTestCluster();
  const { sessionToken } = await run(client.in('a'), `await cloud.put('€'.repeat(1024), 7);`);
  const read = (id: string) =>
    run(client.in(id), `return cloud.get('€'.repeat(1024));`, { sessionToken });
  expect((await read('a')).result).toBe(7);
  for (const id of ['b', 'main']) expect((await read(id)).failure?.type).toBe('invalid-session');
});

test('[SPACE1] mail does not reach a function of another space', async () => {
  const { client } = await startTestCluster();
  await define(client, 'listen', 'return cloud.recv();');
  const listening = client.invoke(requestOf('listen', { invocation: 'ear' }));
  const send = (id: string) =>
    run(client.in(id), `await cloud.send('w1/e1#ear.1.listen', '${id}');`);
  expect((await send('a')).failure?.type).toBe('receiver-gone');
  await send('main');
  expect((await listening).results.get('listen')).toContain('"main"');
  const own = await run(client.in('a'), `await cloud.send(cloud.id, 'me'); return cloud.recv();`);
  expect(own.result).toMatchObject({ message: 'me' });
});

test('[SPACE2] failures and events have local names, and main sees none of the events', async () => {
  const { client, router, log: mainLog, whenLogged } = await startTestCluster();
  const [log, space] = [new EventLog(eventBytesOf), client.in('a')];
  router.add('a', log);
  const texts: string[] = [];
  const ofMain: string[] = [];
  await whenLogged();
  log.onAppend((entry) => texts.push(entry.text()));
  mainLog.onAppend((entry) => ofMain.push(entry.text()));
  await run(
    space,
    `await cloud.get('k'); await cloud.put('k', 1); await cloud.merge('n', cloud.lattice.counter(1)); console.log(x);`,
  );
  const nodes = ['one', 'two'].map((id) => ({ id, function: 'f' }));
  const edges = [{ from: 'one', to: 'two', parameter: 'x' }];
  await space.register({ type: 'put-dag', dag: { name: 'd', version: 0, nodes, edges } });
  expect((await space.invoke(requestOf('', { target: { dag: 'd' } }))).failure).toBeUndefined();
  const caught = await run(space, `return cloud.put('n', 1).catch((error) => error.message);`);
  const failures = [
    failureOf(await space.put('n', '1')),
    (await run(space, `await cloud.put('n', 1);`)).failure,
    (await run(space, 'return 1;', { store: 'n' })).failure,
  ];
  await whenLogged();
  expect(caught.result).toContain('"n"');
  expect(failures.map((failure) => failure?.key)).toEqual(['n', 'n', 'n']);
  expect(texts.join()).toContain('function.triggered');
  expect([JSON.stringify(failures), ...texts].filter((text) => text.includes(MARK))).toEqual([]);
  expect(ofMain).toEqual([]);
});

test('[SPACE3] writes past 1,000 keys are refused whole, also together and after a restart', async () => {
  const first = await startTestCluster();
  const full = { type: 'space-full', limit: 'keys' };
  const lww = { consistency: 'lww', trace: false } as const;
  const before = first.client.in('a');
  expect((await run(before, fill(1_001), lww)).failure).toMatchObject(full);
  expect((await run(before, fill(Infinity), lww)).failure).toMatchObject(full);
  expect(await readContents(before)).toEqual({});
  await run(before, fill(997), lww);
  const puts = await Promise.all(['a', 'b', 'c', 'd', 'e'].map((key) => before.put(key, '1')));
  expect(puts.filter(({ ok }) => ok)).toHaveLength(3);
  const usage = await first.client.usageOf('a');

  const { client } = await startTestCluster({ restarts: first });
  const space = client.in('a');
  expect(await client.usageOf('a')).toEqual(usage);
  expect(failureOf(await space.put('new', '1'))).toMatchObject(full);
  expect(
    (await run(space, `await cloud.put('k0', 2); await cloud.put('new', 1);`)).failure,
  ).toMatchObject(full);
  expect((await readContents(space))['k0']).toBe('1');
  expect(
    (await run(space, `await cloud.put('new', 1); await cloud.delete('k0');`)).failure,
  ).toBeUndefined();
  await space.delete('k1');
  expect((await space.put('newer', '1')).ok).toBe(true);
  expect((await run(client, fill(1_001), lww)).failure).toBeUndefined();
});

test('[SPACE3] 16 MB count in UTF-8, and a smaller value frees room', async () => {
  const { client } = await startTestCluster();
  const space = client.in('a');
  const value = JSON.stringify('€'.repeat(3_000_000));
  await space.put('a', value);
  expect((await client.usageOf('a')).bytes).toBe(9_000_003);
  expect(failureOf(await space.put('b', value))?.limit).toBe('bytes');
  await space.put('a', '1');
  expect((await space.put('b', value)).ok).toBe(true);
});

test('[SPACE3] a space has 50 functions, with capped time and memory', async () => {
  const { client } = await startTestCluster();
  const space = client.in('a');
  for (let index = 0; index < 50; index += 1) await define(space, `f${index}`, '', `id${index}`);
  expect((await define(space, 'more', '')).failure?.limit).toBe('functions');
  expect((await define(space, 'f0', '')).failure).toBeUndefined();
  expect((await define(space, 'renamed', '', 'id1')).failure).toBeUndefined();
  expect(client.in('a').registry.function('f0')).toMatchObject({
    timeoutMs: 2_000,
    memoryMb: 32,
  });
});

test('[SPACE4] clearing a space ends its runs and leaves nothing, and the others keep everything', async () => {
  const first = await startTestCluster();
  const space = first.client.in('a');
  await run(space, fill(300));
  await run(first.client.in('ab'), fill(1));
  await define(space, 'wait', 'await cloud.recv();');
  const nodes = [{ id: 'f', function: 'f' }];
  await space.register({ type: 'put-dag', dag: { name: 'd', version: 0, nodes, edges: [] } });
  const runs = Array.from({ length: SPACE_LIMITS.waitingRuns + 1 }, () =>
    space.invoke(requestOf('wait')),
  );
  expect((await space.invoke(requestOf('wait'))).failure?.limit).toBe('runs');
  expect((await space.clear()).ok).toBe(true);
  for (const { failure } of await Promise.all(runs)) expect(failure?.type).toBe('cancelled');
  const { client } = await startTestCluster({ restarts: first });
  expect(await client.usageOf('a')).toEqual({ functions: 0, dags: 0, keys: 0, bytes: 0 });
  expect(await client.usageOf('ab')).toEqual({ functions: 1, dags: 0, keys: 1, bytes: 3 });
});

test('[SPACE4] a cleared space leaves neither its registry nor its isolates behind', async () => {
  const { client } = await startTestCluster();
  const space = client.in('a');
  await run(space, `return 'old' + ++calls;`);
  await space.clear();
  expect((await run(space, `return 'new' + ++calls;`)).result).toBe('new1');
  expect(client.in('a').registry.function('f')?.version).toBe(1);
});
