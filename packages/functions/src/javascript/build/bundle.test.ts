import { createHash, createHmac } from 'node:crypto';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Failure } from '@stormglass/core';
import { createIsolateHost } from '../host/isolate-host.ts';
import { type FunctionSource, planFunction } from '../host/analyze-function.ts';
import type { Outcome } from '@stormglass/runtime';
import { afterAll, expect, test } from 'vitest';
import { CODE_PATHS } from './testkit/code-paths.ts';
import { bundle } from './bundle.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'bundle-test-')));
const host = createIsolateHost();
afterAll(() => {
  host.close();
  rmSync(folder, { recursive: true });
});

const manifest = (fields: object): string => JSON.stringify({ version: '1.0.0', ...fields });

/** Package → the files of its `node_modules`. */
const INSTALLED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '@acme/dual': {
    '@acme/dual/package.json': manifest({
      exports: {
        '.': { import: './esm.mjs', require: './cjs.js' },
        './sub': { browser: './sub.js' },
      },
    }),
    '@acme/dual/esm.mjs': `export const kind = 'esm', unused = '${'x'.repeat(5_000)}', own = {};
      export function fail() { throw new TypeError('inside') }`,
    '@acme/dual/cjs.js': 'exports.kind = "cjs"',
    '@acme/dual/sub.js': 'module.exports = "sub"',
  },
  plugin: {
    'plugin/package.json': manifest({ peerDependencies: { '@acme/dual': '*' } }),
    'plugin/index.js': 'export { own } from "@acme/dual"',
    '@acme/dual/index.js': 'export const own = {}',
  },
  old: {
    'old/package.json': manifest({ browser: { os: false } }),
    'old/index.js': `// No import or export here.
      var package = 010, probed; with ({ one: 1 }) made = one; if (made) { function late() {} }
      try { require('fs') } catch (error) { probed = error.code }
      module.exports = [package, made, late.name, probed, require('os'), require('./strict'),
        process.env.NODE_ENV, process.env.GIVEN, Buffer.from('a').length]`,
    'old/strict.js': '"use strict"; module.exports = (function () { return this })() === undefined',
  },
  streaming: {
    'streaming/index.js':
      'import { ReadStream } from "node:fs"; export const read = () => new ReadStream()',
  },
  scoped: {
    'scoped/index.js': `import { AsyncLocalStorage } from 'node:async_hooks'; const storage = new AsyncLocalStorage();
      export const within = (store, work) => storage.run(store, work), current = () => storage.getStore();`,
  },
  socket: {
    'socket/package.json': manifest({ browser: 'browser.js' }),
    'socket/index.js': 'module.exports = 1',
    'socket/browser.js': `'use strict'; module.exports = function () { throw new Error('not ' + 'here') }`,
  },
  off: {
    'off/package.json': manifest({ main: 'index.js', browser: { './index.js': false } }),
    'off/index.js': 'module.exports = 1',
  },
  invariant: { 'invariant/index.js': 'module.exports = (is) => { if (!is) throw new Error() }' },
  prying: { 'prying/index.js': `module.exports = require('../../../outside.json')` },
  native: { 'native/index.js': 'module.exports = 1', 'native/binding.gyp': '{}' },
  wrapper: { 'wrapper/index.js': 'require("addon")', 'addon/index.js': '', 'addon/a.node': '' },
  shadow: { 'shadow/index.js': 'export function process(x) { return x + 1 }' },
  lazy: { 'lazy/index.js': 'module.exports = (name) => require("./lib/" + name)' },
  tags: {
    'tags/package.json': manifest({ exports: { './jsx-runtime': './runtime.js' } }),
    'tags/runtime.js': `export const jsx = (tag, { children }) =>
      typeof tag === 'string' ? '<' + tag + '>' + [children].flat().join('') : tag({ children }), jsxs = jsx`,
  },
  broken: { 'broken/index.js': 'export default (' },
  huge: { 'huge/index.js': `export default '${'x'.repeat(4 * 2 ** 20)}'` },
};

writeFileSync(join(folder, 'outside.json'), '"of the server"');
const packages = Object.entries(INSTALLED).map(([name, files], index) => {
  const root = join(folder, String(index));
  for (const [file, text] of Object.entries(files)) {
    const path = join(root, 'node_modules', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  return { name, version: '1.0.0', root };
});

let version = 0;

async function run(source: string, more: Partial<FunctionSource> = {}) {
  version += 1;
  const planned = planFunction({ name: 'f', source, version, ...more });
  if (!planned.ok || planned.value.plan === undefined) throw new Error('nothing to build');
  const built = await bundle({ plan: planned.value.plan, packages, codePaths: CODE_PATHS });
  if (!built.ok) return { failure: built.failure };
  const definition = { ...planned.value.definition, artifact: built.value };
  const logs: string[] = [];
  const outcome = await new Promise<Outcome>((finished) =>
    host.start(
      { id: String(version), definition, arguments: definition.parameters.map(() => undefined) },
      { request: () => undefined, log: (_level, text) => void logs.push(text), finished },
    ),
  );
  const result: unknown =
    outcome.status === 'returned' ? JSON.parse(outcome.value ?? 'null') : undefined;
  const failure: Failure | undefined = outcome.status === 'failed' ? outcome.failure : undefined;
  return { result, failure, logs, artifact: built.value };
}

test('import and require each get their build, peers are shared, and the rest is shaken off', async () => {
  const { result, artifact } = await run(`import { kind, own } from '@acme/dual';
    import * as plugin from 'plugin';
    export const main = async () => [kind, require('@acme/dual').kind, (await import('@acme/dual/sub')).default,
      own === plugin.own, typeof process.browser, (function () { return typeof this })()]`);
  expect(result).toEqual(['esm', 'cjs', 'sub', true, 'undefined', 'object']);
  expect(artifact?.packageBytes['@acme/dual']).toBeGreaterThan(20);
  expect(artifact?.code.length).toBeLessThan(5_000);
});

test('a package gets AsyncLocalStorage, and one with code for files is a warning at its import', async () => {
  const { result, artifact } = await run(`import { current, within } from 'scoped';
    import { read } from 'streaming';
    export default () => within(read.name, async () => { await null; return current() })`);
  expect(result).toBe('read');
  expect(artifact?.warnings).toMatchObject([
    { package: 'streaming', line: 2, detail: expect.stringContaining('code for files') },
  ]);
});

test('a package whose build for browsers is a stub, or switched off, is a warning at its import', async () => {
  const { artifact } = await run(`import invariant from 'invariant';
    import Socket from 'socket';
    import off from 'off';
    export default () => invariant(Socket && off)`);
  const detail = expect.stringContaining('is a stub');
  expect(artifact?.warnings?.toSorted((a, b) => a.line - b.line)).toMatchObject([
    { package: 'socket', line: 2, detail },
    { package: 'off', line: 3, detail },
  ]);
});

test('a script keeps its own mode, and finds what it probes for missing', async () => {
  const source =
    'const old = require("old"); function main() { return [...old, process.env.NODE_ENV] }';
  const { result, failure } = await run(source, { env: { GIVEN: 'yes', NODE_ENV: 'test' } });
  expect(result ?? failure).toEqual([
    8,
    1,
    'late',
    'MODULE_NOT_FOUND',
    {},
    true,
    'production',
    'yes',
    1,
    'test',
  ]);
});

test("a package's import of a missing module throws only when it is used", async () => {
  const { failure } = await run('import { read } from "streaming";\nexport default () => read()');
  expect(failure?.error).toMatchObject({ code: 'MODULE_NOT_FOUND', line: 2 });
});

test('a package reads nothing outside its folder', async () => {
  const { failure, artifact } = await run('import text from "prying"; export default () => text');
  expect(failure?.detail).toContain('Cannot find module');
  expect(artifact?.code).not.toContain('of the server');
});

test("errors and log lines have the author's files, lines and names", async () => {
  const { failure, logs } = await run(
    `import { pay } from '../lib/pay.js';\nimport data from './data';
exports.handler = (event: object) => {\n  return pay(data) + 1 }`,
    {
      language: 'typescript',
      files: {
        'data.json': '{}',
        '../lib/pay.ts': `import { fail } from '@acme/dual';
export function pay(order: object) {
  try { order.total() } catch (error) { console.log(error) }
  fail() }`,
      },
    },
  );
  expect(failure?.error).toMatchObject({
    message: 'inside',
    file: '../lib/pay.ts',
    line: 4,
    column: 3,
  });
  expect(failure?.error?.stack).toMatch(
    /^.*\n +at pay \(\.\.\/lib\/pay\.ts:4:3\)\n.*f\.ts:4:10\)$/u,
  );
  expect(logs?.[0]).toMatch(
    /order\.total is not a function\n +at pay \(\.\.\/lib\/pay\.ts:3:15\)/u,
  );
});

test.each([
  ['native', 'native code'],
  ['wrapper', 'native code'],
  ['@acme/dual/gone', 'has no module'],
  ['broken', 'cannot be bundled'],
  ['huge', 'the limit is 4'],
])('%s is refused at its import', async (module, words) => {
  const { failure } = await run(`\nimport x from '${module}'; export default () => x`);
  expect(failure).toMatchObject({ type: 'unsupported-module', module, line: 2, column: 15 });
  expect(failure?.detail).toContain(words);
  expect(failure?.detail).not.toContain(folder);
});

test('a name that a package does not export is a mistake in the source', async () => {
  const { failure } = await run('\nimport { gone } from "@acme/dual"; export default () => gone');
  expect(failure).toMatchObject({ type: 'syntax-error', line: 2, column: 10 });
});

test("Node's modules give what Node gives", async () => {
  const { result, failure } = await run(`import assert from 'node:assert/strict';
    import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
    import EventEmitter from 'events'; import path from 'path'; import querystring from 'querystring';
    import { StringDecoder } from 'string_decoder'; import url from 'url'; import util from 'util';
    export default () => {
      assert.throws(() => assert.deepEqual([1], ['1']));
      return [createHash('md5').update('é').digest('hex'), createHmac('sha256', 'k').update('a').digest('base64url'),
        timingSafeEqual(randomBytes(70000), randomBytes(70000)), new EventEmitter().emit('a'), path.resolve('a', '../b'),
        querystring.parse('a=1%&b=+'), new StringDecoder().write(globalThis.Buffer.from('w6k', 'base64url')),
        url.parse('/a?b=1', true).query, new url.URL('http://a/b').pathname, util.format('%s %j', 'a', [1])];
    }`);
  expect(result ?? failure).toEqual([
    createHash('md5').update('é').digest('hex'),
    createHmac('sha256', 'k').update('a').digest('base64url'),
    ...[false, false, '/b', { a: '1%', b: ' ' }, 'é', { b: '1' }, '/b', 'a [1]'],
  ]);
});

test.each([
  ['a package', 'shadow', {}],
  ['a file', './own.js', { 'own.js': 'export function process(x) { return x + 1 }' }],
  ['a constant', './own.js', { 'own.js': 'export const process = (x) => x + 1' }],
])('%s with a `process` of its own does not hide the variables', async (_, from, files) => {
  const source = `import { process as next } from '${from}';
    const early = process.env.MODE;
    export default () => [early, process.env.MODE, next(1), next.name]`;
  const { result } = await run(source, { files, env: { MODE: 'live' } });
  expect(result).toEqual(['live', 'live', 2, 'process']);
});

test('a package that loads its files by computed names is named as the cause', async () => {
  const { failure } = await run('import load from "lazy"; export default () => load("timed")');
  expect(failure?.detail).toMatch(/'\.\/lib\/timed'\. The package lazy cannot be bundled/u);
});

const PAGE = `import { Title } from './title';
export type Env = { name: string };
export default (): string => <p>It's <Title>{1 as number}</Title></p>`;
const TITLE = { 'title.tsx': 'export const Title = ({ children }: any) => <b>{children}</b>' };

test("JSX is compiled as the project says, and keeps the author's lines", async () => {
  const jsx = { '': { importSource: 'tags' }, 'title.tsx': { importSource: 'tags' } };
  const given = { language: 'typescript', files: TITLE, project: { jsx } };
  expect((await run(PAGE, given)).result).toBe("<p>It's <b>1");
  expect(
    planFunction({ name: 'f', version: 1, source: PAGE, ...given }).value.plan.project,
  ).toEqual({ jsx });
  const { failure } = await run(PAGE.replace('1 as number', 'null.a'), given);
  expect(failure?.error).toMatchObject({ line: 3 });
});

test.each(['typescript', 'javascript'])(
  'without settings, the refusal of %s names JSX',
  (language) => {
    const { failure } = planFunction({ name: 'f', version: 1, source: PAGE, language });
    expect(failure).toMatchObject({ detail: expect.stringMatching(/^This is JSX/u), line: 3 });
  },
);
