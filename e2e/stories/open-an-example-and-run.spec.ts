/**
 * Each example that comes with the server: opened from the start screen, run at once.
 */
import { coldTest } from '../cold-fixture.ts';
import { expect, test } from '../studio-fixture.ts';

// React Aria looks up its own texts in the browser's language.
test.use({ locale: 'de-DE' });

test('composition: f(g(x))', async ({ studio }) => {
  await studio.open();
  await studio.openExample('composition');
  await studio.expectNodes('increment', 'square');
  await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
  await studio.run();
  await studio.expectSucceeded('increment', 'square');
  await studio.expectResult(25);
  await studio.setArgument('increment', 'x', '9');
  await studio.run();
  await studio.expectResult(100);
  expect(await studio.executorOf('square')).toMatch(/^w[12]\/e[12]$/u);

  const kinds = await studio.eventKinds();
  expect(kinds[0]).toBe('invocation.started');
  expect(kinds).toEqual(
    expect.arrayContaining(['function.started', 'function.triggered', 'function.finished']),
  );
  expect(kinds.indexOf('function.finished')).toBeLessThan(kinds.indexOf('function.triggered'));
  expect(kinds).toContain('invocation.finished');
});

coldTest('weather: misses, then hits', async ({ studio }) => {
  await studio.open();
  await studio.openExample('weather');
  await studio.run();
  await studio.expectSucceeded('load', 'parse', 'group', 'rain', 'warmth', 'rank');
  await studio.expectEveryReadIs('load', 'miss');
  await studio.run();
  await studio.expectSucceeded('load', 'parse', 'group', 'rain', 'warmth', 'rank');
  await studio.expectEveryReadIs('load', 'hit');
  await studio.expectEveryReadIs('rank', 'hit');
});

coldTest('timeline: two workers, two versions of one key', async ({ studio }) => {
  await studio.open();
  await studio.openExample('timeline');
  await studio.chooseLevel('causal');
  await studio.run();
  await studio.expectSucceeded('phone', 'laptop', 'reply', 'cleo', 'dan', 'compare');
  const workerOf = async (node: string) => (await studio.executorOf(node)).split('/')[0];
  expect(await workerOf('phone')).not.toBe(await workerOf('laptop'));
  const versionAt = async (node: string) =>
    (await studio.writes(node)).find(({ key }) => key === 'posts:ann')?.version;
  const [phone, laptop] = [await versionAt('phone'), await versionAt('laptop')];
  expect(phone).toBeDefined();
  expect(laptop).toBeDefined();
  expect(phone).not.toEqual(laptop);
});

test('a run can be watched while it goes on', async ({ api, studio, unique }) => {
  const [wait, wake, dag] = [unique('wait'), unique('wake'), unique('watched')];
  const key = unique('key');
  await api.putFunction(wake, `export default (id, cloud) => cloud.send(id, 'go')`);
  await api.putFunction(
    wait,
    `export default async (key, ms, before = 0, cloud) => {
      await cloud.put(key, cloud.id)
      await cloud.flush()
      await cloud.recv({ timeoutMs: ms })
      return before + ms
    }`,
    { timeoutMs: 30_000 },
  );
  await api.putDag(dag, {
    nodes: ['a', 'b'].map((id) => ({ id, function: wait })),
    edges: [{ from: 'a', to: 'b', parameter: 'before' }],
  });
  await studio.openDag(dag);
  for (const node of ['a', 'b']) {
    await studio.setArgument(node, 'key', `${key}-${node}`);
    await studio.setArgument(node, 'ms', node === 'a' ? '25000' : '300');
  }
  await studio.run();
  await studio.expectStatus('a', 'running');
  await studio.expectProvenance(/^LIVE$/u);
  // The start and the write are two events, and may come in two frames.
  await expect.poll(() => studio.writes('a')).toHaveLength(1);
  await studio.expectStatus('a', 'running');
  const address = async () => (await api.findKey(`${key}-a`))?.value;
  await expect.poll(address).toBeDefined();
  await api.invokeFunction(wake, { id: await address() });
  await studio.expectSucceeded('a', 'b');
  await studio.expectResult(25_300);
});

test('a reload shows the same run of the same DAG', async ({ studio }) => {
  await studio.open();
  await studio.openExample('composition');
  await studio.setArgument('increment', 'x', '6');
  const invocation = await studio.run();
  await studio.expectResult(49);
  await studio.reload();
  await studio.expectShownRun(invocation);
  await studio.expectSucceeded('increment', 'square');
  await studio.expectResult(49);
});

coldTest('a worker is killed from the page while a run uses it', async ({ api, studio }) => {
  // The first attempt waits until its worker is killed. The second finds `go` set and returns at once.
  await api.putFunction(
    'slow',
    `export default async (x, cloud) => {
      if ((await cloud.get('go')) !== true) await cloud.recv({ timeoutMs: 60_000 })
      return x
    }`,
    { timeoutMs: 60_000 },
  );
  await api.putDag('slowly', { nodes: [{ id: 'a', function: 'slow' }], edges: [] });
  await studio.openDag('slowly');
  await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
  await studio.setArgument('a', 'x', '2500');
  await studio.run();
  await studio.expectStatus('a', 'running');
  await api.putKey('go', true);
  const [worker = ''] = (await studio.executorOf('a')).split('/');
  await studio.killWorker(worker);
  await studio.expectAttempt('a', 2);
  await studio.expectSucceeded('a');
  await studio.expectResult(2_500);
  await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
});
