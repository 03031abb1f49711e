// Ordinary programs that state no level, beside other runs. A service whose answers the test holds back
// orders them.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { endpointsOf } from '../../testkit/test-endpoints.ts';

const many = (length: number, one) => Promise.all(Array.from({ length }, (_, at) => one(at)));

async function start() {
  const server = await makeTestApp();
  onTestFinished(() => server.app.close());
  const received: string[] = [];
  const paths = new Set<string>();
  const held: (() => void)[] = [];
  const answer = async (request, response) => {
    received.push(await text(request));
    paths.add(request.url);
    if (request.url.startsWith('/held')) held.push(() => response.end());
    else response.end();
  };
  const service = createServer((...both) => void answer(...both)).listen(0, '127.0.0.1');
  await once(service, 'listening');
  onTestFinished(() => service.close().closeAllConnections());
  const host = `127.0.0.1:${service.address().port}`;
  const { put, serve } = endpointsOf(server.send);
  await put('/outbound-hosts', { hosts: [host] });
  const withHost = (code: string) => code.replaceAll('SERVICE', `http://${host}`);
  const define = (name: string, code: string, more = {}) =>
    put(`/functions/${name}`, { source: `export default ${withHost(code)}`, ...more });
  const run = async (name: string, values = {}) =>
    (
      await server.send('POST', `/api/v1/functions/${name}/invocations`, { arguments: values })
    ).json();
  await define(
    'set',
    'async (values, cloud) => { for (const key in values) await cloud.put(key, values[key]); }',
  );
  return {
    ...{ define, run, received, paths, put },
    serve: (name: string, code: string, http = {}) => serve(name, withHost(code), http),
    set: (values: object) => run('set', { values }),
    valueOf: async (key: string) => (await server.send('GET', `/api/v1/keys/${key}`)).json().value,
    whenHeld: (count = 1) =>
      vi.waitFor(() => expect(held).toHaveLength(count), { timeout: 20_000 }),
    release: () => held.splice(0).forEach((end) => end()),
  };
}

test('every concurrent increment counts', async () => {
  const app = await start();
  await app.define('add', "async (cloud) => cloud.put('n', ((await cloud.get('n')) ?? 0) + 1)");
  await many(40, () => app.run('add'));
  expect(await app.valueOf('n')).toBe(40);
});

test.each([
  ['a key', "cloud.get('a')", 1],
  ['a range', "cloud.count({ prefix: 'a' })", 1],
])('a slow reader of %s that has changed needs one attempt', async (_, read, result) => {
  const app = await start();
  await app.define(
    'read',
    `async (cloud) => { const found = await ${read}; await fetch('SERVICE/held'); return found; }`,
  );
  await app.set({ a: 1 });
  const reading = app.run('read');
  await app.whenHeld();
  expect(await app.set({ a: 2, another: 1 })).toMatchObject({ attempts: 1 });
  app.release();
  expect(await reading).toMatchObject({ attempts: 1, result });
});

test('a reader whose versions were never current together restarts', async () => {
  const app = await start();
  await app.define(
    'both',
    "async (cloud) => [await cloud.get('a'), (await fetch('SERVICE/held')).ok, await cloud.get('b')]",
  );
  await app.set({ a: 1, b: 1 });
  const reading = app.run('both');
  await app.whenHeld();
  await app.set({ a: 2 });
  await app.set({ b: 2 });
  app.release();
  expect(await reading).toMatchObject({ attempts: 2, result: [2, true, 2] });
});

test('runs that post the time and then update one key send one request each', async () => {
  const app = await start();
  await app.define(
    'post',
    `async (cloud) => {
      await fetch('SERVICE/', { method: 'POST', body: [Date.now(), Math.random(), crypto.randomUUID()].join() });
      const n = (await cloud.get('n')) ?? 0;
      await fetch('SERVICE/held');
      await cloud.put('n', n + 1);
    }`,
  );
  const running = many(6, () => app.run('post'));
  await app.whenHeld(6);
  app.release();
  expect((await running).some(({ attempts }) => attempts > 1)).toBe(true);
  expect([app.received.filter(Boolean).length, await app.valueOf('n')]).toEqual([6, 6]);
});

test.each([
  ['that its code cannot write', "cloud.get('setting')", "'sent:' + id"],
  ['with the option shared', "cloud.get('setting', { shared: true })", 'String(id)'],
])('runs that read a key %s overlap at a service', async (_, read, key) => {
  const app = await start();
  await app.define(
    'notify',
    `async (id, cloud) => { await ${read}; await fetch('SERVICE/held', { method: 'POST' }); await cloud.put(${key}, 1); }`,
  );
  const running = many(4, (id) => app.run('notify', { id }));
  await app.whenHeld(4);
  app.release();
  expect((await running).map(({ attempts }) => attempts)).toEqual([1, 1, 1, 1]);
});

test('a write of a key that was read as shared throws', async () => {
  const app = await start();
  await app.define(
    'lie',
    "async (cloud) => { await cloud.get('a', { shared: true }); await cloud.put('a', 1); }",
  );
  expect((await app.run('lie')).detail).toContain('with the option shared');
});

test('a PUT waits for the run that has locked its key, and replaces its write', async () => {
  const app = await start();
  await app.define(
    'pay',
    "async (cloud) => { await cloud.get('a'); await fetch('SERVICE/held', { method: 'POST' }); await cloud.put('a', 'run'); }",
  );
  await app.define('all', "(cloud) => cloud.siblings('a')");
  const paying = app.run('pay');
  await app.whenHeld();
  const putting = app.put('/keys/a', { value: 'PUT' });
  await app.set({ other: 1 });
  app.release();
  expect(await paying).toMatchObject({ attempts: 1 });
  await putting;
  expect((await app.run('all')).result).toEqual(['PUT']);
});

test.each([
  ['a key', "cloud.get('flag')"],
  ['a range', "cloud.count({ prefix: 'flag' })"],
])('a loop that polls %s ends when it changes', async (_, read) => {
  const app = await start();
  for (const [name, first] of [
    ['poll', ''],
    ['pollAfterCommit', 'await cloud.commit();'],
  ]) {
    await app.define(
      name,
      `async (cloud) => { ${first} while (!(await ${read.replace('flag', name)})) { await fetch('SERVICE/'); await cloud.sleep(5); } return 'seen'; }`,
    );
    app.received.length = 0;
    const polling = app.run(name);
    await vi.waitFor(() => expect(app.received).not.toEqual([]), { timeout: 20_000 });
    await app.set({ [name + (name === 'poll' && read.includes('count') ? ':1' : '')]: true });
    expect(await polling).toMatchObject({ result: 'seen' });
  }
});

test.each([
  ['a key', "cloud.get('away:ben')"],
  ['a range', "cloud.count({ prefix: 'away:' })"],
])('a write after polling does not rest on %s that has changed meanwhile', async (_, read) => {
  const app = await start();
  const act = (call: string) => `if (!isAlone) await ${call}{ values: { 'away:ann': true } });`;
  const leaveBy = (name: string, look: string) => `async (cloud) => {
    await cloud.commit();
    let isAlone = await ${read};
    await cloud.get('go');
    await fetch('SERVICE/${name}');
    while (!(await cloud.get('go'))) await cloud.sleep(5);
    ${look}
    if (!isAlone) await cloud.put('away:ann', true);
  }`;
  await app.define('leave', leaveBy('leave', ''));
  await app.define('invoke', leaveBy('invoke', `${act("cloud.invoke('set', ")} isAlone = true;`));
  await app.define('start', leaveBy('start', `${act("cloud.start('set', ")} isAlone = true;`));
  await app.define(
    'post',
    leaveBy('post', "if (!isAlone) await fetch('SERVICE/left', { method: 'POST' }); return;"),
  );
  await app.define(
    'lookAgain',
    leaveBy('look', `isAlone = await ${read}; await cloud.put('looked', 1);`),
  );
  const [leaving, looking] = [app.run('leave'), app.run('lookAgain')];
  const others = ['invoke', 'start', 'post'].map((name) => app.run(name));
  await vi.waitFor(() => expect(app.paths.size).toBe(5), { timeout: 20_000 });
  await app.set({ 'away:ben': true });
  await app.set({ go: true });
  expect(await leaving).toMatchObject({ detail: expect.stringContaining('cloud.commit() after') });
  for (const other of others) expect(await other).toMatchObject({ type: 'stream-broken' });
  expect(app.paths).not.toContain('/left');
  expect(await looking).toMatchObject({ attempts: 1 });
  expect([await app.valueOf('away:ann'), await app.valueOf('looked')]).toEqual([undefined, 1]);
});

test.each([
  ['after a pause', "await cloud.sleep(5); await cloud.get('n');"],
  ['in a loop', "for (let at = 0; at < 20; at += 1) await cloud.get('n');"],
])('an increment after a commit counts although it reads its key again %s', async (_, reread) => {
  const app = await start();
  await app.define(
    'add',
    `async (cloud) => { await cloud.commit(); const n = (await cloud.get('n')) ?? 0; ${reread} await cloud.put('n', n + 1); }`,
  );
  await many(8, () => app.run('add'));
  expect(await app.valueOf('n')).toBe(8);
});

test('a run that cannot restart does not store a sum of two versions of a price', async () => {
  const app = await start();
  await app.define(
    'sum',
    `async (cloud) => {
      await cloud.commit();
      const prices = [];
      while (new Set(prices).size < 2) { prices.push(await cloud.get('price')); await fetch('SERVICE/'); }
      await cloud.put('total', prices.reduce((a, b) => a + b));
    }`,
  );
  await app.set({ price: 1 });
  const summing = app.run('sum');
  await vi.waitFor(() => expect(app.received).not.toEqual([]), { timeout: 20_000 });
  await app.set({ price: 2 });
  expect(await summing).toMatchObject({ type: 'stream-broken' });
  expect(await app.valueOf('total')).toBeUndefined();
});

test('a stream whose write is not visible in its source loses no update', async () => {
  const app = await start();
  const code = `async function* (cloud) {
    const store = cloud;
    const n = await store.get('n');
    yield n;
    await fetch('SERVICE/held');
    await store.update('n', () => n + 1);
  }`;
  const base = await app.serve('add', code, { stream: true });
  await app.set({ n: 1 });
  const response = await fetch(`${base}/add`);
  await app.whenHeld();
  await app.set({ n: 10 });
  app.release();
  expect(await response.text()).toContain('event: error');
  expect(await app.valueOf('n')).toBe(10);
});

test('a run that has lost a free slot lets go of its lock while it waits for the slot again', async () => {
  const app = await start();
  await app.define(
    'take',
    `async (cloud) => {
      if (!(await cloud.get('slot'))) await fetch('SERVICE/held');
      else await fetch('SERVICE/waiting');
      while (await cloud.get('slot')) await cloud.sleep(5);
      await cloud.put('slot', 'taken');
    }`,
  );
  const taking = app.run('take');
  await app.whenHeld();
  await app.set({ slot: 'other' });
  app.release();
  await vi.waitFor(() => expect(app.paths).toContain('/waiting'), { timeout: 20_000 });
  await app.put('/keys/slot', { value: false });
  expect(await taking).toMatchObject({ attempts: 3 });
  expect(await app.valueOf('slot')).toBe('taken');
});

test('a run that polls a key which its request has locked is told to commit first', async () => {
  const app = await start();
  await app.define(
    'job',
    `async (cloud) => {
      await cloud.get('job');
      await fetch('SERVICE/', { method: 'POST' });
      while (!(await cloud.get('job'))) await cloud.sleep(5);
    }`,
    { timeoutMs: 2_000 },
  );
  expect((await app.run('job')).detail).toContain('Call cloud.commit() before the loop');
});

test('each chunk of a stream that writes nothing sees the latest commit', async () => {
  const app = await start();
  const code = `async function* (cloud) {
    yield await cloud.get(['a', 'b']);
    await fetch('SERVICE/held');
    yield await cloud.get(['a', 'b']);
  }`;
  const base = await app.serve('ticker', code, { stream: true });
  await app.set({ a: 1, b: 1 });
  const response = await fetch(`${base}/ticker`);
  await app.whenHeld();
  expect(await app.set({ a: 2, b: 2 })).toMatchObject({ attempts: 1 });
  app.release();
  expect(await response.text()).toMatch(/\[1,1\].*\[2,2\].*event: end/su);
});

test('a response does not wait for waitUntil', async () => {
  const app = await start();
  const code = `{ async fetch(request, env, context) {
    context.waitUntil(fetch('SERVICE/held'));
    return new Response('early');
  } }`;
  const base = await app.serve('early', code);
  expect(await (await fetch(`${base}/early`)).text()).toBe('early');
  await app.whenHeld();
  app.release();
});
