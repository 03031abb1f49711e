// Streamed responses, from a mock's connection through a function to its caller.
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { constants, createGzip } from 'node:zlib';
import { expect, test } from 'vitest';
import { call, postJson } from '../../testkit/test-endpoints.ts';
import { openStream, startStreams } from '../../testkit/test-streams.ts';

const STREAM = { stream: true };
const END = 'event: end\ndata: null\n\n';
const EVENTS = { 'content-type': 'text/event-stream' };

const COUNT = "await cloud.merge('count', cloud.lattice.counter(1))";

test('a generator streams events, and its response is complete only after the commit', async () => {
  await using server = await startStreams();
  const code = `async function* (cloud, n = 2, waits = false) {
    for (let i = 0; i < n; i += 1) yield { i };
    if (waits) await fetch('${server.mock.url}');
    ${COUNT};
  }`;
  const base = await server.serve('g', code, { ...STREAM, cors: { origins: '*' } });
  const caller = await openStream(`${base}/g?waits=1`);
  const events = 'data: {"i":0}\n\ndata: {"i":1}\n\n';
  expect(caller.headers).toMatchObject({
    'content-type': 'text/event-stream; charset=utf-8',
    'access-control-allow-origin': '*',
  });
  expect(await caller.until('1}\n\n')).toBe(events);
  (await server.upstream()).end();
  expect(await caller.until()).toBe(events + END);
  expect((await server.get('keys/count')).value).toBe(1);
  expect((await server.ended(caller)).result).toEqual({ streamedBytes: events.length });

  expect((await call(`${base}/g?n=0`)).text).toBe(END);
  const keyed = () => call(`${base}/g`, postJson({}, { 'idempotency-key': 'k' }));
  expect([(await keyed()).text, (await keyed()).text]).toEqual([events + END, events + END]);
  expect((await server.get('keys/count')).value).toBe(3);
  const head = await call(`${base}/g`, { method: 'HEAD' });
  expect([head.status, head.headers['content-type']]).toEqual([
    200,
    caller.headers['content-type'],
  ]);
  await server.trigger('whole', {}, { function: 'g' });
  expect((await call(`${base}/whole`)).json).toEqual([{ i: 0 }, { i: 1 }]);
});

test('before the first chunk a failure is a problem; after it the stream breaks', async () => {
  await using server = await startStreams();
  const code = `async function* (cloud, how) {
    ${COUNT};
    if (how === 'early' || (how === 'once' && cloud.invocation.retry === 0)) throw new Error('no');
    if (how === 'conflict') await cloud.update('k', () => 1);
    yield cloud.invocation.retry;
    if (how === 'conflict') await fetch('${server.mock.url}');
    if (how === 'late') throw new Error('no');
    if (how === 'large') yield 'x'.repeat(2 ** 24);
  }`;
  const base = await server.serve('g', code, STREAM);
  await server.put('/dags/d', {
    nodes: [{ id: 'g', function: 'g', retry: { maxRetries: 3, delayMs: 1 } }],
    edges: [],
  });
  await server.trigger('d', STREAM, { dag: 'd' });
  const broken = (type: string) =>
    new RegExp(`^data: 0\\n\\nevent: error\\ndata: {"type":"${type}","invocation":"[^"]+"}\\n\\n$`);
  expect((await call(`${base}/g?how=early`)).json).toMatchObject({ status: 500 });
  expect((await call(`${base}/d?how=late`)).text).toMatch(broken('function-failed'));
  expect((await call(`${base}/g?how=large`)).text).toMatch(broken('value-too-large'));
  // The first chunk locks the key, and only a put at a weaker level does not wait for that lock.
  await server.serve('overtake', "(cloud) => cloud.put('k', 7)", {}, { consistency: 'lww' });
  const caller = await openStream(`${base}/g?how=conflict`);
  const upstream = await server.upstream();
  await call(`${base}/overtake`);
  upstream.end();
  expect(await caller.until()).toMatch(broken('stream-broken'));
  const raw = `async (cloud) => {
    ${COUNT};
    return new Response((async function* () { yield 'half'; throw new Error('no') })());
  }`;
  await server.serve('raw', raw, STREAM);
  const cut = await openStream(`${base}/raw`);
  await expect(cut.until()).rejects.toThrow('aborted');
  expect((await server.get('keys/count')).status).toBe(404);
  expect((await call(`${base}/d?how=once`)).text).toBe(`data: 1\n\n${END}`);
});

test('a caller who does not read holds the function up, and one who hangs up lets it commit', async () => {
  await using server = await startStreams();
  const code = `async function* (cloud) {
    let chunks = 0;
    try { for (;; chunks += 1) yield 'x'.repeat(2 ** 16); }
    finally { await cloud.put('chunks', chunks); }
  }`;
  const base = await server.serve('g', code, STREAM);
  const caller = await openStream(`${base}/g`);
  // Meanwhile a caller who reads gets far more than the connection and the server can hold.
  await server.serve(
    'more',
    code.replace('(;;', '(; chunks < 400;').replace("'chunks'", "'all'"),
    STREAM,
  );
  expect((await call(`${base}/more`)).text.length).toBeGreaterThan(400 * 2 ** 16);
  caller.response.destroy();
  expect((await server.ended(caller)).status).toBe('succeeded');
  expect((await server.get('keys/chunks')).value).toBeLessThan(300);
});

test.each([
  ['a generator', 'rows(fails)', (row: number) => `data: "${row},"\n\n`],
  ['a Response', 'new Response(rows(fails))', (row: number) => `${row},`],
])(
  '%s sends many quick rows in order, before it waits and before it ends',
  async (_what, made, textOf) => {
    await using server = await startStreams();
    const code = `async function* rows(fails) {
    for (let row = 0; row < 3000; row += 1) {
      if (row === 1500) await fetch('${server.mock.url}');
      yield row + ',';
    }
    if (fails) throw new Error('no');
  }
  export default (fails = false) => ${made}`;
    const base = await server.serve('g', code, STREAM);
    const rows = Array.from({ length: 3000 }, (_, row) => textOf(row));
    for (const query of ['', '?fails=1']) {
      const caller = await openStream(`${base}/g${query}`);
      expect(await caller.until(textOf(1499))).toBe(rows.slice(0, 1500).join(''));
      (await server.upstream()).end();
      expect(await caller.until(textOf(2999))).toContain(rows.join(''));
      const { result } = await server.ended(caller);
      expect(result).toEqual(query === '' ? { streamedBytes: rows.join('').length } : undefined);
    }
  },
);

test('a relay passes each part on without its secrets, and a hang-up reaches the host', async () => {
  await using server = await startStreams();
  await server.put('/secrets/KEY', { value: 'sk-0123456789abcdef', hosts: [server.mock.host] });
  const base = await server.serve(
    'relay',
    `() => fetch('${server.mock.url}', { method: 'POST' })`,
    STREAM,
  );
  const opening = openStream(`${base}/relay`);
  const upstream = await server.upstream();
  const gzip = createGzip({ flush: constants.Z_SYNC_FLUSH });
  gzip.pipe(upstream.writeHead(201, { ...EVENTS, 'content-encoding': 'gzip' }));
  gzip.write('data: one\n\ndata: sk-01234');
  const caller = await opening;
  expect([caller.status, caller.headers['content-encoding']]).toEqual([201, undefined]);
  expect(await caller.until('one\n\ndata: ')).toBe('data: one\n\ndata: ');
  gzip.write('56789abcdef!\n\n');
  expect(await caller.until('!\n\n')).toMatch(/^data: one\n\ndata: secret-KEY--\w+!\n\n$/);
  caller.response.destroy();
  await once(upstream, 'close');
  expect((await server.ended(caller)).status).toBe('succeeded');
});

test('a streamed body can be aborted or read whole, and a new attempt does not send again', async () => {
  await using server = await startStreams();
  const code = `async (how, cloud) => {
    const before = await cloud.update('k', (n = 0) => n);
    const aborter = new AbortController();
    // A POST would lock the key. After the first, no time slice restarts the function.
    const method = how === 'conflict' ? 'GET' : 'POST';
    const response = await fetch('${server.mock.url}', { method, signal: aborter.signal });
    if (how === 'whole') return response.text().catch((error) => error.code);
    if (how === 'nested') return { inner: [response] };
    if (how === 'pass') return new Response(response.body);
    let body = '';
    try {
      for await (const part of response.body.pipeThrough(new TextDecoderStream())) {
        body += part;
        if (how === 'abort') aborter.abort();
      }
    } catch (error) { body += error.code === 'fetch-failed' ? error.code : error.name }
    return [before, body];
  }`;
  await server.serve('f', code);
  const run = async (how: string, write: (upstream: ServerResponse) => unknown) => {
    const answer = server.send('POST', '/api/v1/functions/f/invocations', { arguments: { how } });
    await write(
      (await server.upstream()).writeHead(200, { 'content-type': 'application/x-ndjson' }),
    );
    return (await answer).json().result;
  };
  const cut = (upstream: ServerResponse) => upstream.write('1', () => upstream.destroy());
  expect(await run('whole', (upstream) => upstream.end('1\n'))).toBe('1\n');
  expect(await run('pass', (upstream) => upstream.end('1\n'))).toMatchObject({ body: '1\n' });
  expect(await run('nested', (upstream) => upstream.end('1\n'))).toMatchObject({
    inner: [{ statusCode: 200, body: '1\n' }],
  });
  expect(await run('whole', cut)).toBe('fetch-failed');
  expect(await run('whole', (upstream) => upstream.end('x'.repeat(2 ** 24 + 1)))).toBe(
    'fetch-failed',
  );
  expect((await run('parts', cut))[1]).toMatch(/fetch-failed$/);
  const aborted = await run('abort', (upstream) => upstream.write('1') && once(upstream, 'close'));
  expect(aborted).toEqual([0, '1AbortError']);
  const sent = server.mock.received.length;
  const conflict = async (upstream: ServerResponse) => {
    upstream.write('1');
    await server.put('/keys/k', { value: 7 });
    upstream.end('2');
  };
  expect(await run('conflict', conflict)).toEqual([7, '12']);
  expect(server.mock.received).toHaveLength(sent + 1);
});

test('a DAG with a wait or several sinks cannot stream, whichever is saved last', async () => {
  await using server = await startStreams();
  await server.put('/functions/f', { source: 'export default function* () { yield 1 }' });
  const [a, b, wait] = [
    { id: 'a', function: 'f' },
    { id: 'b', function: 'f' },
    { id: 'b', wait: {} },
  ];
  const inRow = [{ from: 'a', to: 'b' }];
  await server.put('/dags/d', { nodes: [a, b], edges: [] });
  await expect(server.trigger('t', STREAM, { dag: 'd' })).rejects.toThrow('several sinks');
  await server.put('/dags/inner', { nodes: [a], edges: [] });
  await server.put('/dags/d', { nodes: [{ id: 'a', dag: 'inner' }, b], edges: inRow });
  const base = await server.trigger('t', STREAM, { dag: 'd' });
  await expect(server.put('/dags/d', { nodes: [a, b], edges: [] })).rejects.toThrow(
    'several sinks',
  );
  await expect(server.put('/dags/inner', { nodes: [a, wait], edges: inRow })).rejects.toThrow(
    'a wait',
  );
  const bundle = {
    stormglass: 1,
    onConflict: 'replace',
    dags: [{ name: 'd', nodes: [a, b], edges: [] }],
  };
  expect((await server.send('POST', '/api/v1/bundles', bundle)).body).toContain('several sinks');
  expect(await text((await openStream(`${base}/t`)).response)).toBe(`data: 1\n\n${END}`);
});

test.each(['lww', 'serializable'] as const)(
  'at %s, the response of a Worker leaves after its writes, and before the work of waitUntil',
  async (consistency) => {
    await using server = await startStreams();
    const source = `export default { async fetch(request, env, { cloud, waitUntil }) {
    const how = new URL(request.url).searchParams.get('how');
    await (how === 'update' ? cloud[how]('own', () => how) : cloud.put('own', how));
    const work = how === 'update' ? cloud.sleep(1) : fetch('${server.mock.url}');
    waitUntil(work.then(() => cloud.put('later', how)));
    return new Response(how === 'stream' ? (async function* () { yield 'o'; yield 'k' })() : 'ok');
  } }`;
    const base = await server.serve('plain', source, {}, { consistency });
    await server.serve('stream', source, STREAM, { consistency });
    for (const how of ['plain', 'stream']) {
      const answer = await call(`${base}/${how}?how=${how}`);
      expect([answer.text, 'content-length' in answer.headers]).toEqual(['ok', how === 'plain']);
      expect((await server.get('keys/own')).value).toBe(how);
      (await server.upstream()).end();
      expect((await server.ended(answer)).status).toBe('succeeded');
      expect((await server.get('keys/later')).value).toBe(how);
    }
    const updated = await call(`${base}/plain?how=update`);
    expect([updated.text, (await server.get('keys/own')).value]).toEqual(['ok', 'update']);
    // Below `serializable`, only the run's end can commit an update, so the response has waited for it.
    if (consistency === 'serializable') await server.ended(updated);
    expect((await server.get('keys/later')).value).toBe('update');
    // Nor may the work lose its update, which it could not make on a key that is flushed.
    await server.serve(
      'count',
      `export default { async fetch(request, env, { cloud, waitUntil }) {
      await cloud.put('hits', 1);
      waitUntil(cloud.sleep(1).then(() => cloud.update('hits', (hits) => hits + 1)));
      return new Response('ok');
    } }`,
      {},
      { consistency },
    );
    await server.ended(await call(`${base}/count`));
    expect((await server.get('keys/hits')).value).toBe(2);
  },
);
