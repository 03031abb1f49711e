/**
 * The variants of the form `fetch`, Lambda's streams and `AsyncLocalStorage`: from a source, through a build, to a
 * call in an isolate.
 */
import type { Outcome } from '@stormglass/runtime';
import { afterAll, expect, test } from 'vitest';
import { type FunctionSource, planFunction } from '../host/analyze-function.ts';
import { createIsolateHost } from '../host/isolate-host.ts';
import { bundle } from './bundle.ts';
import { CODE_PATHS } from './testkit/code-paths.ts';

// Running time stands still, so that no slow machine misses a deadline.
const host = createIsolateHost({ processPauseUs: () => performance.now() * 1_000 });
afterAll(() => host.close());
let count = 0;

const at = (method: string, path = '/shop/7', more: object = {}) => ({
  routeKey: 'ANY /shop/{id}',
  rawPath: path,
  rawQueryString: 'q=1',
  cookies: ['seen=a%20b'],
  headers: { host: 'shop.test', 'cf-connecting-ip': '198.51.100.9' },
  pathParameters: { id: '7' },
  requestContext: { http: { method, sourceIp: '192.0.2.1' } },
  ...more,
});
const AS_FETCH = { form: 'fetch' } as const;
const DUE = { 'detail-type': 'Scheduled Event', time: '2030-01-02T03:00:00.000Z' };

async function built(source: string, more: Partial<FunctionSource> = {}) {
  const input = { name: 'f', source, version: (count += 1), env: { WORD: 'tea' }, ...more };
  const planned = planFunction({ timeoutMs: 20_000, ...input });
  if (!planned.ok || planned.value.plan === undefined) throw new Error(JSON.stringify(planned));
  const artifact = await bundle({ plan: planned.value.plan, packages: [], codePaths: CODE_PATHS });
  if (!artifact.ok) throw new Error(artifact.failure.detail);
  const definition = { ...planned.value.definition, artifact: artifact.value };
  expect(definition.warnings).toBeUndefined();
  const lines: string[] = [];
  const delaysMs: number[] = [];
  async function call(event: unknown): Promise<unknown> {
    const outcome = await new Promise<Outcome>((finished) =>
      host.start(
        { id: String((count += 1)), definition, arguments: [JSON.stringify(event)] },
        {
          request: (request, reply) => {
            const delayMs = request.type === 'sleep' ? request.delayMs : 0;
            delaysMs.push(delayMs);
            setTimeout(reply, delayMs, { status: 'done' }).unref();
          },
          log: (...line) => void lines.push(JSON.stringify(line)),
          finished,
        },
      ),
    );
    return outcome.status === 'returned' ? JSON.parse(outcome.value ?? 'null') : outcome;
  }
  return { call, lines, delaysMs };
}

const json = (value: unknown) => ({ statusCode: 200, body: JSON.stringify(value) });

test('a route of Next.js has a function for each method', async () => {
  const { call } = await built(
    `
    export const dynamic = 'force-dynamic';
    export const GET = async (request, { params }) =>
      Response.json([(await params).id, params.id, request.nextUrl.searchParams.get('q'),
        request.cookies.get('seen')]);
    export async function POST(cloud, request) {
      return Response.json([await request.json(), typeof cloud.get]);
    }`,
  );
  expect(await call(at('GET'))).toMatchObject(
    json(['7', '7', '1', { name: 'seen', value: 'a b' }]),
  );
  expect(await call(at('POST', '/shop/7', { body: '[1]' }))).toMatchObject(json([[1], 'function']));
  const below = at('GET', '/a/b', { routeKey: 'ANY /{id+}', pathParameters: { id: 'a/b' } });
  expect(await call(below)).toMatchObject({ body: expect.stringContaining('[["a","b"],') });
  expect(await call(at('HEAD'))).toMatchObject({ statusCode: 200 });
  expect(await call(at('PUT'))).toMatchObject({ statusCode: 405 });
  expect(await call(at('OPTIONS'))).toMatchObject({
    headers: { allow: 'GET, HEAD, OPTIONS, POST' },
  });
  expect(await call({ a: 1 })).toEqual([{ a: 1 }, 'function']);
});

test('the only function of a route answers at an endpoint for another method', async () => {
  const { call } = await built(
    'export const GET = async (request) => Response.json(await request.json())',
  );
  const posted = at('POST', '/shop/7', { body: '1' });
  expect(await call({ ...posted, routeKey: 'POST /shop/{id}' })).toMatchObject(json(1));
  expect(await call(posted)).toMatchObject({ statusCode: 405 });
});

test('next/server and next/headers work without the package', async () => {
  const { call, lines } = await built(
    `import { after, NextResponse } from 'next/server';
    import { cookies, headers } from 'next/headers';
    export async function GET() {
      after(() => console.log('afterwards'));
      (await cookies()).delete('seen');
      const response = NextResponse.json([(await headers()).get('host'), cookies().get('seen').value]);
      response.cookies.set('a', 'b c', { httpOnly: true });
      return response;
    }
    export const POST = (request) => NextResponse.redirect(new URL('/in', request.url));`,
  );
  expect(await call(at('GET'))).toMatchObject({
    ...json(['shop.test', 'a b']),
    headers: {
      'content-type': 'application/json',
      'set-cookie': [
        'a=b%20c; HttpOnly; Path=/',
        'seen=; Path=/; Expires=Thu, 01 Jan 1970 00:00:00 GMT',
      ],
    },
  });
  expect(lines.join()).toContain('afterwards');
  expect(await call(at('POST'))).toEqual({
    statusCode: 307,
    headers: { location: 'http://shop.test/in' },
    body: '',
    isBase64Encoded: false,
  });
});

test('a function of Netlify gets its context, and on a schedule the next time', async () => {
  const { call } = await built(
    `export default async (request: Request, context: Context) => {
      if (request.method === 'POST') return Response.json(await request.json());
      if (request.method === 'PUT') return;
      context.cookies.set({ name: 'a', value: '1', httpOnly: true, maxAge: 0 });
      return Response.json([context.params, context.ip, context.cookies.get('seen'), Netlify.env.get('WORD')]);
    };
    export const config = { path: ['/none', '/city/:city'] };`,
    { language: 'typescript', ...AS_FETCH },
  );
  expect(await call(at('GET', '/shop/7/city/oslo'))).toMatchObject({
    ...json([{ city: 'oslo', id: '7' }, '192.0.2.1', 'a%20b', 'tea']),
    headers: { 'set-cookie': 'a=1; HttpOnly; Max-Age=0' },
  });
  expect(await call(at('PUT'))).toMatchObject({ statusCode: 204 });
  expect(await call({ ...DUE, nextTime: 'later' })).toEqual({ next_run: 'later' });
});

test.each([
  'import "jsr:@a/b/c.d.ts"; import { serve } from "https://deno.land/std@0.168.0/http/server.ts"; serve(() => Response.json("tea"))',
  'const word = WORD; addEventListener("fetch", (event) => event.respondWith(Response.json(word)))',
  'if (import.meta.main) Deno.serve({ port: 1 }, () => Response.json(Deno.env.get("WORD"))); export {}',
  'Bun.serve({ fetch() { throw new Error(Bun.env.WORD) }, error: (e) => Response.json(e.message) })',
  'export const onRequestPost = () => 1, onRequest = ({ env }) => Response.json(env.WORD)',
])('it answers with its variable: %s', async (source) => {
  expect(await (await built(source)).call(at('GET'))).toMatchObject(json('tea'));
});

test.each([
  'export default (request, env) => Response.json(request.headers.has("host") && env.WORD)',
])('with its form stated, it answers with its variable: %s', async (source) => {
  expect(await (await built(source, AS_FETCH)).call(at('GET'))).toMatchObject(json('tea'));
});

test("a Worker has its cron, the caller's address, request.cf and timingSafeEqual", async () => {
  const { call } = await built(`const bytes = (text) => new TextEncoder().encode(text);
    export default {
      scheduled: ({ cron }) => cron,
      fetch: ({ cf, headers }) => Response.json([cf.timezone, headers.get('CF-Connecting-IP'),
        ['ab', 'ac'].map((text) => crypto.subtle.timingSafeEqual(bytes('ab'), bytes(text)))]),
    }`);
  expect(await call({ ...DUE, cron: '0 3 * * *' })).toBe('0 3 * * *');
  expect(await call(at('GET'))).toMatchObject(json(['UTC', '192.0.2.1', [true, false]]));
});

test('a waitUntil that outlasts the call leaves its response, and one that rejects fails a schedule', async () => {
  const { call, lines, delaysMs } = await built(
    `export default {
      fetch(request, env, ctx) { ctx.waitUntil(new Promise(() => {})); return Response.json(1) },
      scheduled(controller, env, ctx) { ctx.waitUntil(Promise.reject(new Error('no backup'))) },
    }`,
    { timeoutMs: 4_000 },
  );
  expect(await call(at('GET'))).toMatchObject(json(1));
  expect(lines.join()).toContain('waitUntil did not settle');
  expect(delaysMs[0]).toBeLessThanOrEqual(3_600);
  expect(await call(DUE)).toMatchObject({ failure: { error: { message: 'no backup' } } });
});

test('what a streaming handler of Lambda writes is its response', async () => {
  const { call } = await built(
    `export const stream = awslambda.streamifyResponse(async (event, out, context) => {
    out = awslambda.HttpResponseStream.from(out, { statusCode: 201, headers: { 'Content-Type': 'a/b' } });
    out.write('["' + context.functionName);
    setTimeout(() => out.end('"]'), 1);
  })`,
  );
  expect(await call(at('GET'))).toEqual({
    statusCode: 201,
    headers: { 'Content-Type': 'a/b' },
    body: '["f"]',
    isBase64Encoded: false,
  });
  expect(await call({})).toEqual(['f']);
});

test('AsyncLocalStorage keeps each store across awaits, timers and concurrent work', async () => {
  const { call } = await built(`import { setTimeout as early } from 'node:timers';
    import { AsyncLocalStorage } from 'node:async_hooks';
    const storage = new AsyncLocalStorage(), get = () => storage.getStore() ?? 'none';
    const shared = new Promise((resolve) => setTimeout(resolve, 2));
    class Work { static async *#steps() { await null; yield get() } static steps = () => Work.#steps() }
    async function work(cloud, key) {
      const seen = [await shared.then(get)];
      try { await Promise.reject(1n) } catch { seen.push(get()) }
      for await (const step of Work.steps()) seen.push(step, get());
      seen.push(await new Promise((resolve) => early(() => resolve(get()), 1)));
      seen.push(await cloud.update(key, get));
      await storage.run('inner', async () => { await null });
      return [...new Set([...seen, get()])];
    }
    export default function (keys, cloud) {
      const before = get();
      const all = Promise.all(keys.map((key) => storage.run(key, work, cloud, key)));
      const result = all.then((stores) => [before, ...stores, get()]);
      storage.enterWith('left');
      return result;
    }`);
  expect(await Promise.all([call(['a', 'b']), call(['c'])])).toEqual([
    ['none', ['a'], ['b'], 'none'],
    ['none', ['c'], 'none'],
  ]);
  expect(await call(['d'])).toEqual(['none', ['d'], 'none']);
});
