/**
 * No request body can block or break other requests.
 */
import { pack, Packr, unpack } from 'msgpackr';
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../testkit/test-app.ts';

const MSGPACK = 'application/msgpack';
const MEGABYTE = 1024 * 1024;
const nested = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);

const put = ({ app }: TestApp, payload: string | Buffer, type = 'application/json') =>
  app.inject({ method: 'PUT', url: '/api/v1/keys/k', headers: { 'content-type': type }, payload });

/** By hand: a packer recurses, and may exhaust the stack of the test. 0x91 opens an array of one item. */
const packedNested = (levels: number) =>
  Buffer.concat([pack({ value: null }).subarray(0, -1), Buffer.alloc(levels - 1, 0x91), pack([])]);

test('a value may be nested 500 levels deep on every route, and no deeper', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const routes = [
    (value: string) => put(server, `{"value":${value}}`),
    (value: string) => put(server, packedNested(value.lastIndexOf('[') + 1), MSGPACK),
    ...['functions/increment/invocations', 'dags/composition/invocations'].map(
      (path) => (value: string) =>
        server.app.inject({
          method: 'POST',
          url: `/api/v1/${path}`,
          headers: { 'content-type': 'application/json' },
          payload: path.startsWith('dags')
            ? `{"arguments":{"inc":{"x":${value}}}}`
            : `{"arguments":{"x":${value}}}`,
        }),
    ),
  ];
  for (const send of routes) {
    expect((await send(nested(500))).statusCode).toBe(200);
    for (const levels of [502, 1_400]) {
      const answer = await send(nested(levels));
      expect(answer.statusCode).toBe(400);
      expect(answer.json().detail).toContain('500 levels');
    }
  }
});

test('a value that was stored before there was a limit is read in both formats', async () => {
  await using server = await makeTestApp();
  await server.cluster.gateway.write({ key: 'old', value: nested(1_400) });
  const read = (accept: string) =>
    server.app.inject({ method: 'GET', url: '/api/v1/keys/old', headers: { accept } });
  expect((await read('application/json')).body).toContain(nested(1_400));
  const packed = await read(MSGPACK);
  expect(packed.statusCode).toBe(200);
  expect(JSON.stringify(unpack(packed.rawPayload).value)).toBe(nested(1_400));
});

test('a value that MessagePack calls undefined is missing', async () => {
  await using server = await makeTestApp();
  const answer = await put(server, pack({ value: undefined }), MSGPACK);
  expect(answer.json()).toMatchObject({ type: 'invalid-request', status: 400 });
});

test('a value that takes far more as JSON than in the body is refused', async () => {
  await using server = await makeTestApp();
  const members = 5 * MEGABYTE;
  const nulls = Buffer.alloc(members + 5, 0xc0);
  nulls[0] = 0xdd;
  nulls.writeUInt32BE(members, 1);
  const packed = Buffer.concat([Buffer.from([0x81]), pack('value'), nulls]);
  const written = `{"value":[${'1e20,'.repeat(2 * MEGABYTE)}1]}`;
  for (const [body, type] of [
    [packed, MSGPACK],
    [written, undefined],
  ] as const) {
    const answer = await put(server, body, type);
    expect(answer.json()).toMatchObject({ type: 'body-too-large', status: 413 });
    expect(answer.json().detail).toMatch(/takes \d+ MB as JSON/u);
  }
  const bytes = await put(server, pack({ value: Buffer.alloc(15 * MEGABYTE) }), MSGPACK);
  expect(bytes.statusCode).toBe(200);
});

test.each([10, MEGABYTE])(
  'an answer of %d bytes that cannot be written is a 500 for its request alone',
  async (length) => {
    await using server = await makeTestApp();
    await server.cluster.gateway.write({ key: 'broken', value: `no JSON${' '.repeat(length)}` });
    const headers = { accept: MSGPACK };
    const answer = await server.send('GET', '/api/v1/keys/broken', undefined, headers);
    expect(answer.statusCode).toBe(500);
    expect(answer.json().type).toBe('internal');
    expect((await server.send('GET', '/healthz')).statusCode).toBe(200);
  },
);

test('a large body blocks no other request, and is parsed like a small one', async () => {
  await using server = await makeTestApp();
  const value = Array.from({ length: 5_000 }, (_, id) => ({ id, __proto__: null, name: 'é' }));
  const large = put(server, JSON.stringify({ value }));
  const first = await Promise.race([
    large.then(() => 'large'),
    server.send('GET', '/healthz').then(() => 'small'),
  ]);
  expect(first).toBe('small');
  expect((await large).statusCode).toBe(200);
  expect((await server.send('GET', '/api/v1/keys/k')).json().value).toEqual(value);
  const packed = await server.send('GET', '/api/v1/keys/k', undefined, { accept: MSGPACK });
  expect(unpack(packed.rawPayload).value).toEqual(value);
});

test('a large body keeps an entry called __proto__', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/odd', {
    source: 'export default (__proto__) => __proto__.length',
  });
  const answer = await server.app.inject({
    method: 'POST',
    url: '/api/v1/functions/odd/invocations',
    headers: { 'content-type': 'application/json' },
    payload: `{"arguments":{"__proto__":"${'x'.repeat(MEGABYTE)}"}}`,
  });
  expect(answer.json().result).toBe(MEGABYTE);
});

test('a body with too many names is refused before validation', async () => {
  await using server = await makeTestApp();
  const names = Array.from({ length: 100_001 }, (_, name) => `"${name}":0`).join(',');
  for (const body of [`{${names}}`, `{"value":1,"other":[{${names}}]}`]) {
    const answer = await put(server, body);
    expect(answer.json()).toMatchObject({ type: 'invalid-request', status: 400 });
    expect(answer.json().detail).toContain('100,000');
  }
  expect((await put(server, `{"value":{${names}}}`)).statusCode).toBe(200);
});

test('digits in a text are text, however many', async () => {
  await using server = await makeTestApp();
  const value = `${'1'.repeat(199)} `.repeat(40_000);
  expect((await put(server, JSON.stringify({ value }))).statusCode).toBe(200);
});

test('an integer of megabytes in MessagePack is refused in one line, as a value and as a name', async () => {
  await using server = await makeTestApp();
  const length = Buffer.alloc(4);
  length.writeUInt32BE(4 * MEGABYTE);
  const integer = Buffer.concat([
    Buffer.from([0xc9]),
    length,
    Buffer.from([0x42]),
    Buffer.alloc(4 * MEGABYTE, 0x7f),
  ]);
  const entry = Buffer.concat([Buffer.from([0x81]), pack('value')]);
  const bodies = [
    [entry, integer],
    [entry, Buffer.from([0x81]), integer, pack(1)],
  ];
  for (const parts of bodies) {
    const answer = await put(server, Buffer.concat(parts), MSGPACK);
    expect(answer.json()).toMatchObject({ type: 'malformed-msgpack', status: 400 });
    expect(answer.body.length).toBeLessThan(300);
  }
});

test('MessagePack in which parts refer to each other is refused', async () => {
  await using server = await makeTestApp();
  const shared = { a: [1, 2, 3] };
  const payload = new Packr({ structuredClone: true }).pack({
    value: [shared, shared],
  });
  expect((await put(server, payload, MSGPACK)).json().type).toBe('malformed-msgpack');
});

test('a long answer arrives whole, with its length and its surrogate pairs', async () => {
  await using server = await makeTestApp();
  const value = `a${'😀'.repeat(600_000)}`;
  expect((await put(server, JSON.stringify({ value }))).statusCode).toBe(200);
  const answer = await server.send('GET', '/api/v1/keys/k');
  expect(answer.json().value).toBe(value);
  expect(Number(answer.headers['content-length'])).toBe(answer.rawPayload.length);
});

test.each([
  ['a name', { arguments: { ['x'.repeat(50_000)]: 1 } }, 'where a name belongs'],
  [
    'a reference',
    { arguments: { x: { $ref: Array.from({ length: 10_001 }, () => 0) } } },
    'in one object or array',
  ],
  [
    'an array in place of the arguments',
    { arguments: [Array.from({ length: 10_001 }, () => 0)] },
    'in one object or array',
  ],
])('%s far beyond its size is refused in one sentence', async (_what, body, reason) => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const answer = await server.send('POST', '/api/v1/functions/square/invocations', body);
  expect(answer.json()).toMatchObject({ status: 400, detail: expect.stringContaining(reason) });
});
