/** Projects from the command line: `new`, `init`, changed settings, locks, and the public address. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { buildWheels, pipWith, pythonForTests } from '../../tools/test/python.mjs';
import { COMMAND, startCommand, writeFiles } from '../drivers/command-process.ts';
import { reservePort } from '../../tools/bench/harness/reserve-port.ts';
import { HANG_MS, ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { expect, test as shared } from '../fixtures/shared-server-fixture.ts';

const { python, withoutPython } = pythonForTests();
const PUBLIC = 'https://hooks.example';

async function startSite() {
  const root = mkdtempDisposableSync(join(tmpdir(), 'stormglass-projects-'));
  const [wheels, port] = [join(root.path, 'wheels'), await reservePort()];
  mkdirSync(wheels);
  const endpoints = { ENDPOINTS_PORT: String(port), ENDPOINTS_URL: `${PUBLIC}/shop` };
  const server = await ServerProcess.start({
    env: { PYTHON: python, ...pipWith(wheels), ...ONE_WORKER, ...endpoints },
  });
  const env = { PATH: dirname(COMMAND[0]), STORMGLASS_URL: server.url };
  return {
    server,
    wheels,
    folder: (...names: string[]) => join(root.path, ...names),
    run: (...args: string[]) => startCommand(args, env).ended,
    runIn: (cwd: string, program: string, ...args: string[]) =>
      promisify(execFile)(program, args, { cwd, env }),
    get: async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).text(),
    [Symbol.asyncDispose]: () => server.dispose().finally(() => root.remove()),
  };
}

const test = shared.extend<object, { site: Awaited<ReturnType<typeof startSite>> }>({
  site: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      await using site = await startSite();
      await use(site);
    },
    { scope: 'worker', timeout: HANG_MS },
  ],
  server: [({ site }, use) => use(site.server), { scope: 'worker' }],
});

// One after the other, so that they share the server.
test.describe.configure({ mode: 'default' });

const KIT_TEST = `import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testCloud, testFolder } from 'stormglass/testing';
import touch from '../functions/touch.js';
test('an update keeps the expiry', async () => {
  assert.equal(await touch(testCloud()), true);
  assert.equal((await (await testFolder('.')).run('touch')).result, true);
});`;

test('a project of new has the safe defaults, on the server and in the test kit', async ({
  site,
}) => {
  const { run, get } = site;
  const folder = site.folder('billing');
  expect(await run('new', folder)).toMatchObject({ code: 0 });
  expect(await run('new', folder)).toMatchObject({ code: 2 });
  writeFiles(folder, {
    'functions/touch.js': `export default async (cloud) => { await cloud.put('a', 0, { ttlMs: 60000 }); await cloud.update('a', () => 1); return Boolean(await cloud.expiresAt('a')) }`,
    'functions/link.js': `export default { fetch: (request) => new Response(request.url + ' ' + request.headers.get('x-forwarded-prefix')) }`,
    'functions/site.js': `export default async (request, context) => { console.log(context.site.url, await request.text()); return new Response('') }; export const config = { path: '/site' }`,
    'stormglass.json': { project: 'site', functions: { site: { form: 'fetch' } } },
    'triggers/link.json': {
      function: 'link',
      http: { method: 'GET', path: '/link', auth: 'none' },
    },
    'triggers/site.json': { function: 'site', schedule: { at: '2020-01-01T00:00:00Z' } },
    'test/expiry.test.mjs': KIT_TEST,
  });
  await site.runIn(folder, COMMAND[0], '--test');
  expect(await run('deploy', folder)).toMatchObject({ code: 0 });
  expect((await run('invoke', 'touch')).stdout).toContain('true');
  expect(await get('/link?a=1')).toBe(`${PUBLIC}/link?a=1 /shop`);
  await expect
    .poll(async () => (await run('logs', 'site')).stdout)
    .toContain(`site: ${PUBLIC} {"next_run":null}`);
});

test('a folder neither replaces nor rolls back what another folder of its name has deployed', async ({
  site,
}) => {
  const [first, second] = [site.folder('one', 'api'), site.folder('two', 'api')];
  const write = (folder: string, result: number) =>
    writeFiles(folder, {
      'stormglass.json': { project: 'api' },
      'functions/list.js': `export default () => ${result}`,
    });
  for (const result of [1, 2]) {
    write(first, result);
    expect(await site.run('deploy', first)).toMatchObject({ code: 0 });
  }
  for (const other of [second, site.folder('three', 'api-renamed')]) {
    write(other, 3);
    for (const command of ['deploy', 'rollback'])
      expect((await site.run(command, other)).stderr).toMatch(/another folder.*--take-over/su);
  }
  expect((await site.run('invoke', 'list')).stdout.trim()).toBe('2');
  expect(await site.run('rollback', second, '--take-over')).toMatchObject({ code: 0 });
  expect((await site.run('invoke', 'list')).stdout.trim()).toBe('1');
});

test('a script that states its project deploys again, and a dry run says which settings would change', async ({
  site,
}) => {
  const { run, get } = site;
  const files = (cents: number) => ({
    'functions/hello.ts': 'export default () => 1',
    'functions/order.js': `export default (cents) => [cents, ${cents}]`,
    'dags/order.json': { nodes: [{ id: 'price', function: 'order', arguments: { cents } }] },
    'triggers/order.json': { dag: 'order', http: { method: 'GET', path: '/order', auth: 'none' } },
  });
  const [first, folder] = [site.folder('one', 'app'), site.folder('two', 'app')];
  for (const [at, directory] of [first, folder].entries()) {
    await run('init', directory);
    writeFiles(directory, { ...files(899 + at), 'stormglass.json': { project: 'shop-app' } });
    expect(await run('deploy', directory, ...(at === 0 ? ['--take-over'] : []))).toMatchObject({
      code: 0,
    });
  }
  const trigger = files(900)['triggers/order.json'];
  writeFiles(folder, { 'triggers/order.json': { ...trigger, open: '*' } });
  await run('deploy', folder);
  writeFiles(folder, files(900));
  const { stdout } = await run('deploy', folder, '--dry-run');
  expect(stdout).toMatch(/triggers\/order +closed: price\.cents/u);
  expect(stdout).toContain('triggers/order: open "*" → []');
  expect(await get('/order?cents=1')).toBe('["1",900]');
  await run('deploy', folder);
  expect(await get('/order?cents=1')).toBe('[900,900]');
  writeFiles(folder, { ...files(1), 'indexes/new.json': { prefix: 'order:*', fields: ['-at'] } });
  expect(await run('deploy', folder)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/pattern-as-prefix[^]*unreadable-path/u),
  });
  expect((await run('hold', 'order')).stderr).toContain('functions/order and dags/order');
  expect((await run('unhold', 'order')).stderr).toBe('Nothing is on hold.\n');
  expect(await get('/order')).toBe('[900,900]');
  for (const names of [
    ['dags/order', 'order'],
    ['order', 'dags/order'],
  ]) {
    for (const name of names) await run('hold', name);
    expect((await run('unhold', 'order')).stderr).toBe('Still on hold: dags/order.\n');
    expect((await run('unhold', 'dags/order')).stderr).toBe('Nothing is on hold.\n');
  }
});

test('a dry run counts the waiting runs, also with --move', async ({ site }) => {
  const folder = site.folder('asking');
  const dag = (prompt: string) => ({ 'dags/ask.json': { nodes: [{ id: 'a', wait: { prompt } }] } });
  writeFiles(folder, dag('Yes?'));
  await site.run('deploy', folder);
  await site.run('invoke', 'ask');
  writeFiles(folder, dag('No?'));
  expect((await site.run('deploy', folder, '--dry-run', '--move')).stderr).toContain(
    '1 waiting run',
  );
});

const locked = (name: string, version: string, more = '') =>
  `[[package]]\nname = "${name}"\nversion = "${version}"\nsource = { registry = "https://index.test" }\n${more}\n`;

test('a lock is installed as it is', async ({ site }) => {
  test.skip(...withoutPython);
  const [name, folder] = ['locked', site.folder('locked')];
  buildWheels(python, site.wheels, [
    ['tea', '1.0', 'milk<2'],
    ['milk', '1.0'],
    ['milk', '2.0'],
  ]);
  const deploy = async (tea: string, ofLock: string, version: number) => {
    writeFiles(folder, {
      [`functions/${name}.py`]: `import milk\ndef main():\n    return [milk.VERSION, ${version}]\n`,
      'pyproject.toml': `[project]\ndependencies = ["tea==${tea}"]\n[tool.uv]\noverride-dependencies = ["milk==2.0"]`,
      'uv.lock':
        locked('tea', ofLock, 'dependencies = [{ name = "milk" }]') + locked('milk', '2.0'),
    });
    return [
      (await site.run('deploy', folder)).code,
      (await site.run('invoke', name)).stdout.trim(),
    ];
  };
  expect(await deploy('1.0', '1.0', 1)).toEqual([0, '["2.0",1]']);
  const outcome = [1, '["2.0",1]'];
  expect(await deploy('1.1', '1.0', 2)).toEqual(outcome);
  expect(await deploy('1.1', '1.1', 2)).toEqual(outcome);
  // A machine that has lost its wheels, or never had them, installs the same.
  await site.server.stop();
  rmSync(join(site.server.dataDir, 'packages'), { recursive: true });
  await site.server.start();
  expect((await site.run('invoke', name)).stdout.trim()).toBe(outcome[1]);
});

const PYTHON_TEST = `import unittest
from decimal import Decimal
from typing import TypedDict
from stormglass.client import Client
from stormglass.testing import memory_cloud

class Order(TypedDict):
    cents: int

def total(order: Order):
    return order["cents"]

class Defaults(unittest.TestCase):
    def test_kit(self):
        with memory_cloud() as cloud:
            cloud.put("a", 0, ttl_ms=60000)
            cloud.update("a", lambda a: 1)
            self.assertIsNotNone(cloud.expires_at("a"))
            self.assertRaises(TypeError, cloud.put, "b", Decimal(1) / 3)

    def test_a_class_that_only_annotates_needs_no_pickle(self):
        client = Client()
        client.register(total)
        self.assertIn("def total(order: Order)", client.request("GET", "functions/total")["source"])
`;

test("Python's settings hold for each function of a run, and in its test kit", async ({ site }) => {
  test.skip(...withoutPython);
  const folder = site.folder('snake');
  await site.run('new', '--python', folder);
  const source =
    'from decimal import Decimal\ndef main(n: int = 0, thirds=False):\n    return Decimal(1) / 3 if thirds else n\n';
  const names = ['strict', 'loose', 'plain'];
  writeFiles(folder, {
    ...Object.fromEntries(names.map((name) => [`functions/${name}.py`, source])),
    'functions/mixed.js': `export default (values, cloud) => Promise.all(${JSON.stringify(names)}.map((name) => cloud.invoke(name, values).catch(() => 'raised')))`,
    'stormglass.json': {
      functions: { loose: { annotations: 'endpoints' }, plain: { annotations: 'ignore' } },
    },
    'triggers/plain.json': {
      function: 'plain',
      http: { method: 'GET', path: '/plain', auth: 'none' },
    },
    'tests/test_defaults.py': PYTHON_TEST,
  });
  await site.runIn(folder, python, '-m', 'unittest');
  expect(await site.run('deploy', folder, '--take-over')).toMatchObject({ code: 0 });
  const mixed = async (values: object) =>
    JSON.parse((await site.run('invoke', 'mixed', JSON.stringify({ values }))).stdout);
  expect(await mixed({ n: '07' })).toEqual([7, '07', '07']);
  expect(await mixed({ thirds: true })).toEqual(['raised', 'raised', 'raised']);
  expect(await site.get('/plain?n=07')).toBe('07');
});
