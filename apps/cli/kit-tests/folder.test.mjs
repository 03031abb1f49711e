// `testFolder` as users have it: the built kit under `node --test`. The example's tests cover its flows.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { lattice, testCloud, testFolder } from '../template/kit/testing.mjs';
import { writeFolder } from './write-folder.mjs';

const DAY = 86_400_000;
const now = '2030-01-01T00:00:00.000Z';
const open = (files, options) => testFolder(writeFolder(files), options);
const call = async (source, options, files) =>
  (await open({ 'functions/f.js': source, ...files }, options)).run('f');

const FLOW = {
  'functions/write.js': 'export default async (key, cloud) => (await cloud.put(key, 1), key)',
  'functions/check.js': "export default (key) => { throw new RangeError('No ' + key) }",
  'dags/flow.json': {
    nodes: [
      { id: 'first', function: 'write' },
      { id: 'ask', wait: { timeoutMs: 30 * DAY } },
      { id: 'second', function: 'write' },
      { id: 'check', function: 'check' },
    ],
    edges: [
      { from: 'first', to: 'ask' },
      { from: 'ask', to: 'second', parameter: 'key', when: 'result != null' },
      { from: 'second', to: 'check', parameter: 'key' },
    ],
  },
};

test('a Python helper among the functions is left out, as by a deploy', async () => {
  const helper = { 'functions/make_fixtures.py': 'print("fixtures")' };
  assert.equal((await call('export default () => 1', undefined, helper)).result, 1);
});

test('a wrong field of a trigger is refused with its line', async () => {
  const trigger = { 'triggers/t.json': '{"function": "f", "schedule":\n{"cron": "daily"}}' };
  await assert.rejects(
    call('export default () => 1', undefined, trigger),
    /triggers\/t\.json:2:2: schedule\/cron /u,
  );
});

test('a test gets the credentials in a result', async () => {
  assert.deepEqual((await call("export default () => ({ token: 'a' })")).result, { token: 'a' });
});

test('a failed segment commits nothing, and a retry repeats it with the same key', async () => {
  const keys = [];
  function check({ key }, cloud) {
    if (keys.push(cloud.invocation.key) === 1) throw new Error('Not yet.');
    return key;
  }
  const folder = await open(FLOW, { functions: { check } });
  const failed = await folder.resume(await folder.run('flow', { key: 'a' }), 'ask', 'b');
  assert.deepEqual(
    [failed.status, failed.error.node, await folder.list()],
    ['failed', 'check', ['a']],
  );
  await assert.rejects(folder.resume(failed, 'ask', 'c'), { code: 'already-resumed' });
  await assert.rejects(folder.resume(failed, 'first'), { code: 'unknown-node' });
  await folder.retry(failed);
  const [, retried] = await folder.runs('flow');
  assert.deepEqual([retried.retryOf, (await folder.retry(failed)).id], [failed.id, retried.id]);
  assert.deepEqual([retried.result, await folder.list(), keys[1]], ['b', ['a', 'b'], keys[0]]);
});

test('a node with a mocked result does not run, and an error has its file and line', async () => {
  const folder = await open(FLOW);
  const run = await folder.run('flow', {}, { mockResults: { first: 1, ask: 'b' } });
  assert.deepEqual([run.status, await folder.list()], ['failed', []]);
  assert.match(run.error.error.stack, /^RangeError: No b\n.*check\.js:1:/u);
});

test('mistakes of the folder and of the test are refused by name', async () => {
  const edges = [{ from: 'a', to: 'nowhere' }];
  const dag = JSON.stringify({ nodes: [{ id: 'a', function: 'write' }], edges }, undefined, 1);
  await assert.rejects(open({ ...FLOW, 'dags/flow.json': dag }), /dags\/flow\.json:9:.*nowhere/u);
  await assert.rejects(
    open({ 'functions/f.ts': 'export default (a: ) => 1' }),
    /functions\/f\.ts:1:/u,
  );
  await assert.rejects(call("import 'node:fs'; export default () => 1"), /cannot import node:fs/u);
  await assert.rejects(open(FLOW, { functions: { chek() {} } }), /no function chek/u);
  await assert.rejects(open(FLOW, { mocks: {} }), /no option mocks/u);
  const folder = await open(FLOW);
  await assert.rejects(folder.run('flow', { kee: 1 }), { code: 'unknown-parameter' });
  await assert.rejects(folder.run('flow'), { code: 'missing-argument' });
  assert.equal((await folder.run('dags/flow', { first: { key: 'a' } })).status, 'suspended');
});

test('waits, starts, schedules and expiries come at their times, and functions see that clock', async () => {
  const files = {
    ...FLOW,
    'functions/note.js':
      'export default (what = "change") => console.log(what, new Date().toISOString())',
    'functions/plan.js': `export default async (cloud) => {
      await cloud.put('code', 1, { ttlMs: ${2 * DAY} });
      await cloud.start('note', { what: 'start' }, { at: new Date(Date.now() + ${DAY}).toISOString() });
    }`,
    'triggers/monthly.json': {
      function: 'note',
      arguments: { what: 'cron' },
      schedule: { cron: '0 0 15 * *' },
    },
  };
  const lines = [];
  const folder = await open(files, { now, log: (_level, text) => lines.push(text) });
  const run = await folder.run('flow', { key: 'a' });
  await folder.run('plan');
  await folder.advance(2 * DAY - 1);
  assert.equal(await folder.get('code'), 1);
  await folder.advance(28 * DAY);
  assert.deepEqual(
    [(await folder.find(run)).status, await folder.get('code')],
    ['suspended', undefined],
  );
  await folder.advance(1);
  assert.equal((await folder.find(run)).status, 'succeeded');
  assert.equal(folder.now.toISOString(), '2030-01-31T00:00:00.000Z');
  assert.deepEqual(lines, ['start 2030-01-02T00:00:00.000Z', 'cron 2030-01-15T00:00:00.000Z']);
  assert.ok(
    Math.abs(Date.now() - new Date().getTime()) < DAY,
    "the test's own clock is the real one",
  );
});

test('a key trigger sees the puts of the test, but not its first keys', async () => {
  const files = {
    'functions/count.js': "export default (cloud) => cloud.merge('n', cloud.lattice.counter(1))",
    'triggers/on.json': { function: 'count', key: { prefix: 'in/' } },
  };
  const folder = await open(files, { keys: { n: lattice.counter(5), 'in/a': 1 } });
  await folder.put('in/b', 1);
  assert.equal(await folder.get('n'), 6);
});

test('a sleep takes no real time, and a slow service can use up a timeout', async () => {
  assert.equal((await call('export default (cloud) => cloud.sleep(60_000)')).error.type, 'timeout');
  const folder = await open(
    { 'functions/f.js': "export default async () => (await fetch('https://a.example')).status" },
    { fetch: async () => (await folder.advance(11_000), new Response()) },
  );
  assert.equal((await folder.run('f')).error.type, 'timeout');
});

test('requests reach only the mock, with the values of secrets, also those of node:https', async () => {
  const source = `import { get } from 'node:https';
    export default async (cloud) => [
      await (await fetch('https://a.example/?t=' + cloud.secret('T'))).text(),
      await (await fetch(cloud.secret('HOOK'))).text(),
      await new Promise((resolve, reject) =>
        get('https://b.example/x', (message) => message.on('data', (data) => resolve(String(data)))).on('error', reject)),
    ]`;
  const secrets = { T: 'a&b', HOOK: 'https://c.example/hook' };
  const { result } = await call(source, { secrets, fetch: ({ url }) => new Response(url) });
  assert.deepEqual(result, ['https://a.example/?t=a%26b', secrets.HOOK, 'https://b.example/x']);
  assert.equal((await call(source, { secrets })).error.error.code, 'host-not-allowed');
  const caught = "export default () => fetch('https://a.example').catch(() => 'caught')";
  await assert.rejects(call(caught, { fetch: () => assert.fail('Unexpected.') }), /Unexpected/u);
});

test('functions load in each form of module, with their files, packages and variables', async () => {
  const folder = await open(
    {
      'stormglass.json': { env: { A: 'shared', B: 'shared' } },
      'package.json': { dependencies: { old: '1.0.0', modern: '1.0.0' } },
      'node_modules/old/package.json': { name: 'old', version: '1.0.0' },
      'node_modules/old/index.js': "module.exports = () => 'old'",
      'node_modules/modern/package.json': { name: 'modern', version: '1.0.0', type: 'module' },
      'node_modules/modern/index.js': "export const name = 'modern'",
      'lib/size.ts': 'export enum Size { Big = 7 }\nexport interface Box { size: Size }',
      'lib/data.json': { n: 1 },
      'functions/typed.ts': `import old from 'old'; import { name } from 'modern';
        import { type Box, Size } from '../lib/size'; import data from '../lib/data.json';
        const box: Box = await Promise.resolve({ size: Size.Big });
        export default () => [old(), name, box.size, data.n, process.env.A, process.env.B];`,
      'functions/lambda.cjs': 'exports.handler = (event, context, done) => done(null, event.n + 1)',
      'functions/web.js':
        'export default () => Response.json(1, { status: import.meta.status ?? 201 })',
    },
    { env: { B: 'own' } },
  );
  assert.deepEqual((await folder.run('typed')).result, ['old', 'modern', 7, 1, 'shared', 'own']);
  assert.equal((await folder.run('lambda', { event: { n: 1 } })).result, 2);
  const { statusCode, body } = (await folder.run('web')).result;
  assert.deepEqual([statusCode, body, process.env['A']], [201, '1', undefined]);
});

test("Node's cryptography refuses a placeholder, and nothing else", () => {
  const cloud = testCloud({ secrets: { OLD: 'text', NEW: { value: 'text' } } });
  assert.throws(() => createHash('sha256').update(cloud.secret('NEW')), {
    code: 'secret-not-readable',
  });
  assert.match(createHash('sha256').update(cloud.secret('OLD')).digest('hex'), /^982d9e3e/u);
});

test('a cloud after another has its keys, and an invocation of its own', async () => {
  const first = testCloud({ consistency: 'lww', invocation: { id: 'order.1', node: 'pay' } });
  await first.update('n', () => 1);
  // The retry keeps the start time of its run, though the clock has moved on.
  while (Date.now() <= Date.parse(first.invocation.startedAt));
  const retried = testCloud({ after: first, invocation: { id: 'order.1', node: 'pay', retry: 1 } });
  await retried.flush();
  const next = testCloud({ after: first });
  assert.deepEqual(retried.invocation, { ...first.invocation, id: 'order.1', retry: 1 });
  assert.notEqual(next.invocation.key, first.invocation.key);
  assert.equal(await next.get('n'), 1);
});

test("a folder's indexes are built over the keys of the test", async () => {
  const source =
    "export default async (cloud) => (await cloud.query({ index: 'top' })).rows.map((row) => row.key)";
  const files = { 'indexes/top.json': { prefix: 'score:', fields: ['$value'] } };
  const { result } = await call(source, { keys: { 'score:a': 10, 'score:b': 9 } }, files);
  assert.deepEqual(result, ['score:b', 'score:a']);
});

test('a hold refuses calls, and a wait does not time out until it has ended', async () => {
  const folder = await open(FLOW, { now });
  const run = await folder.run('flow', { key: 'a' });
  await folder.hold();
  await assert.rejects(folder.run('write', { key: 'b' }), { code: 'on-hold' });
  await folder.advance(31 * DAY);
  const status = async () => (await folder.runs('flow')).find(({ id }) => id === run.id).status;
  assert.equal(await status(), 'suspended');
  await folder.unhold();
  assert.equal(await status(), 'succeeded');
});

test('a name reaches its own run, from a test and from a function', async () => {
  const folder = await open({
    'functions/drop.js': "export default (name, cloud) => cloud.cancel({ dag: 'ask', name })",
    'dags/ask.json': { runName: 'w.question', nodes: [{ id: 'w', wait: {} }], edges: [] },
  });
  for (const question of [1, 2, 3]) await folder.run('ask', { question });
  assert.equal((await folder.resume({ dag: 'ask', name: 1 }, 'w', 'yes')).result, 'yes');
  await folder.run('drop', { name: '2' });
  assert.deepEqual(
    (await folder.runs('ask')).map(({ name, status }) => `${name} ${status}`),
    ['1 succeeded', '2 cancelled', '3 suspended'],
  );
  await assert.rejects(folder.resume({ dag: 'ask', name: 1 }, 'w'), {
    code: 'invocation-not-found',
  });
});

test('a call waits for the work that it has not awaited, as on a server', async () => {
  const folder = await open({
    'functions/f.js': `export default (cloud) => {
      (async () => {
        await cloud.put('a', 1);
        await crypto.subtle.digest('SHA-256', new Uint8Array(1));
        await new Promise((resolve) => setTimeout(resolve, 1));
        await cloud.put('b', await cloud.get('a'));
      })();
    }`,
    'functions/both.js': "export default (cloud) => cloud.get(['a', 'b'])",
    'functions/part.js': `export default (cloud) => {
      setTimeout(() => cloud.put('d', 1), 60_000);
      cloud.get('a').then(() => cloud.put('c', 1));
    }`,
  });
  await folder.run('f');
  assert.deepEqual((await folder.run('both')).result, [1, 1]);
  const run = await folder.run('part').catch((error) => ({ error: { detail: error.message } }));
  assert.match(run.error.detail, /Only a part of that work/u);
});
