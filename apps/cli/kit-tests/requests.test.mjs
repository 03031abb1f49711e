// Requests to a folder's endpoints, and the triggers that a test chooses.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { testFolder } from '../template/kit/testing.mjs';
import { writeFolder } from './write-folder.mjs';

const open = (files, options) => testFolder(writeFolder(files), options);
const http = (path, more) => ({ method: 'POST', path, auth: 'none', ...more });
const post = (body, headers) => ({
  method: 'POST',
  headers: { 'content-type': 'application/json', ...headers },
  body: JSON.stringify(body),
});

const SIGN_UP = {
  'functions/signUp.js': `export default async (email, plan, cloud) => {
    await cloud.put('email:' + email, plan);
    return plan === 'pro' ? { plan } : { statusCode: 400, body: 'No such plan.' };
  }`,
  'triggers/up.json': { function: 'signUp', consistency: 'serializable', http: http('/up') },
};

test('a request has the level and the rollbacks of its trigger', async () => {
  const app = await open({
    ...SIGN_UP,
    'triggers/up.json': {
      ...SIGN_UP['triggers/up.json'],
      http: { ...http('/up'), rollbackOn4xx: true },
    },
  });
  const refused = await app.request('/up', post({ email: 'a', plan: 'gold' }));
  assert.deepEqual([refused.status, await refused.text()], [400, 'No such plan.']);
  assert.equal(await app.get('email:a'), undefined);
  const taken = await app.request('/up', post({ email: 'a', plan: 'pro' }));
  assert.deepEqual([await taken.json(), await app.get('email:a')], [{ plan: 'pro' }, 'pro']);
  const { consistency, trigger } = await app.find(taken.headers.get('x-invocation-id'));
  assert.deepEqual([consistency, trigger], ['serializable', 'up']);
  const unstated = await open(SIGN_UP);
  assert.equal((await unstated.request('/up', post({ email: 'a', plan: 'gold' }))).status, 500);
  assert.equal(await unstated.get('email:a'), undefined);
});

test("TypeScript's annotations convert, as on a server", async () => {
  const app = await open({
    'functions/price.ts': `enum Fee { Base = 100 }
      export default (cents: number, gift: boolean, note?: string) => [Fee.Base + cents, gift]`,
    'triggers/price.json': { function: 'price', http: http('/price') },
  });
  const priced = await app.request('/price?cents=5&gift=false', { method: 'POST' });
  assert.deepEqual(await priced.json(), [105, false]);
});

test('closed ports, the path and `request` are as on a server', async () => {
  const app = await open({
    'functions/price.js': `export default (item, cents, request) =>
      ({ item, cents, query: request.query, body: request.body, tag: request.headers['x-tag'] })`,
    'dags/buy.json': { nodes: [{ id: 'price', function: 'price', arguments: { cents: 900 } }] },
    'triggers/buy.json': { dag: 'buy', http: http('/buy/{item}') },
  });
  const packed = {
    ...post({}, { 'x-tag': 'x', 'content-encoding': 'gzip' }),
    body: gzipSync('{"n":1}'),
  };
  const before = app.now;
  const response = await app.request('/buy/mug?cents=1', packed);
  assert.deepEqual(await response.json(), {
    item: 'mug',
    cents: 900,
    query: { cents: '1' },
    body: { n: 1 },
    tag: 'x',
  });
  assert.deepEqual(app.now, before);
});

test('a request is checked, refused, queued and repeated as on a server', async () => {
  const app = await open(
    {
      'functions/count.js': "export default (by, cloud) => cloud.update('n', (n = 0) => n + by)",
      'triggers/count.json': {
        function: 'count',
        http: { method: 'POST', path: '/count', async: true },
      },
    },
    { triggers: false },
  );
  const key = { authorization: `Bearer ${app.apiKey}`, 'idempotency-key': 'one' };
  const statuses = [];
  for (const request of [
    ['/count', post({ by: 1 })],
    ['/other', post({ by: 1 }, key)],
    ['/count', { headers: key }],
    ['/count', post({}, key)],
    ['/count', post({ by: 1 }, key)],
    [new Request('http://shop.example/count', post({ by: 1 }, key))],
  ])
    statuses.push((await app.request(...request)).status);
  assert.deepEqual([statuses, await app.get('n')], [[401, 404, 405, 400, 202, 202], 1]);
});

test('a stream arrives, a watch stays open, and a secret in a header counts', async () => {
  const app = await open(
    {
      'functions/words.js': `export default async function* (request, cloud) {
        yield request.headers['x-token'] === cloud.secret('TOKEN');
        await cloud.sleep(5000);
        yield 'two';
      }`,
      'functions/watch.js': "export default async (cloud) => { await cloud.watch('room') }",
      'triggers/words.json': { function: 'words', http: http('/words', { stream: true }) },
      'triggers/watch.json': { function: 'watch', http: http('/watch', { stream: true }) },
    },
    { secrets: { TOKEN: 'made-up-token' } },
  );
  const words = await app.request('/words', post({}, { 'x-token': 'made-up-token' }));
  assert.match(await words.text(), /true[^]*two/u);
  const watch = await app.request('/watch', post({}));
  await app.put('room', 'hello');
  await app.advance(1_000);
  let text = '';
  for await (const chunk of watch.body) {
    text += Buffer.from(chunk).toString();
    if (text.includes('hello')) break;
  }
  assert.match(text, /hello/u);
});

const SCHEDULES = {
  'functions/tick.js': 'export default () => 1',
  'triggers/often.json': { function: 'tick', schedule: { everyMs: 10_000 } },
  'triggers/daily.json': { function: 'tick', schedule: { everyMs: 86_400_000 } },
};

test('`triggers` takes names', async () => {
  const app = await open(SCHEDULES, { triggers: ['daily'] });
  await app.advance(3 * 86_400_000);
  assert.deepEqual(
    (await app.runs()).map(({ trigger }) => trigger),
    ['daily', 'daily', 'daily'],
  );
  await assert.rejects(open(SCHEDULES, { triggers: ['dayly'] }), /no trigger dayly/u);
});

test('`advance` says which trigger keeps it busy', async () => {
  const app = await open(SCHEDULES);
  const warned = new Promise((resolve) => {
    process.on('warning', ({ name, message }) => name === 'StormglassWarning' && resolve(message));
  });
  const advanced = app.advance(23 * 86_400_000);
  assert.match(await warned, /the trigger often\. .* about 198,72\d times/u);
  await app.hold();
  await advanced;
});
