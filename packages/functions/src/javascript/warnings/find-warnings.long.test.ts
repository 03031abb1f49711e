import { functionForms, type FunctionWarning } from '@stormglass/core';
import { expect, test } from 'vitest';
import { type FunctionSource, planFunction } from '../host/analyze-function.ts';

/** An ambiguous source gets the first form that its refusal offers. */
function warningsOf(
  source: string,
  more: Partial<FunctionSource> = {},
): readonly FunctionWarning[] {
  const planned = planFunction({ name: 'f', source, version: 1, env: { TEXT: 'a' }, ...more });
  if (planned.ok) return planned.value.definition.warnings ?? [];
  const offered = /studio: "(\w+)"/u.exec(planned.failure.detail)?.[1];
  const form = functionForms.find((one) => one === offered);
  if (form === undefined) throw new Error(planned.failure.detail);
  return warningsOf(source, { ...more, form });
}

const worker = (body: string, before = ''): string =>
  `${before}\nexport default { async fetch(request, env, ctx) { ${body} } }`;
const AZURE = "import { app, output } from '@azure/functions';";
const HONO = "import { Hono } from 'hono'; const app = new Hono(); export default app;";

test.each([
  ['caches does not exist', worker('return caches.default.match(request)')],
  ['caches does not exist', worker('return globalThis.caches.default')],
  ['caches does not exist', worker('if (typeof caches === "undefined") throw 1; caches.default')],
  ['caches does not exist', worker('if (typeof caches === "object") caches.a; caches.b')],
  ['HTMLRewriter does not exist', worker('try { new HTMLRewriter() } catch (e) { return e }')],
  ['WebSocketPair', worker('try { new WebSocketPair() } catch { return { status: 500 } }')],
  ['WebAssembly', 'export default (bytes) => WebAssembly.compile(bytes)'],
  ['Deno.openKv does not', 'Deno.serve(() => Deno.openKv(Deno.env.get("A")))'],
  ['Bun.file does not', 'Bun.serve({ fetch: () => new Response(Bun.file("a")) })'],
  ['option routes', 'Bun.serve({ routes: {}, fetch() {} })'],
  ['__dirname', 'exports.handler = () => __dirname'],
  ['process has no cwd', 'exports.handler = () => process.cwd()'],
  ['AWS_REGION is a variable of Lambda', 'exports.handler = () => process.env.AWS_REGION'],
  ['K_SERVICE is a variable', 'const { K_SERVICE } = process.env; export default () => K_SERVICE'],
  ['__OW_NAMESPACE is a variable', 'function main() { return [process.env["__OW_NAMESPACE"]] }'],
  ['DENO_REGION is a variable', 'Deno.serve(() => new Response(Deno.env.get("DENO_REGION")))'],
  ['import.meta has no env', 'export default () => import.meta.env.A'],
  ['MY_KV does not exist here. If', 'addEventListener("fetch", (e) => MY_KV.get(TEXT))'],
  ['listener for queue', 'addEventListener("fetch", () => 1); addEventListener("queue", () => 1)'],
  ['env.KV is used as a binding', worker('await env.KV.get("a")')],
  ['env.TEXT is used as a binding', worker('await env.TEXT.get("a")')],
  ['env.DB is used as a binding', worker('const { DB } = env; DB.prepare("")')],
  [
    'env.R2 is used as a binding',
    worker('load(1, env)', 'const load = (_, all) => all.R2.head("")'),
  ],
  ['env.KV is used as a binding', worker('if (!env.KV) return { status: 500 }; env.KV.get("a")')],
  ['env.KV is used as a binding', worker('String(env.KV ?? 1); env.KV.get("a")')],
  ['env.DB is not set', worker('return drizzle(env.DB)', 'import drizzle from "d"')],
  ['env.DB is used as a binding', `${HONO} app.get('/', (c) => c.env.DB.prepare(''))`],
  ['env.KV is used as a binding', 'export const onRequestGet = ({ env }) => env.KV.get("a")'],
  ['request.cf has no city', worker('const { city, country } = request.cf; city.trim(country)')],
  ['own address', worker('return fetch(request)')],
  ['own address', worker('const url = new URL(request.url); fetch(new Request(url, request))')],
  [
    'own address',
    'addEventListener("fetch", ({ request: r }) => { r = new Request(r); fetch(r) })',
  ],
  ['context has no exports', worker('ctx.exports.A.fetch()')],
  ['Nothing calls queue', 'export default { fetch() {}, queue() {} }'],
  ['context has no next', 'export default (request, context) => context.next()'],
  ['no geo.city', 'export default (req, context) => context.json(context.geo.city)'],
  ['context has no auth', 'exports.handler = (event, context) => context.auth.uid'],
  [
    'no requestContext.authorizer',
    'exports.handler = (event) => event.requestContext.authorizer.a',
  ],
  ['No queue, bucket or stream', 'exports.handler = (event) => event.Records.map(String)'],
  ['app.eventHub', `${AZURE} app.eventHub('a', { handler() {} })`],
  ['no extraOutputs', `${AZURE} app.get('a', (_, context) => context.extraOutputs.set(1))`],
  ['No input binding', 'module.exports = (context, req, rows) => { context.res = { body: rows } }'],
  ['has no output', `${AZURE} output.blob({}); app.get('a', () => 1)`],
  [
    'bindings has no doc',
    'module.exports = (context, req) => { context.log(context.bindings.doc) }',
  ],
  ['triggers other than HTTP', 'module.exports = (context, myBlob) => { context.log(myBlob) }'],
  [
    'has no cookies',
    'class A { of(r) { r.cookies.a } } const a = new A(); exports.a = (req, res) => res.send(a.of(req))',
  ],
  [
    'stream is empty',
    'exports.a = async (req, res) => { for await (const one of req) res.write(one) }',
  ],
  [
    'stream is empty',
    'export const config = { api: { bodyParser: false } }; export default (req, res) => res.end()',
  ],
  ['has no auth', 'exports.a = (message, context) => [context.eventId, context.auth.uid]'],
  ['has no sendFile', 'exports.a = (req, res) => res.status(200) && res.sendFile("a")'],
  ['cannot import fs', 'exports.handler = () => require("fs").readFileSync("a")'],
  ["Cloudflare's own", worker('await import("cloudflare:sockets")')],
  ['must be string literals', 'exports.handler = (event) => require(event.name)'],
  [
    'node:http has no createServer',
    'import http from "http"; export default () => http.createServer()',
  ],
  [
    'NextResponse.next',
    'import { NextResponse } from "next/server"; export const GET = () => NextResponse.next()',
  ],
])('[HOST40] the one warning says "%s": %s', (words, source) => {
  expect(warningsOf(source)).toMatchObject([
    { detail: expect.stringContaining(words), line: expect.any(Number) },
  ]);
});

test.each([
  worker('const caches = new Map(); return caches.get(1)'),
  worker('return [{ caches: 1 }.caches, "HTMLRewriter"]'),
  worker('if (typeof caches !== "undefined") return caches.default'),
  worker('if (typeof caches === "undefined") return 1; return caches.default'),
  worker('if ("caches" in globalThis) return caches.default'),
  worker('return globalThis.caches?.default ?? (self.Deno && Deno.pid)'),
  worker('return isPage ? document.title : 1', 'const isPage = typeof window === "object"'),
  worker('return has() && read()', 'const has = () => typeof Bun < "u", read = () => Bun.file("")'),
  worker('try { return WebAssembly.validate(1) } catch { return false }'),
  worker('return own', 'globalThis.own = 1'),
  worker('return [env.TEXT.split(","), env.PORT ?? 1, env.KV?.get("a"), env.A || 2]'),
  worker('if (env.KV) await save(env)', 'const save = (env) => env.KV.put("a")'),
  worker('{ const env = { KV: new Map() }; env.KV.get(1) }'),
  worker('read(1, { KV: new Map() })', 'function read(key, env) { return env.KV.get(key) }'),
  worker('return [request.cf.timezone, request.cf?.city ?? "?", crypto.subtle.timingSafeEqual]'),
  worker('ctx.own = {}; ctx.waitUntil(ctx.own.a); return fetch("https://a.test", request)'),
  worker('const url = new URL(request.url); url.hostname = "a.test"; fetch(url.toString())'),
  `${HONO} app.get('/', (c) => c.text(c.env.TEXT))`,
  'if (import.meta.main) Deno.serve((_, info) => new Response(Deno.env.get(info.remoteAddr)))',
  'export default (req, context) => new Response(Netlify.env.get(context.geo?.city ?? context.ip))',
  'exports.handler = awslambda.streamifyResponse((event, stream) => stream.end())',
  'exports.handler = (event, context) => [context.awsRequestId, context.identity?.id]',
  'exports.handler = (event) => { count = 1; try { require("fs") } catch {} return count }',
  'export default (env, context) => [env.KV.length, context.auth.uid]',
  `${AZURE} app.timer('a', { handler: (timer, context) => context.log(timer) })`,
])('[HOST40] there is no warning: %s', (source) => {
  expect(warningsOf(source)).toEqual([]);
});

test('[HOST40] a warning has its file and place, and follows a value into another file', () => {
  const files = { 'db.ts': 'export function find(all: Env) {\n  return all.DB.prepare("")\n}' };
  expect(warningsOf(worker('find(env); caches', 'import { find } from "./db"'), { files })).toEqual(
    [
      { detail: expect.stringContaining('caches'), line: 2, column: 62 },
      { detail: expect.stringContaining('env.DB'), file: 'db.ts', line: 2, column: 10 },
    ],
  );
});

test("a platform's variable gets no warning if it is set, or has a fallback", () => {
  const env = { AWS_REGION: 'eu-west-1' };
  expect(warningsOf('exports.handler = () => process.env.AWS_REGION', { env })).toEqual([]);
  expect(warningsOf('exports.handler = () => process.env.AWS_REGION ?? "here"')).toEqual([]);
});
