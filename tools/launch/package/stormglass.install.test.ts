// Packs the checkout, installs it in an empty folder, and runs it.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { projectRoot } from '../toolchain.mjs';
import { pythonForTests } from '../../test/python.mjs';
import { manifest } from './package-files.mjs';

const FIRST_START_MS_MAX = 600_000;
vi.setConfig({ testTimeout: FIRST_START_MS_MAX, hookTimeout: FIRST_START_MS_MAX });

const home = mkdtempSync(join(tmpdir(), 'stormglass für alle '));
const folder = join(home, 'my project');
const command = join(folder, 'node_modules/.bin/stormglass');
/** The Node that ran `npm test`, which may be Node 20. */
const usersNode = process.env['npm_node_execpath'] ?? process.execPath;
const env = {
  ...process.env,
  PATH: `${dirname(usersNode)}${delimiter}${process.env['PATH']}`,
  XDG_CACHE_HOME: join(home, '.cache'),
  // The build tools must be installed even in a production environment.
  NODE_ENV: 'production',
  DATA_DIR: undefined,
  PORT: '0',
  WORKERS: '1',
};

const run = (program: string, args: string[], variables = {}) =>
  promisify(execFile)(program, args, { cwd: folder, env: { ...env, ...variables } });

function start(variables = {}) {
  const child = spawn(command, { cwd: folder, env: { ...env, ...variables } });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  // The server shares the pipes, so they close only when it is gone too.
  const closed = once(child, 'close');
  const stop = async (signal: NodeJS.Signals) => {
    child.kill(signal);
    await closed;
    return child.exitCode;
  };
  onTestFinished(async () => void (await stop('SIGTERM')));
  const says = async (pattern: RegExp) => {
    await vi.waitUntil(() => pattern.test(output) || child.exitCode !== null, FIRST_START_MS_MAX);
    expect(output).toMatch(pattern);
    return pattern.exec(output)![0];
  };
  return { stop, says, url: () => says(/(?<=ready at )\S+/u), output: () => output };
}

async function call(url: string, method: string, path: string, body: object): Promise<unknown> {
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch(`${url}/api/v1/${path}`, {
    method,
    headers,
    body: JSON.stringify(body),
  });
  expect(answer.ok, await answer.clone().text()).toBe(true);
  return answer.json();
}

const saveSquare = (url: string) =>
  call(url, 'PUT', 'functions/square', { source: 'export default (x) => x * x' });
const square = (url: string, x: number) =>
  call(url, 'POST', 'functions/square/invocations', { arguments: { x } });

beforeAll(async () => {
  mkdirSync(folder);
  const { stdout: tarball } = await run('npm', ['pack', projectRoot, '--pack-destination', home]);
  await run('npm', ['install', '--prefix', folder, '--no-audit', join(home, tarball.trim())]);
});
afterAll(() => rmSync(home, { recursive: true }));

test('help, the version and a usage error are answered without installing', async () => {
  const cache = { XDG_CACHE_HOME: join(home, 'untouched') };
  expect((await run(command, ['--version'], cache)).stdout).toBe(`${manifest.version}\n`);
  expect((await run(command, ['--help'], cache)).stdout).toContain('--data-dir');
  await expect(run(command, ['--prot'], cache)).rejects.toMatchObject({ code: 2 });
  expect(existsSync(cache.XDG_CACHE_HOME)).toBe(false);
});

test("npm 12 runs the package from a git URL with the manual's command", async () => {
  // The command alone, since npm takes long to pack a whole clone.
  const repository = mkdtempSync(join(tmpdir(), 'stormglass-git-'));
  onTestFinished(() => rmSync(repository, { recursive: true }));
  for (const part of ['package.json', 'packages/core/package.json', 'apps/cli/src', 'tools/launch'])
    cpSync(join(projectRoot, part), join(repository, part), { recursive: true });
  const author = ['-c', 'user.name=Ann', '-c', 'user.email=ann@example.org'];
  for (const args of [['init'], ['add', '.'], [...author, 'commit', '-m', 'Start']])
    await run('git', ['-C', repository, ...args]);
  const tools = join(home, 'npm-12');
  await run('npm', ['install', '--prefix', tools, '--no-audit', 'npm@12']);
  const manual = readFileSync(new URL('../../../docs/start/install.md', import.meta.url), 'utf8');
  const flags = /^npx (.*)PACKAGE/mu.exec(manual)![1]!.split(' ').filter(Boolean);
  const npx = join(tools, 'node_modules/npm/bin/npx-cli.js');
  const args = [npx, '--yes', '--prefix', tools, ...flags, `git+file://${repository}`, '--version'];
  const { stdout } = await run(process.execPath, args, {
    npm_config_cache: join(home, 'npm-cache'),
  });
  expect(stdout).toBe(`${manifest.version}\n`);
});

test('in a checkout that was never started, the first command installs its libraries', async () => {
  const checkout = join(home, 'checkout');
  const parts = [
    'package.json',
    'pnpm-lock.yaml',
    'packages/core/package.json',
    'apps/cli/src',
    'tools/launch',
  ];
  for (const part of parts)
    cpSync(join(projectRoot, part), join(checkout, part), { recursive: true });
  const args = [join(checkout, 'tools/launch/package/stormglass.mjs'), 'deploy', '--help'];
  await expect(run(usersNode, args, NO_REGISTRY)).rejects.toMatchObject({
    code: 3,
    stderr: expect.stringContaining('needs npm and its registry'),
  });
  expect((await run(usersNode, args)).stdout).toMatch(/^Usage: stormglass deploy/u);
  expect(await run(usersNode, args, NO_REGISTRY)).toMatchObject({ stderr: '' });
});

test('a cache folder that cannot be made is reported in one line', async () => {
  const refused = run(command, [], { XDG_CACHE_HOME: join(folder, 'package.json') });
  const stderr = expect.stringMatching(/^Stormglass cannot .* Set XDG_CACHE_HOME .*\n$/u);
  await expect(refused).rejects.toMatchObject({ code: 1, stderr });
});

test('an interrupted first start leaves nothing', async () => {
  const first = start({ XDG_CACHE_HOME: join(home, 'interrupted') });
  await first.says(/Installing Node/u);
  expect(await first.stop('SIGINT')).not.toBe(0);
  expect(readdirSync(join(home, 'interrupted/stormglass'))).toEqual([]);
});

test('two first starts at the same time serve the studio and run a DAG, and a function with a package, from one copy', async () => {
  for (const server of [start(), start({ DATA_DIR: 'other data' })]) {
    const url = await server.url();
    const page = await (await fetch(url)).text();
    const script = await fetch(`${url}${/\/assets\/[^"]+\.js/u.exec(page)?.[0]}`);
    expect(script.headers.get('content-type')).toContain('javascript');
    await script.arrayBuffer();
    await saveSquare(url);
    const nodes = ['a', 'b'].map((id) => ({ id, function: 'square' }));
    await call(url, 'PUT', 'dags/twice', {
      nodes,
      edges: [{ from: 'a', to: 'b', parameter: 'x' }],
    });
    const twice = await call(url, 'POST', 'dags/twice/invocations', { arguments: { a: { x: 5 } } });
    expect(twice).toMatchObject({ result: 625 });
    const source = 'exports.handler = () => Buffer.from(require("ms")(1000)).toString("hex")';
    await call(url, 'PUT', 'functions/second', { source, packages: { ms: '2.1.3' } });
    expect(await call(url, 'POST', 'functions/second/invocations', {})).toMatchObject({
      result: '3173',
    });
  }
  expect(readdirSync(folder)).toEqual(expect.arrayContaining(['stormglass-data', 'other data']));
  expect(readdirSync(join(env.XDG_CACHE_HOME, 'stormglass'))).toHaveLength(1);
});

test.each([
  ['SIGINT', 0],
  ['SIGKILL', null],
] as const)('%s ends the server, and the next start finds its data', async (signal, code) => {
  const first = start({ DATA_DIR: signal });
  await saveSquare(await first.url());
  expect(await first.stop(signal)).toBe(code);
  const next = start({ DATA_DIR: signal });
  expect(await square(await next.url(), 6)).toMatchObject({ result: 36 });
  expect(next.output()).not.toContain('Installing');
});

const NO_REGISTRY = {
  npm_config_registry: 'http://127.0.0.1:9',
  npm_config_cache: join(home, 'empty-npm-cache'),
};

function writeKitTests() {
  const source = `import { test } from 'node:test';
    import { testCloud } from 'stormglass/testing';
    test('a put', () => testCloud().put('key', 1));`;
  const files = ['a', 'b', 'c'].map((name) => `${name}.test.mjs`);
  for (const file of files) writeFileSync(join(folder, file), source);
  return files;
}

test('without a registry, the first use of the test kit says what it needs, and `new` writes nothing', async () => {
  const variables = { ...NO_REGISTRY, XDG_CACHE_HOME: join(home, 'no registry') };
  const stderr = expect.stringContaining(
    'could not be built. Its first use needs npm and its registry',
  );
  await expect(run(usersNode, [writeKitTests()[0]], variables)).rejects.toMatchObject({ stderr });
  const project = join(home, 'new project');
  await expect(run(command, ['new', project], variables)).rejects.toMatchObject({
    code: 3,
    stderr,
  });
  expect(existsSync(project)).toBe(false);
  expect(readdirSync(join(home, 'no registry/stormglass'))).toEqual([]);
});

test('parallel test files build the test kit once, and later ones need no registry', async () => {
  const cache = { XDG_CACHE_HOME: join(home, 'kit alone') };
  const runAll = async (variables) => {
    const results = await Promise.all(
      writeKitTests().map((file) => run(usersNode, [file], variables)),
    );
    return results.filter(({ stderr }) => stderr.includes('Building the test kit')).length;
  };
  expect([await runAll(cache), await runAll({ ...cache, ...NO_REGISTRY })]).toEqual([1, 0]);
  expect(readdirSync(join(home, 'kit alone/stormglass'))).toEqual([
    expect.stringContaining('-kit-'),
  ]);
});

test('after the server has started once, the test kit needs no registry', async () => {
  await start().url();
  expect(await run(usersNode, [writeKitTests()[0]], NO_REGISTRY)).toMatchObject({ stderr: '' });
});

test('a solution is graded, with nothing but JSON on stdout', async () => {
  writeFileSync(join(folder, 'tern.txt'), 'level causal-cut');
  const { stdout } = await run(command, ['lesson', 'grade', 'a-causal-cut', 'tern.txt']);
  expect(JSON.parse(stdout)).toMatchObject({ solution: 'tern.txt', verdict: 'holds' });
});

test('a race in an import is found, with nothing but JSON on stdout', async () => {
  for (const name of ['functions', 'lib']) mkdirSync(join(folder, name));
  const count = `export async function count(cloud) {
    await cloud.put('visits', (await cloud.get('visits')) + 1);
  }`;
  const visit = `import { count } from '../lib/count.js'; export default (cloud) => count(cloud);`;
  writeFileSync(join(folder, 'lib/count.js'), count);
  writeFileSync(join(folder, 'functions/visit.js'), visit);
  const found = run(command, [
    'races',
    'visit',
    '--key',
    'visits=1',
    '--level',
    'causal',
    '--json',
  ]);
  const stdout = expect.stringMatching(/^\{"verdict":"race".*\(lib\/count\.js:2\).*\}\n$/u);
  await expect(found).rejects.toMatchObject({ code: 1, stdout });
});

test('a port in use is answered with the option, not with npm start', async () => {
  const { port } = new URL(await start().url());
  const refused = run(command, ['--port', port, '--data-dir', 'second']);
  const stderr = expect.stringContaining(`another port: --port ${Number(port) + 2}\n`);
  await expect(refused).rejects.toMatchObject({ code: 1, stderr });
});

test('the files that the server reads beside its build are there', async () => {
  const { python, withoutPython } = pythonForTests();
  const url = await start({ PYTHON: python }).url();
  expect((await fetch(`${url}/docs/errors/dag-cycle`)).status).toBe(200);
  expect(await call(url, 'POST', 'examples/weather/install', {})).toMatchObject({ dag: 'weather' });
  if (withoutPython[0]) return;
  await call(url, 'PUT', 'functions/one', { language: 'python', source: 'def main(): return 1' });
  expect(await call(url, 'POST', 'functions/one/invocations', {})).toMatchObject({ result: 1 });
});
