/**
 * The commands of docs/reference/cli.md against a real server. Rules for folders are tested beside their
 * code.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { linesOf, startCommand, writeFiles } from '../drivers/command-process.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

/** A node's place, and a frame with its far corner. */
const LAYOUT = {
  p: { x: 40, y: 60 },
  '#1 Prices': { x: 0, y: 0 },
  '#1:corner': { x: 480, y: 320 },
};

const SHOP = {
  'functions/price.ts': `import { cents } from '../lib/money.ts';
export default (euros: number) => { console.log('price', euros); return cents(euros); };`,
  'functions/label/index.js': `module.exports = (cents) => { console.warn('label'); return cents + process.env.UNIT; };`,
  'lib/money.ts': 'export const cents = (euros: number) => euros * 100;',
  'dags/price.json': {
    nodes: [
      { id: 'p', function: 'price' },
      { id: 'l', function: 'label' },
    ],
    edges: [{ from: 'p', to: 'l', parameter: 'cents' }],
    layout: LAYOUT,
  },
  'triggers/yearly.json': {
    function: 'label',
    schedule: { cron: '@yearly' },
    arguments: { cents: 1 },
  },
  'stormglass.json': { functions: { label: { env: { UNIT: ' ct' } } } },
};

test('a folder is deployed, run, exported and imported', async ({ server, api, unique }) => {
  const [space, other] = [unique('shop'), unique('other')];
  for (const name of [space, other]) await sdk.unwrap(sdk.putSpace(api.client, name));
  const env = { STORMGLASS_URL: server.url, STORMGLASS_SPACE: space };
  const run = (...args: string[]) => startCommand(args, env).ended;
  const json = async (...args: string[]) => linesOf((await run(...args, '--json')).stdout);
  const [folder, exported, file] = ['shop', 'exported', 'shop.json'].map((name) =>
    test.info().outputPath(name),
  ) as [string, string, string];
  const names = ['functions/label', 'functions/price', 'dags/price', 'triggers/yearly'];

  writeFiles(folder, SHOP);
  expect(await json('deploy', folder)).toEqual([{ created: names, updated: [], unchanged: [] }]);
  expect(await run('invoke', 'price', '{"euros": 2}')).toEqual({
    code: 0,
    stdout: '200\n',
    stderr: '',
  });
  const piped = startCommand(['invoke', 'dags/price', '-'], env, '{"p": {"euros": 3}}');
  expect(await piped.ended).toEqual({
    code: 0,
    stdout: '"300 ct"\n',
    stderr: 'l: warning: label\n',
  });
  expect(await json('logs', 'price')).toMatchObject([
    { node: 'price', level: 'info', text: 'price 2' },
    { node: 'p', text: 'price 3' },
  ]);
  expect(await run('put', '../a b', '-5')).toMatchObject({ code: 0, stdout: '' });

  await Promise.all([run('export', exported), run('export', file, '--data')]);
  expect(await json('deploy', exported)).toEqual([{ created: [], updated: [], unchanged: names }]);
  expect(await json('import', file, '--space', other)).toMatchObject([{ created: names }]);
  const csv = await startCommand(['import', '-'], env, 'key,value\na,1').ended;
  expect(csv.stderr).toContain('takes only a bundle, not CSV or JSON lines');
  expect((await run('get', '../a b', '--space', other)).stdout).toBe('-5\n');
  const copies = [
    JSON.parse(readFileSync(join(exported, 'dags/price.json'), 'utf8')),
    await sdk.unwrap(sdk.getDag(new ApiDriver(server.url, other).client, 'price')),
  ];
  expect(copies).toMatchObject([{ layout: LAYOUT }, { layout: LAYOUT }]);

  writeFiles(folder, { 'lib/money.ts': '\nexport const cents = (;' });
  writeFiles(exported, { 'dags/price.json': '{"nodes": [\n  {"id": "a", "function": "none"}]}' });
  const failures = await Promise.all([
    run('deploy', folder),
    run('deploy', exported),
    run('invoke', 'none', '{"euros": 2}', '--json'),
    run('put', 'key', 'text'),
  ]);
  expect(failures).toMatchObject([
    { code: 1, stdout: '', stderr: expect.stringMatching(/^lib\/money\.ts:2:\d+: /u) },
    { code: 1, stdout: '', stderr: expect.stringMatching(/^dags\/price\.json:2:3: .*none/u) },
    { code: 1, stdout: expect.stringMatching(/^\{"type":"dag-not-found".*\}\n$/u) },
    { code: 2, stdout: '', stderr: expect.stringMatching(/^JSON:1:1: .*quotes/u) },
  ]);
});

test('projects share a space, and runs are listed, retried and cancelled', async ({
  server,
  api,
  unique,
}) => {
  const space = unique('runs');
  await sdk.unwrap(sdk.putSpace(api.client, space));
  const env = { STORMGLASS_URL: server.url, STORMGLASS_SPACE: space };
  const run = (...args: string[]) => startCommand(args, env).ended;
  const json = async (...args: string[]) => linesOf((await run(...args, '--json')).stdout);
  const [shop, blog] = [test.info().outputPath('shop'), test.info().outputPath('blog')];
  writeFiles(shop, {
    'package.json': { name: 'shop' },
    'functions/ship.js': 'export default () => { throw new Error("no label") }',
    'dags/order.json': {
      nodes: [
        { id: 'ok', wait: {} },
        { id: 'ship', function: 'ship' },
      ],
      edges: [{ from: 'ok', to: 'ship' }],
    },
  });
  const live = { url: server.url.replace('127.0.0.1', 'localhost'), env: { MAIL: 'send' } };
  writeFiles(blog, {
    'stormglass.json': { project: 'blog', environments: { live } },
    'functions/post.js': 'export default () => 1',
  });
  await run('deploy', shop);
  const start = async () => (await run('invoke', 'order')).stdout.trim();
  const [failed, waiting] = await Promise.all([start(), start()]);
  await run('resume', failed, 'ok');
  writeFiles(shop, { 'functions/ship.js': 'export default () => "shipped"' });
  await expect
    .poll(() => json('runs', 'order', '--status', 'failed'))
    .toMatchObject([{ invocation: failed }]);
  expect(await Promise.all([run('deploy', blog), run('retry', failed, 'none')])).toMatchObject([
    { code: 2, stderr: expect.stringContaining('--env live') },
    {
      code: 1,
      stdout: expect.stringContaining('no label'),
      stderr: '1 run retried, 1 run refused, 1 failed again.\n',
    },
  ]);
  expect((await run('deploy', shop)).stderr).toContain('dags/order: 1 waiting run');
  expect(await json('deploy', blog, '--env', 'live', '--prune')).toEqual([
    {
      created: ['functions/post'],
      updated: [],
      unchanged: [],
      spared: ['functions/ship', 'dags/order'].map((name) => ({ name, project: 'shop' })),
    },
  ]);
  expect((await run('retry', '--all', '--dry-run')).stdout).toContain('1 run would be retried');
  expect(await json('cancel', '--all')).toMatchObject([
    { invocation: waiting, outcome: 'cancelled' },
  ]);
  const [retried] = await json('retry', '--all', 'order');
  // The failed segment began with the wait's value.
  expect(retried).toMatchObject({ outcome: 'retried', status: 'succeeded' });
  expect(await Promise.all([json('runs', failed), json('retry', failed)])).toMatchObject([
    [{ family: [{ status: 'failed' }, { status: 'failed' }, { invocation: retried.retriedBy }] }],
    [{ outcome: 'unchanged', retriedBy: retried.retriedBy }],
  ]);
  expect(await json('rollback', shop)).toMatchObject([{ updated: ['functions/ship'] }]);

  const held = { nodes: [{ id: 'ok', wait: {} }], edges: [] };
  writeFiles(shop, {
    'dags/undo.json': held,
    'dags/order.json': { ...held, onFailure: { dag: 'undo' } },
  });
  await run('deploy', shop);
  await run('cancel', await start());
  const [cleanUp] = await json('cancel', '--all');
  expect(cleanUp).toMatchObject({
    outcome: 'skipped',
    detail: expect.stringContaining('cleans up'),
  });
  expect(await json('cancel', cleanUp.invocation)).toMatchObject([{ outcome: 'cancelled' }]);

  writeFiles(shop, { 'stormglass.json': { functions: { ship: { needs: ['absent'] } } } });
  await run('deploy', shop);
  const paused = (await run('invoke', 'ship', '--async')).stdout.trim();
  await expect
    .poll(async () => (await run('runs', paused)).stdout)
    .toMatch(/^paused +until \S+ after no-placement: .*absent/mu);
  expect(await json('cancel', paused)).toMatchObject([{ outcome: 'cancelled' }]);
});

test('a deploy renames the wait of a run, and a shielded run that fails is cancelled', async ({
  server,
  api,
  unique,
}) => {
  const space = unique('people');
  await sdk.unwrap(sdk.putSpace(api.client, space));
  const env = { STORMGLASS_URL: server.url, STORMGLASS_SPACE: space };
  const [charge, buy, bill, down] = ['charge', 'buy', 'invoice', 'down'].map((one) => unique(one));
  const run = (...args: string[]) => startCommand(args, env).ended;
  const folder = test.info().outputPath('billing');
  const source = `export default async (cloud) => {
    console.log('begun');
    while (!(await cloud.list('${down}')).length) await cloud.sleep(20);
    throw new Error('Down.');
  }`;
  writeFiles(folder, {
    [`functions/${charge}.js`]: source,
    [`dags/${bill}.json`]: { nodes: [{ id: 'settled', wait: {} }] },
  });
  await run('deploy', folder);
  const invoice = (await run('invoke', bill)).stdout.trim();
  writeFiles(folder, { [`dags/${bill}.json`]: { nodes: [{ id: 'confirmed', wait: {} }] } });
  const moved = await run('deploy', folder, '--move', '--rename', 'settled=confirmed');
  expect(moved.stderr).toBe(`dags/${bill}: 1 run moved.\n`);
  expect(await run('resume', invoice, 'confirmed')).toMatchObject({ code: 0 });

  // Any other space would end the run after two seconds, while the commands still start.
  env.STORMGLASS_SPACE = 'main';
  const nodes = [{ id: 'charge', function: charge, shield: true, timeoutMs: 120_000 }];
  writeFiles(folder, { [`dags/${buy}.json`]: { nodes, timeoutMs: 120_000 } });
  expect(await run('deploy', folder)).toMatchObject({ code: 0 });
  const id = (await run('invoke', buy, '--async')).stdout.trim();
  const logs = async () => (await run('logs', id)).stdout;
  await expect.poll(logs).toContain('begun');
  const cancelled = run('cancel', id);
  await expect.poll(logs).toContain('The cancellation is delayed');
  await run('put', down, 'true');
  await cancelled;
  expect(await api.awaitInvocation(id)).toMatchObject({ status: 'cancelled' });
});

test('helpers do not stop a deploy, and a prune says what it protects and leaves', async ({
  server,
  api,
  unique,
}) => {
  const space = unique('prune');
  await sdk.unwrap(sdk.putSpace(api.client, space));
  const folder = test.info().outputPath('shop');
  const env = { STORMGLASS_URL: server.url, STORMGLASS_SPACE: space };
  const prune = () => startCommand(['deploy', folder, '--prune'], env).ended;
  const source = 'export default () => 1';
  writeFiles(folder, {
    'package.json': { name: 'shop' },
    ...{ 'functions/one.js': source, 'functions/old.js': source, 'functions/kept.js': source },
    'functions/one.py': 'def main(): return 2',
    'functions/make_fixtures.py': 'print("fixtures")',
    'functions/build.sh': 'true',
    'triggers/yearly.json': { function: 'one', schedule: { cron: '@yearly' } },
  });
  expect(await prune()).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/build\.sh is not.*make_fixtures\.py is not.*one\.py is not/su),
  });
  renameSync(join(folder, 'triggers'), join(folder, 'trigger'));
  expect(await prune()).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('misplaced-file'),
  });
  renameSync(join(folder, 'trigger'), join(folder, 'triggers'));
  rmSync(join(folder, 'functions/old.js'));
  expect(await prune()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/deleted +functions\/old/u),
  });
  rmSync(join(folder, 'functions/kept.js'));
  writeFiles(folder, { 'package.json': { name: 'store' } });
  expect((await prune()).stderr).toContain(
    'leaves what the project shop has deployed: functions/kept.',
  );
});

test('deploy --watch and logs -f outlast mistakes and a restart', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  const env = { STORMGLASS_URL: ownServer.url };
  const folder = test.info().outputPath('folder');
  const say = (word: string) => `export default (n) => { console.log(n); return '${word}'; };`;
  const resultOf = (name: string) => async () =>
    (await api.http.invokeFunction(name, { n: 'poll' })).body.result;
  writeFiles(folder, { 'functions/say.js': say('one') });
  using watch = startCommand(['deploy', folder, '--watch'], env);
  using logs = startCommand(['logs', '-f', '--json'], env);
  await expect.poll(resultOf('say')).toBe('one');
  await expect.poll(() => logs.output.stderr).toContain('Following');

  writeFiles(folder, { 'functions/say.js': 'export default (' });
  await expect.poll(() => watch.output.stderr).toContain('functions/say.js:1:');
  writeFiles(folder, { 'functions/.say.js.new': say('two'), 'functions/new/index.js': say('new') });
  renameSync(join(folder, 'functions/.say.js.new'), join(folder, 'functions/say.js'));
  await expect.poll(resultOf('say')).toBe('two');
  await expect.poll(resultOf('new')).toBe('new');

  const numbers = Array.from({ length: 60 }, (_none, n) => n);
  const logged = () =>
    linesOf(logs.output.stdout).flatMap(({ text }) => (text === 'poll' ? [] : +text));
  for (const n of numbers.slice(0, 50)) await api.invokeFunction('say', { n });
  await ownServer.stop();
  const { code, stderr } = await startCommand(['get', 'key'], env).ended;
  expect([code, stderr]).toEqual([3, expect.stringContaining(ownServer.url)]);
  writeFiles(folder, { 'functions/say.js': say('three') });
  await ownServer.start();
  await expect.poll(resultOf('say')).toBe('three');
  for (const n of numbers.slice(50)) await api.invokeFunction('say', { n });
  await expect.poll(() => logged().at(-1)).toBe(59);

  for (const { child } of [watch, logs]) child.kill('SIGINT');
  expect(await Promise.all([watch.ended, logs.ended])).toMatchObject([{ code: 0 }, { code: 0 }]);
  expect(logged()).toEqual(numbers);
});

test('export replaces no edit that was never deployed, and --prune nothing of others', async ({
  server,
  api,
  unique,
}) => {
  const space = unique('edits');
  await sdk.unwrap(sdk.putSpace(api.client, space));
  const run = (...args: string[]) =>
    startCommand(args, { STORMGLASS_URL: server.url, STORMGLASS_SPACE: space }).ended;
  const [folder, other, bundle] = ['edits', 'other', 'edits.json'].map((name) =>
    test.info().outputPath(name),
  );
  writeFiles(folder, SHOP);
  await run('deploy', folder);
  // A colleague changes a shared file, a setting and the DAG.
  const { layout: _layout, ...dag } = SHOP['dags/price.json'];
  writeFiles(other, {
    ...SHOP,
    'lib/money.ts': 'export const cents = (euros: number) => Math.round(euros * 100);',
    'dags/price.json': { ...dag, timeoutMs: 5_000 },
    'stormglass.json': { functions: { label: { env: { UNIT: ' cents' } } } },
    'functions/extra.js': 'export default () => 1',
  });
  await run('deploy', other);
  expect((await run('deploy', folder, '--prune', '--dry-run')).stdout).not.toContain('deleted');

  const edits = {
    'functions/label/index.js': 'module.exports = (cents) => cents;',
    'lib/money.ts': 'export const cents = 1;',
    'dags/price.json': { ...dag, timeoutMs: 1 },
    'triggers/yearly.json': { ...SHOP['triggers/yearly.json'], schedule: { cron: '@daily' } },
    'stormglass.json': { functions: { label: { env: { UNIT: '¢' } } } },
  };
  writeFiles(folder, edits);
  const refused = await run('export', folder);
  expect(refused.code).toBe(1);
  for (const named of [...Object.keys(edits), '--force']) expect(refused.stderr).toContain(named);
  expect(readFileSync(join(folder, 'lib/money.ts'), 'utf8')).toBe(edits['lib/money.ts']);
  writeFiles(folder, SHOP);
  expect(await run('export', folder)).toMatchObject({ code: 0 });
  expect(readFileSync(join(folder, 'lib/money.ts'), 'utf8')).toContain('Math.round');

  // Removing a setting is an edit too.
  const limited = { 'dags/limited.json': { ...dag, timeoutMs: 5_000 } };
  const settings = { functions: { label: { env: { UNIT: '¢', MORE: '1' }, timeoutMs: 900 } } };
  writeFiles(folder, { ...limited, 'stormglass.json': settings });
  await run('deploy', folder);
  for (const label of [
    { env: settings.functions.label.env },
    { env: { UNIT: '¢' }, timeoutMs: 900 },
  ]) {
    writeFiles(folder, { 'dags/limited.json': dag, 'stormglass.json': { functions: { label } } });
    expect((await run('export', folder)).stderr).toMatch(
      /^(?=[^]*limited\.json)(?=[^]*stormglass\.json)/u,
    );
  }

  await run('export', bundle);
  await run('deploy', other);
  expect(await run('export', bundle)).toMatchObject({ code: 0 });
  writeFileSync(bundle, readFileSync(bundle, 'utf8').replace('Math.round', 'Math.floor'));
  expect((await run('export', bundle)).stderr).toContain('that the server has never had');
  rmSync(bundle);

  await run('put', 'order:1', '1');
  await run('export', bundle, '--data');
  expect((await run('export', bundle)).stderr).toContain('has the key order:1');
  expect((await run('export', join(folder, 'stormglass.json'))).stderr).toContain(
    'is not a bundle',
  );
  expect(await run('export', bundle, '--force')).toMatchObject({ code: 0 });
});
