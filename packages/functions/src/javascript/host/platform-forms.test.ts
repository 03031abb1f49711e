import { expect, test } from 'vitest';
import { defineFunction } from '../page/index.ts';
import { type FunctionSource, planFunction } from './analyze-function.ts';

function plan(source: string, more: Partial<FunctionSource> = {}) {
  const planned = planFunction({ name: 'f', source, version: 1, ...more });
  return planned.ok ? planned.value : planned.failure;
}

function formOf(source: string, more?: Partial<FunctionSource>): string {
  const planned = plan(source, more);
  return 'detail' in planned ? planned.detail : (planned.definition.runsAs ?? 'ports');
}

const GOOGLE = "const ff = require('@google-cloud/functions-framework');";
const AZURE = "import { app } from '@azure/functions';";

test.each([
  ['fetch', 'export const GET = () => new Response(), POST = () => 1'],
  ['lambda', 'export const lambdaHandler = awslambda.streamifyResponse(async (event, out) => 1)'],
  ['lambda', 'exports.handler = (e) => e.httpMethod ?? e.requestContext.http.method'],
  ['lambda', 'exports.handler = (req) => req.body.text()'],
  ['lambda', 'exports.handler = toLambda((req, res) => res.send(1))'],
  ['lambda', 'exports.handler = (e) => e.headers.Authorization ?? e.headers.authorization'],
  ['fetch', 'export default { fetch: () => new Response() }; export const helper = () => 1'],
  ['fetch', 'module.exports = { fetch(request) { return new Response() } }'],
  ['fetch', 'import { Hono } from "hono"; export default new Hono().get("/", (c) => c.text(""))'],
  ['fetch', 'addEventListener("fetch", f); export function helper() {}'],
  ['google', `${GOOGLE} ff.cloudEvent('a', (event) => {})`],
  ['google', `${GOOGLE} const app = require('express')(); ff.http('a', app)`],
  ['google', 'import express from "express"; const app = express(); export default app'],
  ['azure', `${AZURE} app.get('a', () => ({}))`],
  ['ports', 'if (import.meta.main) Deno.serve(f); export default (a) => a'],
  ['ports', 'export default (request) => new Response(request.body.name)'],
  ['ports', 'export default (question, context) => question + context'],
  ['ports', 'export default (event, cloud) => event.id'],
  ['ports', 'export const notify = (event, user) => 1'],
  ['ports', 'export const main = (user) => user.name'],
  ['ports', 'function main() { return { body: "<html>" } }'],
])('[HOST30] the form is %s: %s', (form, source) => {
  expect(formOf(source)).toBe(form);
});

test.each([
  ['lambda', 'export const lambdaHandler = async (event, context) => 1'],
  ['lambda', 'export const helper = (a) => a, hello = (event) => 1'],
  ['lambda', 'export default (event, context) => [event, context]'],
  ['lambda-1.0', 'exports.handler = async ({ httpMethod }) => httpMethod'],
  ['lambda-1.0', 'exports.handler = (event) => event.headers["X-GitHub-Event"]'],
  ['fetch', 'export default async (req) => Response.json(await req.json())'],
  ['fetch', 'export default (request) => new Response(request.body)'],
  ['fetch', 'export default async (request, context) => new Response(request.url)'],
  ['openwhisk', 'function main({ name }) {}'],
  ['openwhisk', 'const act = (params) => params.name; exports.main = act'],
  ['google', 'exports.hello = (req, res) => res.send(1)'],
  ['google', 'export const handler = (request, response) => response.end()'],
  ['google', 'exports.f = (event, callback) => callback()'],
  ['google', 'exports.f = (message, context) => Buffer.from(message.data, "base64")'],
  ['azure', 'module.exports = async (context) => { context.res = {} }'],
  ['openfaas', 'module.exports = (event, context) => context.status(200).succeed(1)'],
  ['openfaas', 'module.exports = (context, callback) => callback(null, 1)'],
  ['knative', 'module.exports = { init() {}, handle: (context, body) => body }'],
] as const)('[HOST30] the form %s must be stated, unless it is saved: %s', (form, source) => {
  expect(formOf(source)).toMatch(new RegExp(`State its "form".*"${form}"`, 'u'));
  expect(formOf(source, { form })).toBe(form);
  expect(formOf(source, { saved: { form, ports: ['event'] } })).toBe(form);
});

test.each([
  ['registers a and b. Choose one', `${GOOGLE} ff.http('a', f); ff.http('b', f)`],
  ['app.cosmosDB cannot run', `${AZURE} app.cosmosDB('a', {})`],
  ['bindings do not exist', `${AZURE} app.http('a', { extraOutputs: [], handler() {} })`],
  ['needs a socket', 'import Koa from "koa"; const app = new Koa(); export default app'],
  ['needs a socket', `${GOOGLE} const app = require('fastify')(); ff.http('a', app)`],
  ['Nothing calls queue', 'export default { queue() {} }'],
  ["Cloudflare's own", 'import { env } from "cloudflare:workers"; export default () => env'],
  ['has no userAgent', 'import { userAgent } from "next/server"; export default () => userAgent'],
  ['generator', 'export default { *fetch() {} }'],
  ['name its "form"', 'export default { get() {} }'],
])('[HOST30] the refusal says "%s": %s', (words, source) => {
  expect(formOf(source)).toContain(words);
});

test.each([
  ['ports', 'ports', 'export default (context, req) => req.query'],
  ['ports', 'State its "form"', 'exports.hello = (req, res) => res.send(1)'],
  ['ports', 'lambda', 'export const handler = (event) => 1'],
  ['lambda', 'lambda', 'exports.handler = (event) => event.headers["X-Name"]'],
  ['lambda', 'ports', 'export default (request) => request.body.name'],
  ['lambda-1.0', 'lambda-1.0', 'exports.handler = (event) => event.body'],
  ['fetch', 'fetch', 'export default (request) => new Response(request.method)'],
  ['knative', 'ports', 'export default (x) => x'],
] as const)('[HOST30] after the form %s comes %s: %s', (form, expected, source) => {
  const found = formOf(source, { saved: { form, ports: ['context', 'req'] } });
  expect(/State its "form"/u.exec(found)?.[0] ?? found).toBe(expected);
});

test('[HOST30] `export` and `form` decide', () => {
  const two = 'export const add = (a) => 1, remove = (b, c) => 2';
  expect(plan(two, { export: 'remove' })).toMatchObject({
    definition: {
      export: 'remove',
      entry: { exportName: 'remove' },
      parameters: [{ name: 'b' }, {}],
    },
  });
  expect(formOf(two, { export: 'gone' })).toContain('the source exports add and remove');
  expect(formOf('export default (e, c) => 1', { form: 'lambda' })).toBe('lambda');
  expect(formOf('export const f = (event) => 1', { form: 'ports' })).toBe('ports');
  const saved = { form: 'ports', ports: [] } as const;
  expect(formOf('export const f = (event) => 1', { form: 'lambda', saved })).toBe('lambda');
  expect(formOf('function act(all) {}', { export: 'act', form: 'openwhisk' })).toBe('openwhisk');
  const binding = 'module.exports = (context, req) => { context.bindings.queue = 1 }';
  expect(formOf(binding, { form: 'azure' })).toContain('bindings do not exist');
  expect(formOf('export default 5', { form: 'google' })).toContain(
    'not what the form google calls',
  );
  expect(plan(`${GOOGLE} ff.http('a', f); ff.http('b', f)`, { export: 'b' })).toMatchObject({
    plan: { adapter: { registered: { name: 'b' } } },
  });
});

test.each([
  ['context.GREETING', undefined],
  ['context.ip', 'context'],
])('[HOST30] a function that reads %s has the variant %s', (read, variant) => {
  const planned = plan(
    `export default (request, context) => new Response(${read} + request.headers.get('x'))`,
    { form: 'fetch' },
  );
  expect(planned).toMatchObject({ plan: { adapter: { form: 'fetch' } } });
  expect('detail' in planned ? planned.detail : planned.plan?.adapter?.variant).toBe(variant);
});

test('a package may be imported as Deno does', () => {
  expect(plan('import "npm:@a/b@^1.2/c"; export default () => 1')).toMatchObject({
    plan: {
      modules: [{ imports: [{ target: { name: '@a/b', specifier: '@a/b/c', range: '^1.2' } }] }],
    },
  });
});

test('a function is registered in a file that the source imports', () => {
  const files = { 'hello.js': `${AZURE} app.http('hello', { handler() {} })` };
  expect(formOf('import "./hello.js"', { files })).toBe('azure');
});

test('only an adapter makes a source without imports need a build', () => {
  expect(plan('export const handler = (event) => 1')).toHaveProperty('plan', undefined);
  expect(plan('function main({ name, __ow_path }) {}', { form: 'openwhisk' })).toMatchObject({
    definition: { parameters: [{ name: 'params' }, { name: 'name' }], cloudPosition: 2 },
    plan: { adapter: { form: 'openwhisk' } },
  });
});

test('a page takes the form and the ports of a function behind an adapter from the server', () => {
  const source = { name: 'f', version: 1, source: 'function main({ name }) {}' };
  const artifact = { code: '', map: '', packageBytes: {} };
  const built = { artifact, runsAs: 'openwhisk', parameters: ['params', 'name'] };
  expect(defineFunction({ ...source, ...built })).toMatchObject({ value: { cloudPosition: 2 } });
  expect(defineFunction({ ...source, form: 'openwhisk' })).toMatchObject({
    failure: { detail: expect.stringContaining('saved on a server') },
  });
});
