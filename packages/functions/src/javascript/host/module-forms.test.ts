import type { FunctionDefinition } from '@stormglass/core';
import type { FunctionHost, Random } from '@stormglass/runtime';
import { afterAll, describe, expect, test } from 'vitest';
import { checkFunction } from '../page/check-source.ts';
import { defineFunction, PageFunctions } from '../page/index.ts';
import { analyzeFunction, type FunctionSource, planFunction } from './analyze-function.ts';
import { createIsolateHost } from './isolate-host.ts';
import { HostStage, type StageCall } from './testkit/describe-function-host-contract.ts';

type More = Partial<FunctionSource>;
let version = 0;

function define(source: string, more: More = {}, analyze = analyzeFunction): FunctionDefinition {
  version += 1;
  const analyzed = analyze({ name: 'f', source, version, ...more });
  if (!analyzed.ok) throw new Error(analyzed.failure.detail);
  return analyzed.value;
}

function plan(source: string, more: More = {}) {
  const planned = planFunction({ name: 'f', source, version: 1, ...more });
  return planned.ok ? planned.value : planned.failure;
}

const isolates = new HostStage(createIsolateHost());
afterAll(() => isolates.host.close());

/** A page's host that runs by itself, and lets the time of a `sleep` pass immediately. */
function pageStage(): HostStage {
  let nowMs = 0;
  const random: Random = { next: () => 0.5, fork: () => random };
  const functions = new PageFunctions();
  const host = functions.createHost({ clock: { wallMs: () => nowMs }, random });
  const start: FunctionHost['start'] = (call, listener) => {
    host.start(call, {
      ...listener,
      request: (request, reply) => {
        if (request.type === 'sleep') nowMs += request.delayMs;
        listener.request(request, reply);
      },
    });
    void functions.untilQuiet();
  };
  return new HostStage({
    start,
    cancel: host.cancel,
    close: host.close,
    pinnedFunctions: host.pinnedFunctions,
  });
}

const ADD = '(a, b = 2) => a + b';
const ECHO = 'async (event) => [event]';
const reads: StageCall = {
  answer: (_request, reply) => reply({ status: 'values', values: ['7'] }),
};

describe.each([
  ['an isolate', () => isolates, analyzeFunction],
  ['a page', pageStage, defineFunction],
])('in %s', (_where, stageOf, analyze) => {
  const result = (source: string, call?: StageCall, more?: More) =>
    stageOf().result(define(source, more, analyze), call);
  const failure = (source: string) => stageOf().failure(define(source, {}, analyze));

  test('cannot pretend to set its time zone', async () => {
    expect(await failure(`export default () => { process.env.TZ = 'Asia/Tokyo' }`)).toMatchObject({
      detail: expect.stringContaining('time zone is UTC'),
    });
  });

  test.each([
    `module.exports = ${ADD}`,
    `#!/usr/bin/env node\nconst add = ${ADD}; exports = module.exports = add; exports.handler = 1`,
    `"use strict"; Object.defineProperty(exports, "__esModule", { value: true }); exports.default = ${ADD}`,
    `const traced = (f) => (...all) => f(...all); export default traced(traced(${ADD}))`,
    'const withOne = (f) => (a, b = 2) => f(1, a, b); export default withOne((one, a, b) => one * a + b)',
    `export const other = () => 0, main = ${ADD}`,
    `function other() {} function main(a, b = 2) { return a + b }`,
    `const main = ${ADD}; if (typeof module !== 'undefined') module.exports = { other() {}, main }`,
    `export const limit = 1; export function add(a, b = 2) { return a + b }`,
    `exports.add = exports.limit = void 0; exports.limit = 1; exports.add = ${ADD}`,
  ])('[HOST14] is called with its ports: %s', async (source) => {
    expect(define(source, {}, analyze).parameters).toEqual([
      { name: 'a', required: true },
      { name: 'b', required: false },
    ]);
    expect(await result(source, { arguments: ['1'] })).toBe(3);
  });

  test.each([
    `export const handler = ${ECHO}; export const main = () => 0`,
    `const x = ${ECHO}; export { x as handler }; export default 5`,
    `export const { handler } = (() => ({ handler: ${ECHO} }))()`,
    `const wrap = (f) => (...all) => f(...all); exports.handler = wrap(${ECHO})`,
    `const handler = ${ECHO}; module.exports = Object.freeze({ other() {}, handler })`,
    `const api = {}; api.handler = ${ECHO}; module.exports = api`,
    `export const lambdaHandler = ${ECHO}`,
    'module.exports.hello = (event, context, callback) => callback(null, [event])',
    `Object.assign(module.exports, { 'handler': ${ECHO} })`,
    `const h = ${ECHO}; Object.defineProperty(exports, 'handler', { get: function () { return h } })`,
    `(function (exports) { exports.handler = ${ECHO} })(exports)`,
    `var d = (t, all) => { for (var k in all) t[k] = all[k]() }, h = ${ECHO}, e = {};` +
      'd(e, { handler: () => h }); module.exports = ((one) => one)(e)',
  ])('[HOST14] is a handler: %s', async (source) => {
    expect(define(source, {}, analyze)).toMatchObject({
      isHandler: true,
      parameters: [{ name: 'event', required: false }],
    });
    expect(await result(source)).toEqual([{}]);
  });

  test.each([
    '(event, context, callback) => setTimeout(() => callback(null, 7), 1)',
    '(event, context, callback) => { callback(null, 7); callback(null, 8) }',
    'async (event, context, callback) => { callback(null, 7) }',
    'async (event, context, callback) => 7',
    '((f) => (...all) => f(...all))((event, context, done) => { setTimeout(done, 1, null, 7) })',
    '(event, context) => { setTimeout(() => context.succeed(7), 1) }',
    '() => 7',
  ])('[HOST15] a handler ends with its promise or its callback: %s', async (handler) => {
    expect(await result(`exports.handler = ${handler}`)).toBe(7);
  });

  test.each([
    '(event, cloud) => cloud.get("k")',
    '({ key = "k" }, context) => context.cloud.get(key)',
    '(event, cloud, context, callback) => void cloud.get("k").then((v) => callback(null, v))',
  ])('a handler gets the state: %s', async (handler) => {
    expect(await result(`export const handler = ${handler}`, reads)).toBe(7);
  });

  test('the context describes the call', async () => {
    const source = `exports.handler = (event, { getRemainingTimeInMillis: left, ...context }) =>
      [context.functionName, context.functionVersion, context.awsRequestId, context.memoryLimitInMB,
        left() > 0 && left() <= 9000, context.invokedFunctionArn.split(':').slice(3).join()]`;
    const limits = { version: 700, memoryMb: 8, timeoutMs: 9_000 };
    expect(await result(source, { id: 'w1/e1#run.1.f' }, limits)).toEqual([
      'f',
      '700',
      'run',
      '8',
      true,
      'us-east-1,000000000000,function,f',
    ]);
  });

  test('errors have their place, even when they are called back', async () => {
    const thrown = await failure(
      '\nexports.handler = (e, c, done) => {\n  done(new RangeError("no")) }',
    );
    expect(thrown.error).toMatchObject({ name: 'RangeError', line: 3, column: 8 });
    expect((await failure('exports.handler = (e, c, done) => done("no")')).error?.message).toBe(
      'no',
    );
    expect((await failure('exports.handler = Number("1")')).detail).toContain('is not a function');
    expect((await failure('exports.main = () => require("fs")')).error).toMatchObject({
      code: 'MODULE_NOT_FOUND',
      message: expect.stringContaining('no files here'),
    });
  });

  test('[HOST16] a script is sloppy, and cannot reach its caller', async () => {
    const source = `var package = 010; with ({ one: 1 }) made = one;
      module.exports = function () { return [package, made, global.made, arguments.callee.caller] }`;
    expect(await result(source)).toEqual([8, 1, 1, null]);
    expect(globalThis).not.toHaveProperty('made');
    expect((await failure('export const main = () => { made = 1 }')).error?.name).toBe(
      'ReferenceError',
    );
  });

  test('process.env exists without env', async () => {
    expect(await result('export default () => process.env')).toEqual({});
  });

  test('env is process.env while the module loads, with a secret as its placeholder', async () => {
    const source =
      'const { TABLE, PAY } = process.env; export default (cloud) => [TABLE, PAY === cloud.secret("P")]';
    const env = { TABLE: 'carts', PAY: { $secret: 'P' } };
    expect(await result(source, {}, { env })).toEqual(['carts', true]);
  });
});

test('a function that was stored without env has no process, nor has one that does not name it', async () => {
  const stored = { ...define('export default () => typeof process'), env: undefined };
  expect(await isolates.result(stored)).toBe('undefined');
  expect(define('export default (process) => process.env').env).toBeUndefined();
});

test('[HOST16] a stack trace gives a script no function but its own', async () => {
  const source = `Error.prepareStackTrace = (_, frames) => frames.map((frame) => frame.getFunction()?.name);
    exports.handler = function own() { return new Error().stack.filter(Boolean) }`;
  expect(await isolates.result(define(source))).toEqual(['own']);
});

test.each([
  ['export const add = () => 1, remove = () => 2', 'exports add and remove. Choose one'],
  ['module.exports = { a() {}, b() {}, c() {} }', 'exports a, b and c.'],
  ['function handler() {}', 'no default export'],
  ['exports.limit = 1; function main() {}', 'no default export'],
  ['export const handler = 5', 'not a function'],
  ['module.exports = memo(options)', 'not a function'],
  ['const a = b, b = { ...a }; module.exports = a', 'not bound to a function'],
])('unsupported signature: %s', (source, words) => {
  expect(plan(source)).toMatchObject({
    type: 'unsupported-signature',
    detail: expect.stringContaining(words),
  });
});

test('a mistake is reported by the reading that gets further', () => {
  expect(plan('var package = 010\nmodule.exports = (')).toMatchObject({
    type: 'syntax-error',
    line: 2,
  });
  expect(plan('export default () => 010')).toMatchObject({ type: 'syntax-error', column: 22 });
  expect(plan('const x = await 1; exports.main = () => x')).toMatchObject({ type: 'syntax-error' });
});

describe('imports', () => {
  test.each([
    'export default (require, Buffer) => require("zod") + Buffer',
    'export default () => typeof require === "function" && require("zod")',
    'try { require("fs") } catch {}\nexports.main = () => require("./gone")',
    'import type { A } from "a"\nimport { type B, Handler } from "b"\nexport const handler: Handler = (e) => e.B',
  ])('need no build: %s', (source) => {
    expect(plan(source, { language: 'typescript' })).toHaveProperty('plan', undefined);
  });

  test('only imported files are kept, and ports are read from them', () => {
    const imported = {
      './impl/index.js': 'export { add as main } from "../../lib/add.js"',
      '../lib/add.ts': 'import "../functions/tax"; export const add = (a: number, b?: number) => a',
      'tax.json': '1',
    };
    const planned = plan('export * from "./impl"', { files: { ...imported, 'unused.js': '(' } });
    expect(planned).toHaveProperty('definition.files', imported);
    expect(planned).toHaveProperty('definition.parameters.1', {
      name: 'b',
      required: false,
      type: 'number',
    });
  });

  test('a file that is missing beside a shared one is not taken from beside the source', () => {
    const files = { '../lib/add.js': 'import "./tax.json"', 'tax.json': '1' };
    const planned = plan('import "../lib/add.js"; export default () => 1', { files });
    expect(planned).toMatchObject({ type: 'unsupported-module', module: './tax.json' });
  });

  test.each([
    'fs',
    'node:net',
    './gone',
    '../../etc/passwd',
    '/etc/passwd',
    'zod/../../x',
    'file:///x',
    './page.html',
  ])('%s is refused at the top level, with its place', (module) => {
    const files = { 'a.js': `\nrequire('${module}')`, 'page.html': '' };
    const refusal = { type: 'unsupported-module', module };
    expect(plan(`import '${module}'`, { files })).toMatchObject({ ...refusal, line: 1, column: 8 });
    expect(plan('import "./a"', { files })).toMatchObject({ ...refusal, file: 'a.js', line: 2 });
  });

  test.each([
    ["import { createHash,\n  X509Certificate as C } from 'node:crypto'", 'X509Certificate'],
    ["const { get,\n  createServer } = require('http')", 'createServer'],
    ["export { join,\n  win32 } from 'path'", 'win32'],
  ])('a name that a module of Node lacks here is refused at its place: %s', (line, name) => {
    expect(plan('import "./a"', { files: { 'a.js': line } })).toMatchObject({
      type: 'unsupported-module',
      detail: expect.stringContaining(`has no ${name} here`),
      file: 'a.js',
      line: 2,
      column: 3,
    });
  });

  test("the editor's check knows the names of each form", () => {
    const messages = (source: string) =>
      checkFunction({ source }).map(({ message }) => message.split('.')[0]);
    expect(
      messages('var z = require("zod"); n = 1; exports.handler = () => [z, n, Buffer, global]'),
    ).toEqual([]);
    const source =
      'import { z } from "zod"; export const handler = (e, cloud) => [z, process, module, cloud.gett]';
    expect(messages(source)).toEqual(['module is not defined', 'cloud has no gett']);
  });
});
