/**
 * The examples install, run, and give correct results.
 */
import { consistencyLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';

async function open(server: TestApp, id: string) {
  const { examples } = (await server.send('GET', '/api/v1/examples')).json();
  const example = examples.find((candidate: { id: string }) => candidate.id === id);
  const installed = await server.send('POST', `/api/v1/examples/${id}/install`);
  expect(installed.statusCode, installed.body).toBe(200);
  expect(installed.json()).toEqual({ dag: example.dag });
  const path = `/api/v1/dags/${example.dag}`;
  const savedAgain = await server.send('PUT', path, (await server.send('GET', path)).json());
  expect([savedAgain.statusCode, savedAgain.json().warning]).toEqual([200, undefined]);
  return async (changed: object = {}, consistency: string = example.consistency) => {
    const body = { arguments: { ...example.arguments, ...changed }, consistency };
    const answer = await server.send('POST', `/api/v1/dags/${example.dag}/invocations`, body);
    expect(answer.statusCode, answer.body).toBe(200);
    const { invocation, result } = answer.json();
    const trace = (await server.send('GET', `/api/v1/invocations/${invocation}/trace`)).json();
    const reads = trace.events.filter((event: { kind: string }) => event.kind === 'cache.read');
    return { result, reads };
  };
}

test('composition: f(g(4)) is 25', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'composition');
  expect((await run()).result).toBe(25);
});

test('retwis: the late reader sees the answer immediately, the early one in the next run', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'retwis');
  const before = ['#2 bo: Again! (re: Fog until ten.)', '#1 port: Fog until ten.'];
  const after = ['#3 bo: From noon. (re: Is the ferry running?)', ...before];
  expect((await run()).result).toMatchObject({ late: after, early: before });
  await expect.poll(async () => (await run()).result.early).toContain(after[0]);
});

test('gossip: the estimates reach the mean at six levels, but not in two rounds', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'gossip');
  const agreed = '15.0  15.0  15.0';
  // The members flush their addresses, which `serializable` refuses.
  for (const level of consistencyLevels) {
    const { result } = await run({ plan: { members: 3, rounds: 20 } }, level);
    expect(result).toMatchObject({ reading: '10.0  12.0  23.0', 'round 20': agreed });
    expect(result['round 2']).not.toBe(agreed);
  }
});

test('weather: November is the wettest month of Seattle; the second run hits', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'weather');
  const first = await run();
  expect(first.result.runs).toBe(1);
  expect(first.result.wettest).toHaveLength(3);
  expect(first.result.sentence).toBe(await expectedSentence());
  const outcomes = (reads: { outcome: string }[]) => new Set(reads.map(({ outcome }) => outcome));
  expect(first.reads.length).toBeGreaterThanOrEqual(6);
  expect(outcomes(first.reads)).toEqual(new Set(['miss']));
  const second = await run();
  expect(second.result.runs).toBe(2);
  expect(outcomes(second.reads)).toEqual(new Set(['hit']));
  const ranking = (await server.send('GET', '/api/v1/keys/weather:seattle:ranking')).json();
  expect(ranking.value.sentence).toBe(first.result.sentence);
});

/** Computed another way, straight from the file. */
async function expectedSentence(): Promise<string> {
  const { readFile } = await import('node:fs/promises');
  const file = new URL('weather/seattle-weather.csv', import.meta.url);
  const days = (await readFile(file, 'utf8')).trim().split(/\r?\n/u).slice(1);
  const month = (name: string, number: number) => {
    const rows = days
      .map((line) => line.split(','))
      .filter(([date]) => Number(date!.slice(5, 7)) === number);
    const rain = rows.map(([, rainMm]) => Number(rainMm));
    const means = rows.map(([, , high, low]) => (Number(high) + Number(low)) / 2);
    return {
      name,
      rainMm: Math.round(rain.reduce((a, b) => a + b) / 4),
      wetDays: Math.round(rain.filter((mm) => mm > 0).length / 4),
      meanC: Math.round((means.reduce((a, b) => a + b) / means.length) * 10) / 10,
    };
  };
  const names =
    'January February March April May June July August September October November December';
  const months = names.split(' ').map((name, index) => month(name, index + 1));
  const wettest = months.toSorted((a, b) => b.rainMm - a.rainMm)[0]!;
  const warmest = months.toSorted((a, b) => b.meanC - a.meanC)[0]!;
  return (
    `${wettest.name} is the wettest month (${wettest.rainMm} mm on ${wettest.wetDays} days), ` +
    `${warmest.name} the warmest (${warmest.meanC} °C).`
  );
}

test('timeline: last writer wins loses one of two concurrent posts', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'timeline');
  const { result } = await run();
  expect(result).toMatchObject({ siblings: 1, lost: [expect.stringMatching(/^ann-2-/u)] });
  const keys = (await server.send('GET', '/api/v1/keys?prefix=post:ann')).json().keys;
  expect(keys.map(({ key }: { key: string }) => key)).toEqual([
    'post:ann-1-hello',
    'post:ann-2-pictures-of-the-storm',
    'post:ann-2-storm-over-the-bay',
    'post:ann-2-storm-over-the-bay-reply-1',
  ]);
  await run();
});

const install = async (server: TestApp, id: string, body?: object) =>
  (await server.send('POST', `/api/v1/examples/${id}/install`, body)).json();

test.each([
  ['functions/increment', { source: 'export default (x) => x + 100' }],
  ['functions/square', { source: 'export default (side) => side' }],
  ['dags/composition', { nodes: [{ id: 'square', function: 'square' }] }],
])('a changed %s stays, and everybody gets one copy as delivered', async (path, body) => {
  await using server = await makeTestApp();
  await open(server, 'composition');
  await server.send('PUT', `/api/v1/${path}`, body);
  const answers = await Promise.all([1, 2].map(() => install(server, 'composition')));
  expect(answers).toEqual([{ dag: 'composition-2' }, { dag: 'composition-2' }]);
  const run = await server.send('POST', '/api/v1/dags/composition-2/invocations', {
    arguments: { increment: { x: 4 } },
  });
  expect(run.json().result).toBe(25);
  expect((await server.send('GET', `/api/v1/${path}`)).json()).toMatchObject(body);
});

test('running an example and moving its nodes do not change it', async () => {
  await using server = await makeTestApp();
  await (
    await open(server, 'timeline')
  )();
  const { nodes, edges, consistency } = (await server.send('GET', '/api/v1/dags/timeline')).json();
  await server.send('PUT', '/api/v1/dags/timeline', {
    nodes: nodes.toReversed(),
    edges,
    consistency,
  });
  expect(await install(server, 'timeline')).toEqual({ dag: 'timeline' });
});

test('changed keys are named, and restored only on request', async () => {
  await using server = await makeTestApp();
  await open(server, 'timeline');
  const ann = async () => (await server.send('GET', '/api/v1/keys/user:ann')).json().value;
  await server.send('PUT', '/api/v1/keys/user:ann', { value: 'mine' });
  await server.send('DELETE', '/api/v1/keys/user:ben');
  expect(await install(server, 'timeline')).toEqual({ dag: 'timeline', changedKeys: ['user:ann'] });
  expect(await ann()).toBe('mine');
  expect(await install(server, 'timeline', { restoreKeys: true })).toEqual({ dag: 'timeline' });
  expect(await ann()).toEqual({ name: 'Ann' });
});

test.each([
  ['timeline', 'user:ann'],
  ['retwis', 'tweets:bo'],
  ['weather', 'weather:seattle:ranking'],
  ['likes', 'likes:storm'],
  ['shop', 'shop:stock:tea'],
  ['order', 'order:price:tea'],
])('%s keeps out of the way of a user who has %s', async (id, key) => {
  await using server = await makeTestApp();
  const get = async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json();
  await server.send('PUT', `/api/v1/keys/${key}`, { value: 'mine' });
  const own = await get('keys');
  const example = (await get('examples')).examples.find(
    (candidate: { id: string }) => candidate.id === id,
  );
  for (const restoreKeys of [false, true]) {
    expect(await install(server, id, { restoreKeys })).toEqual({ dag: id, keyPrefix: 'example:' });
    const body = { arguments: example.arguments };
    const run = await server.send('POST', `/api/v1/dags/${id}/invocations`, body);
    expect(run.statusCode, run.body).toBe(200);
  }
  const { keys } = await get('keys?limit=200');
  expect(
    keys.filter((candidate: { key: string }) => !candidate.key.startsWith('example:')),
  ).toEqual(own.keys);
});

test('an example keeps its keys after its functions were changed', async () => {
  await using server = await makeTestApp();
  await open(server, 'retwis');
  for (const name of ['postTweet', 'readFeed']) {
    const { source } = (await server.send('GET', `/api/v1/functions/${name}`)).json();
    await server.send('PUT', `/api/v1/functions/${name}`, { source: `// Mine.\n${source}` });
  }
  expect(await install(server, 'retwis')).toEqual({ dag: 'retwis-2' });
  const { functions } = (await server.send('GET', '/api/v1/functions')).json();
  const own = functions.filter(({ example }: { example?: string }) => example !== 'retwis');
  expect(own).toMatchObject([{ name: 'postTweet' }, { name: 'readFeed' }]);
  const { version } = (await server.send('GET', '/api/v1/keys/follows:cy')).json();
  expect(version, 'the keys of a causal example').not.toHaveProperty('lww');
});

test('shop: two concurrent orders succeed, and the stock falls by one', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'shop');
  const orders = await Promise.all([1, 2].map((number) => run({ order: { number } })));
  for (const { result } of orders) expect(result).toMatch(/^Customer \d+ paid .* 4999 left\.$/u);
  expect((await server.send('GET', '/api/v1/keys/shop:stock:tea')).json().value).toBe(4_999);
});

test('order: a large one is reviewed and shipped, and a refused one gives its items back', async () => {
  await using server = await makeTestApp();
  const run = await open(server, 'order');
  const held = async () => (await server.send('GET', '/api/v1/keys/order:held:tea')).json().value;
  expect((await run()).result).toBe('Ada gets 3 parcels. Paid 588 EUR, confirmed at check 3.');
  expect(await held()).toBe(2);
  const refused = async (card: string, tea: number) =>
    (await run({ take: { customer: 'Bo', card, basket: { tea } } })).result;
  expect(await refused('expired', 1)).toBe('Not sold: The card has expired.');
  expect(await refused('valid', 1_000)).toBe('Not sold: Orders above 2000 need a contract.');
  expect(await held()).toBe(2);
});

test('an example that is not there', async () => {
  await using server = await makeTestApp();
  const answer = await server.send('POST', '/api/v1/examples/nothing/install');
  expect(answer.json()).toMatchObject({ type: 'not-found', status: 404 });
});

test('nodes of an example stand apart', async () => {
  await using server = await makeTestApp();
  const { examples } = (await server.send('GET', '/api/v1/examples')).json();
  for (const { id } of examples) {
    await server.send('POST', `/api/v1/examples/${id}/install`);
  }
  const { dags } = (await server.send('GET', '/api/v1/bundle')).json();
  expect(dags.length).toBeGreaterThanOrEqual(examples.length);
  for (const { nodes, layout } of dags) {
    const places = nodes.map((node: { id: string }) => layout[node.id]);
    for (const [index, a] of places.entries()) {
      for (const b of places.slice(index + 1)) {
        const isApart = Math.abs(a.x - b.x) >= 208 + 56 || Math.abs(a.y - b.y) >= 130;
        expect(isApart, `${JSON.stringify(a)} ${JSON.stringify(b)}`).toBe(true);
      }
    }
  }
});
