/**
 * Fuzzes bodies, paths and headers on every route, with a fixed seed. No answer is a 5xx, each refusal
 * explains itself, and the server keeps serving.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import type { InjectOptions } from 'fastify';
import { Packr } from 'msgpackr';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';

const RUNS = 200;
const SEED = 20_261;
type Method = 'GET' | 'PUT' | 'POST' | 'DELETE' | 'PATCH';

const packr = new Packr({ useRecords: false });
const repeat = (open: string, close: string) =>
  fc.integer({ min: 1, max: 3_000 }).map((levels) => open.repeat(levels) + close.repeat(levels));

/** JSON text, or almost. */
const oddValue = fc.oneof(
  fc.constantFrom(
    ...['1e999', '-1e400', '-0', '1e-999', '7615917337495251231', 'NaN', '0x10', '01', '.5'],
    ...['"\\ud800"', '"\\u0000"', '"$ref"', 'null', '{}', '[]', 'tru', '""', '{"$bytes":5}'],
    ...['{"$ref":"k"}', '{"$ref":{}}', '{"$ref":""}', '{"__proto__":{"x":1}}', '{"":{"":[]}}'],
    ...['{"toString":1,"valueOf":2}', '{"then":1}', '{"length":1e9}', '{"constructor":{}}'],
  ),
  repeat('[', ']'),
  repeat('{"a":', '}'),
  repeat('[{"__proto__":', '}]'),
  fc.integer({ min: 1, max: 200_000 }).map((length) => `"${'é'.repeat(length)}"`),
  fc.integer({ min: 1, max: 200_000 }).map((length) => '9'.repeat(length)),
  fc.integer({ min: 1, max: 20_000 }).map((length) => `[${'0,'.repeat(length)}0]`),
  fc
    .integer({ min: 1, max: 5_000 })
    .map((length) => `{${Array.from({ length }, (_, name) => `"${name}":0`).join(',')}}`),
  fc.json(),
);

/** Request bodies with a slot for an odd value. */
const bodies = [
  (odd: string) => odd,
  (odd: string) => `{"value":${odd}}`,
  (odd: string) => `{"source":${odd}}`,
  (odd: string) => `{"source":"export default (x) => x","language":"typescript","memoryMb":${odd}}`,
  (odd: string) => `{"arguments":${odd}}`,
  (odd: string) => `{"arguments":{"x":${odd},"inc":{"x":${odd}}}}`,
  (odd: string) => `{"arguments":{"x":1},"session":${odd}}`,
  (odd: string) => `{"arguments":{"inc":{"x":1}},"store":${odd},"timeoutMs":${odd}}`,
  (odd: string) => `{"nodes":${odd},"edges":${odd}}`,
  (odd: string) => `{"nodes":[{"id":"a","function":"increment"}],"edges":[${odd}],"layout":${odd}}`,
  (odd: string) => `{"nodes":[{"id":${odd},"function":${odd}}],"edges":[]}`,
];

const oddBody = fc.tuple(fc.constantFrom(...bodies), oddValue).map(([body, odd]) => body(odd));

function toMsgpack(json: string): Buffer {
  try {
    return packr.pack(JSON.parse(json));
  } catch {
    return Buffer.from(json);
  }
}

/** Leaves the bytes intact, truncates them, or changes one. */
const damage = fc.oneof(
  { weight: 3, arbitrary: fc.constant((bytes: Buffer) => bytes) },
  fc.nat().map((at) => (bytes: Buffer) => bytes.subarray(0, at % (bytes.length + 1))),
  fc.tuple(fc.nat(), fc.nat(255)).map(([at, byte]) => (bytes: Buffer) => {
    const damaged = Buffer.from(bytes);
    if (damaged.length > 0) damaged[at % damaged.length] = byte;
    return damaged;
  }),
);

const oddName = fc.constantFrom(
  ...[
    'composition',
    'increment',
    'k',
    'w1',
    'i1',
    '__proto__',
    'constructor',
    '%00',
    '%F0%9F%98%80',
  ],
  ...['a%2Fb', '..%2F..', '%20', 'x'.repeat(2_000), '%5B%5D', '*', ':name', '1e999'],
);
const oddQuery = fc.constantFrom(
  ...['', '', '', '?limit=1e9', '?limit=-1', '?limit=1&limit=2', '?cursor=%00', '?wait=NaN'],
  ...['?prefix=__proto__', '?__proto__=1', '?prefix[a]=1', `?prefix=${'%C3%A9'.repeat(600)}`],
);

async function routesOf({ send }: TestApp): Promise<readonly (readonly [Method, string])[]> {
  const { paths } = (await send('GET', '/openapi.json')).json();
  return Object.entries(paths as Record<string, object>).flatMap(([path, operations]) =>
    Object.keys(operations).map((method) => [method.toUpperCase() as Method, path] as const),
  );
}

test('no request makes the server fail, and none keeps it from answering the next', async () => {
  // Like a real server it has a history, from which traffic is counted.
  const folder = await mkdtemp(join(tmpdir(), 'odd-bodies-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const history = { path: join(folder, 'runs.db'), bytesMax: 64 * 1024 * 1024 };
  await using server = await makeTestApp({ history });
  await server.registerComposition();
  // A request may drain w1, and a server without workers rightly answers 503.
  await server.send('POST', '/api/v1/cluster/workers');
  const routes = await routesOf(server);
  expect(routes.length).toBeGreaterThan(20);
  const request = fc.record({
    route: fc.constantFrom(...routes),
    name: oddName,
    query: oddQuery,
    body: oddBody,
    isPacked: fc.boolean(),
    accept: fc.constantFrom('application/json', 'application/msgpack', '*/*'),
    idempotencyKey: fc.option(fc.constantFrom('a', '"b"', 'é', ''), { freq: 4 }),
    harm: damage,
  });
  await fc.assert(
    fc.asyncProperty(request, async (drawn) => {
      const [method, path] = drawn.route;
      const { accept, isPacked, idempotencyKey } = drawn;
      const options: InjectOptions = {
        method,
        url: path.replaceAll(/\{[^}]+\}/gu, drawn.name) + drawn.query,
        headers: {
          accept,
          'content-type': isPacked ? 'application/msgpack' : 'application/json',
          ...(idempotencyKey === null ? {} : { 'idempotency-key': idempotencyKey }),
        },
      };
      if (method !== 'GET') {
        options.payload = drawn.harm(isPacked ? toMsgpack(drawn.body) : Buffer.from(drawn.body));
      }
      const answer = await server.app.inject(options);
      expect(answer.statusCode, answer.body.slice(0, 500)).toBeLessThan(500);
      if (answer.statusCode >= 400) {
        expect(answer.json()).toMatchObject({
          status: answer.statusCode,
          type: expect.any(String),
        });
        expect(answer.json().detail.length).toBeGreaterThan(10);
        expect(answer.body.length).toBeLessThan(20_000);
      }
      expect((await server.send('GET', '/healthz')).statusCode).toBe(200);
    }),
    { seed: SEED, numRuns: RUNS, endOnFailure: true },
  );
});
