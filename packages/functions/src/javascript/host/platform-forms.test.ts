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
  ['lambda', 'export const lambdaHandler = async (event, context) => 1'],
  ['lambda', 'export const page = (event, _, callback) => callback(); export default page'],
  ['lambda', 'exports.main = async (_event, _context) => 1'],
  ['lambda', 'export const helper = (a) => a, hello = (event) => 1'],
  ['lambda', 'import middy from "m"; export const go = middy((event) => 1).use(middy.json())'],
  ['lambda', 'exports.handler = (e) => e.httpMethod ?? e.requestContext.http.method'],
  ['lambda', 'exports.handler = (req) => req.body.text()'],
  [
    'lambda-1.0',
    'export const get = async ({ httpMethod }) => httpMethod; export { get as handler }',
  ],
  ['lambda-1.0', 'export const getHandler = async (event) => event.path'],
  ['fetch', 'export default { fetch: () => new Response() }; export const helper = () => 1'],
  ['fetch', 'module.exports = { fetch(request) { return new Response() } }'],
  ['fetch', 'import { Hono } from "hono"; export default new Hono().get("/", (c) => c.text(""))'],
  ['fetch', 'import app from "app"; export default (request) => app.fetch(request)'],
  ['fetch', 'export default async (req) => Response.json(await req.json())'],
  ['fetch', 'export const GET = () => new Response(), POST = () => 1'],
  ['fetch', 'export default async (request, context) => new Response(request.url)'],
  ['fetch', 'addEventListener("fetch", f); export function helper() {}'],
  ['ports', 'if (import.meta.main) Deno.serve(f); export default (a) => a'],
  ['ports', 'export const GET = (key, cloud) => cloud.get(key)'],
  ['ports', 'export default (request, context) => [request.id, context]'],
  ['openwhisk', 'function main({ name }) {}'],
  ['openwhisk', 'const act = (params) => params.name; exports.main = act'],
  ['google', 'const say = (res) => res.send(1); exports.hello = (req, res) => say(res)'],
  ['google', 'export const handler = (request, response) => response.end()'],
  ['google', `${GOOGLE} ff.cloudEvent('a', (event) => {})`],
  ['google', `${GOOGLE} ff.typed('a', (request) => 1)`],
  ['google', `${GOOGLE} const app = require('express')(); ff.http('a', app)`],
  ['google', 'import express from "express"; const app = express(); export default app'],
  ['google', 'exports.f = (req, res) => res.cookie("a", 1).redirect("/")'],
  ['azure', 'module.exports = async (context, myTimer) => context.log.warn(myTimer.isPastDue)'],
  ['knative', 'module.exports = (context) => context.cloudevent.data'],
  ['google', 'exports.f = (event, callback) => callback()'],
  ['google', 'exports.f = (req, res) => open(req.path).pipe(res)'],
  ['google', 'const app = require("app"); exports.f = (req, res) => app(req, res)'],
  ['google', 'exports.f = (message, context) => Buffer.from(message.data, "base64")'],
  ['google', 'exports.f = (event, context) => [event.name, context.eventId, context.auth]'],
  ['lambda', 'exports.handler = (event, context) => Buffer.from(event.data, "base64")'],
  ['lambda', 'exports.f = (event, context) => Buffer.from(event.awslogs.data, "base64")'],
  [
    'lambda',
    'exports.handler = (event, context) => context.cloud.put("f", Buffer.from(event.data, "base64"))',
  ],
  ['ports', 'exports.f = (message, context) => message.text + context.user'],
  ['lambda-1.0', 'exports.handler = (event) => event.headers["X-GitHub-Event"]'],
  ['lambda-1.0', 'exports.handler = (e) => { const headers = e.headers; return headers.Host }'],
  ['lambda', 'exports.handler = (e) => e.headers.Authorization ?? e.headers.authorization'],
  ['lambda', 'exports.handler = (e) => { const headers = {}; headers.ETag = e.headers.etag }'],
  ['openwhisk', 'function main() { return { body: "<html>" } }'],
  ['ports', 'function main() { return { text: "<html>" } }'],
  ['azure', 'module.exports = async (context) => { context.res = {} }'],
  ['azure', `${AZURE} app.get('a', () => ({}))`],
  ['openfaas', 'module.exports = (event, context) => context.status(200).succeed(1)'],
  ['openfaas', 'module.exports = (context, callback) => callback(null, 1)'],
  ['knative', 'module.exports = { init() {}, handle: (context, body) => body }'],
  ['knative', 'export default function invoke(context) { context.log.info(1) }'],
  ['ports', 'export default (event, context) => [event, context]'],
  ['lambda', 'exports.handler = toLambda((req, res) => res.send(1))'],
  ['azure', 'module.exports = async (context, req) => ({ body: req.query })'],
  ['ports', 'export default (context, req) => [context, req]'],
  ['ports', 'export default (context, callback) => fetch(callback)'],
  ['ports', 'export default (ctx) => { ctx.res = 1; return ctx }'],
  ['ports', 'export default (ctx) => { ctx.res = 1; return { ...ctx, done: true } }'],
  ['ports', 'function main(msg = "hello") { return msg }'],
  ['openwhisk', 'function main(params = {}) { return params }'],
  ['ports', 'export const notify = (event, user) => 1'],
  ['ports', 'export default (request, response) => response.status'],
  ['ports', 'export default (request) => new Response(request.text)'],
  ['ports', 'export const handle = (context, order) => context.user'],
  ['ports', 'function main(args) { return args.map(Number) }'],
  ['ports', 'export const main = (user) => user.name'],
  ['ports', 'export const handle = (context, data) => [context, data]'],
  ['ports', 'export const handle = (ctx, body) => `${ctx}: ${body}`'],
  ['ports', 'export default (ctx, req) => req.id'],
  ['ports', 'export const audit = (event, context) => event.id + context.user'],
  ['lambda', 'export const handler = (ctx, req) => req.id'],
  ['lambda', 'export const show = (event, context) => console.log({ event, context })'],
  ['lambda', 'export const show = (event, context) => ({ statusCode: 200, body: { context } })'],
  ['lambda', 'import m from "m"; export const go = m((event, context) => context.secrets)'],
  ['knative', 'export const handle = (context, data) => [context.method, data]'],
  ['knative', 'export const handle = (context, data) => data'],
])('[HOST30] the form is %s: %s', (form, source) => {
  expect(formOf(source)).toBe(form);
});

test.each([
  ['registers a and b. Choose one', `${GOOGLE} ff.http('a', f); ff.http('b', f)`],
  ['app.cosmosDB cannot run', `${AZURE} app.cosmosDB('a', {})`],
  ['bindings do not exist', `${AZURE} app.http('a', { extraOutputs: [], handler() {} })`],
  ['bindings do not exist', 'module.exports = (context, req) => { context.bindings.queue = 1 }'],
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
  ['ports', 'ports', 'export const handle = async (context, body) => ({ body })'],
  ['ports', 'ports', 'module.exports = async (context, req) => ({ body: req.query })'],
  ['ports', 'ports', 'export default (context, req) => { context.res = req; return context.res }'],
  ['ports', 'ports', 'export const hello = (event, context) => event.path'],
  ['ports', 'ports', 'function main(params) { return params.name }'],
  ['ports', 'azure', 'module.exports = async (context) => { context.res = {} }'],
  ['ports', 'google', 'exports.hello = (req, res) => res.send(1)'],
  ['ports', 'openwhisk', 'function main({ name }) {}'],
  ['ports', 'lambda', 'export const handler = (event) => 1'],
  ['ports', 'lambda', 'export const hello = (event, context) => context.cloud.get("a")'],
  ['ports', 'lambda', 'export const hello = (event, context, done) => done()'],
  ['lambda', 'lambda', 'export const handler = (context, req) => req.body'],
  ['lambda', 'lambda', 'export const audit = (event, context) => [event, context]'],
  ['lambda', 'lambda', 'export const main = (event, context) => Buffer.from(event.data, "base64")'],
  ['lambda', 'lambda', 'exports.handler = (event, context) => context.cloud.get(context.eventId)'],
  ['lambda', 'google', 'exports.f = (message, context) => Buffer.from(message.data, "base64")'],
  ['lambda-1.0', 'lambda-1.0', 'exports.f = (event, context) => event.path + context.eventId'],
  ['lambda', 'lambda', 'exports.handler = (event) => event.headers["X-Name"] ?? "anon"'],
  ['lambda-1.0', 'lambda-1.0', 'exports.handler = (event) => event.headers["X-Name"]'],
  ['lambda', 'lambda-1.0', 'exports.handler = (event) => event.httpMethod'],
  ['ports', 'ports', 'export const handle = (context, data) => data.subarray(0, 4)'],
  ['knative', 'knative', 'export const handle = (context, data) => [context, data]'],
  ['knative', 'ports', 'export default (x) => x'],
] as const)('[HOST30] after the form %s comes %s: %s', (form, expected, source) => {
  expect(formOf(source, { saved: { form, ports: ['context', 'req'] } })).toBe(expected);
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
  expect(formOf('export default 5', { form: 'google' })).toContain(
    'not what the form google calls',
  );
  expect(plan(`${GOOGLE} ff.http('a', f); ff.http('b', f)`, { export: 'b' })).toMatchObject({
    plan: { adapter: { registered: { name: 'b' } } },
  });
});

function doubtOf(source: string, more?: Partial<FunctionSource>): string | undefined {
  const planned = plan(source, more);
  const warnings = 'detail' in planned ? [] : (planned.definition.warnings ?? []);
  return warnings.find(({ detail }) => detail.includes('"form"'))?.detail;
}

const TYPESCRIPT = { language: 'typescript' } as const;

test.each([
  'export default (request) => new Response(request.body.name)',
  'export default (request: Request) => new Response(request.body.name.toUpperCase())',
  'export default (request) => Response.redirect(request.headers.referer ?? "/home", 303)',
  'export default (request) => new Response(request.headers["user-agent"])',
  'export default (request) => Response.json(request.body)',
  'export default (req) => { const { name } = req.body; return new Response(name) }',
  'export default (request, context) => new Response(request.body.name + context)',
  'export default (request, event) => new Response(request.method + event.name)',
  'export const GET = (request) => request.method',
  'export const POST = (request) => Response.json(request.query)',
  'export const onRequest = (context) => new Response(context.user)',
  'export function onMessage(message, context) { return context.resource + context.user }',
])('[HOST30] what reads its arguments as data has ports: %s', (source) => {
  expect([formOf(source, TYPESCRIPT), doubtOf(source, TYPESCRIPT)]).toEqual(['ports', undefined]);
});

test.each([
  ['fetch', 'export default (request) => new Response(request.method)'],
  ['fetch', 'export const GET = (request) => new Response("hello")'],
  ['fetch', 'export const GET = () => Response.json(1)'],
  ['google', 'export function onMessage(message, context) { return [message, context.resource] }'],
  ['google', 'export default (req, res) => Math.max(req, res)'],
  ['openwhisk', 'function main() { return { statusCode: 200, body: "hello" } }'],
] as const)(
  '[HOST30] names do not choose the form %s, but a saved one stays: %s',
  (form, source) => {
    expect(formOf(source)).toBe('ports');
    expect(doubtOf(source)).toMatch(new RegExp(`runs with ports.*"form": "${form}"`, 'u'));
    const saved = { form, ports: ['event'] };
    expect(formOf(source, { saved })).toBe(form);
    expect(doubtOf(source, { saved })).toContain(`runs in the form ${form}`);
    expect([formOf(source, { form }), doubtOf(source, { form })]).toEqual([form, undefined]);
  },
);

test.each([
  ['fetch', 'export default (request, context) => new Response(request.body)'],
  ['fetch', 'export default (request) => new Response(request.body)'],
  ['fetch', 'export default (request) => Response.redirect(request.url + "/in")'],
  ['fetch', 'export default async (req) => new Response("hello")'],
  ['fetch', 'export const onRequest = (context) => new Response(context.params.id)'],
  ['google', 'exports.f = (message, context) => Buffer.from(message.data, "base64")'],
  ['google', 'exports.f = (file, context) => [file.metageneration, context.eventId]'],
  ['knative', 'module.exports = (context) => context.cloudevent.data'],
])(
  '[HOST30] what no endpoint could run with ports has the form %s, and a warning: %s',
  (form, source) => {
    expect(formOf(source)).toBe(form);
    expect(doubtOf(source)).toContain(`runs in the form ${form}`);
    expect(formOf(source, { saved: { form: 'ports', ports: [] } })).toBe('ports');
  },
);

test.each([
  ['fetch', 'export default (request) => Response.json(Object.fromEntries(request.headers))'],
  ['fetch', 'export default (request) => Response.json([...request.headers.keys()])'],
  [
    'fetch',
    'export default (request) => new Response(request.body.pipeThrough(new TransformStream()))',
  ],
  ['fetch', 'export default (request: Request) => new Response(request.method)'],
  ['fetch', 'export default (request, context) => (context.waitUntil(1), new Response())'],
  ['fetch', 'export default (request) => new Response(); export const config = { path: "/a" }'],
  ['fetch', 'export const GET = (request, { params }) => Response.json(params)'],
  ['fetch', 'export const GET = (request) => Response.json(request.nextUrl.searchParams.get("q"))'],
  [
    'fetch',
    'import { NextResponse } from "next/server"; export const GET = () => NextResponse.json(1)',
  ],
  ['fetch', 'export const onRequest = ({ request }) => new Response(request.method)'],
  ['google', 'export const f = (event, context) => context.eventId'],
  ['google', 'export const f = (message, context) => context.resource, helper = (a) => a'],
])('[HOST30] a sign chooses the form %s: %s', (form, source) => {
  expect([formOf(source, TYPESCRIPT), doubtOf(source, TYPESCRIPT)]).toEqual([form, undefined]);
});

test("[HOST30] saving says which event format a header's spelling has led to", () => {
  const source = 'export const handler = (event) => event.headers["X-Mine"]';
  expect(doubtOf(source)).toMatch(/gets API Gateway's event format 1\.0.*"form": "lambda" for/u);
  expect(doubtOf(source, { saved: { form: 'lambda', ports: [] } })).toMatch(
    /gets API Gateway's event format 2\.0.*"form": "lambda-1\.0" for/u,
  );
  expect(doubtOf(source, { form: 'lambda' })).toBeUndefined();
  expect(doubtOf(`${source} + event.httpMethod`)).toBeUndefined();
});

test.each([
  ['context.GREETING', undefined],
  ['context.ip', 'context'],
])('[HOST30] a function that reads %s has the variant %s', (read, variant) => {
  const planned = plan(
    `export default (request, context) => new Response(${read} + request.headers.get('x'))`,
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
  expect(plan('export const hello = (event) => 1')).toHaveProperty('plan', undefined);
  expect(plan('function main({ name, __ow_path }) {}')).toMatchObject({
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
