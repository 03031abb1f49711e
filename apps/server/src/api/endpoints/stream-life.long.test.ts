// What happens to a stream in silence, when its caller leaves, and after its end.
import { once } from 'node:events';
import { request } from 'node:http';
import { ManualClock } from '@stormglass/control/testkit';
import { expect, test } from 'vitest';
import { call } from '../../testkit/test-endpoints.ts';
import { openStream, startStreams } from '../../testkit/test-streams.ts';

const STREAM = { stream: true };
const END = 'event: end\ndata: null\n\n';

test('a silent event stream gets comments, but only between two events', async () => {
  const clock = new ManualClock();
  await using server = await startStreams({ clock });
  const { url } = server.mock;
  const base = await server.serve(
    'g',
    `async function* () { yield 1; await fetch('${url}') }`,
    STREAM,
  );
  const events = await openStream(`${base}/g`);
  const held = await server.upstream();
  await clock.advance(15_000);
  await clock.advance(15_000);
  held.end();
  expect(await events.until()).toBe(`data: 1\n\n:\n\n:\n\n${END}`);

  await server.serve('relay', `() => fetch('${url}')`, STREAM);
  const relayed = async (type: string) => {
    const opening = openStream(`${base}/relay`);
    const upstream = (await server.upstream()).writeHead(200, { 'content-type': type });
    let sent = '';
    for (const part of ['data: a\r\n', '\r\n']) {
      upstream.write(part);
      sent += part;
      await (await opening).until(sent);
      await clock.advance(16_000);
    }
    upstream.end();
    return (await opening).until();
  };
  expect(await relayed('text/event-stream')).toBe('data: a\r\n\r\n:\n\n');
  expect(await relayed('application/x-ndjson')).toBe('data: a\r\n\r\n');
});

test('HEAD does not begin a generator', async () => {
  await using server = await startStreams();
  const code = "async function* (cloud) { await cloud.put('credit', 0); yield 1 }";
  const base = await server.serve('g', code, STREAM);
  const head = await call(`${base}/g`, { method: 'HEAD' });
  expect(head.status).toBe(200);
  expect(head.headers['content-type']).toContain('text/event-stream');
  expect((await server.ended(head)).status).toBe('succeeded');
  expect((await server.get('keys/credit')).status).toBe(404);
  expect((await call(`${base}/g`)).text).toBe(`data: 1\n\n${END}`);
  await server.send('DELETE', '/api/v1/keys/credit');
  await server.trigger('g', { ...STREAM, idempotencyKey: 'request.query.id' });
  expect((await call(`${base}/g?id=1`, { method: 'HEAD' })).status).toBe(200);
  await server.settled();
  expect((await server.get('keys/credit')).status).toBe(404);
});

test('an uncaught abort cancels a run before its first chunk, and lets any other commit', async () => {
  await using server = await startStreams();
  const code = `async function* (how, cloud) {
    await cloud.put(how, 1);
    if (how !== 'early') yield 1;
    const own = new AbortController();
    cloud.signal.addEventListener('abort', () => own.abort());
    const signal = how === 'package' ? own.signal : cloud.signal;
    const asked = fetch('${server.mock.url}/' + cloud.invocation.id, how === 'other' ? {} : { signal });
    const left = new Promise((resolve) => cloud.signal.addEventListener('abort', resolve));
    if (how === 'other') await left.then(() => { throw new Error('no') });
    await asked.catch((cause) => {
      throw how === 'early' ? cause : new Error('no', how === 'late' ? { cause } : {});
    });
  }`;
  const base = await server.serve('g', code, STREAM);
  const hangUp = async (how: string) => {
    const caller = request(`${base}/g?how=${how}`, { agent: false }).on('error', () => undefined);
    caller.end();
    const upstream = await server.upstream();
    caller.destroy();
    if (how !== 'other') await once(upstream, 'close');
    const run = await server.ended({ headers: { 'x-invocation-id': upstream.req.url?.slice(1) } });
    return [run.status, (await server.get(`keys/${how}`)).value];
  };
  expect(await hangUp('early')).toEqual(['cancelled', undefined]);
  expect(await hangUp('late')).toEqual(['succeeded', 1]);
  expect(await hangUp('package')).toEqual(['succeeded', 1]);
  expect(await hangUp('other')).toEqual(['failed', undefined]);
});

test('the signal of a web Request aborts at a hang-up, and no signal does without a stream', async () => {
  await using server = await startStreams();
  const source = `export default { fetch(request, env, { cloud }) {
    const { signal } = request.clone();
    return new Response((async function* () {
      try {
        yield 'one';
        while (!signal.aborted) await cloud.sleep(5);
        yield 'two';
      } finally { await cloud.put('reason', signal.reason.name) }
    })());
  } }`;
  const base = await server.serve('w', source, STREAM);
  const caller = await openStream(`${base}/w`);
  caller.response.destroy();
  expect((await server.ended(caller)).status).toBe('succeeded');
  expect((await server.get('keys/reason')).value).toBe('AbortError');
  await server.serve('plain', '(cloud) => [cloud.signal.aborted, cloud.signal === cloud.signal]');
  expect((await call(`${base}/plain`)).json).toEqual([false, true]);
});

test('the code that feeds a stream may finish after its end, and commits all of its work or none', async () => {
  await using server = await startStreams();
  const code = `(how, cloud) => {
    let isCancelled = false;
    const feed = async (controller) => {
      controller.enqueue(new TextEncoder().encode('one'));
      AbortSignal.timeout(50_000);
      clearTimeout(setTimeout(() => {}, 40_000));
      if (how === 'cancel') while (!isCancelled) await cloud.sleep(5);
      else controller.close();
      await fetch('${server.mock.url}');
      await cloud.put(how, 1);
      if (how === 'stuck') setInterval(() => {}, 500);
      if (how === 'cancel') controller.close();
    };
    const cancel = () => { isCancelled = true };
    return new Response(new ReadableStream({ start: (own) => void feed(own), cancel }));
  }`;
  const base = await server.serve('f', code, STREAM);
  const run = async (how: string) => {
    const caller = await openStream(`${base}/f?how=${how}`);
    if (how === 'cancel') caller.response.destroy();
    (await server.upstream()).end();
    const { status } = await server.ended(caller);
    await server.settled();
    const trace = await server.get(
      `invocations/${String(caller.headers['x-invocation-id'])}/trace`,
    );
    const warnings = JSON.stringify(trace).match(/run does not fail/gu);
    return [status, (await server.get(`keys/${how}`)).value, warnings];
  };
  expect(await run('close')).toEqual(['succeeded', 1, null]);
  expect(await run('cancel')).toEqual(['succeeded', 1, ['run does not fail']]);
  expect(await run('stuck')).toEqual(['failed', undefined, null]);
});

test('with streamFetch, a fetched body of any type streams', async () => {
  await using server = await startStreams();
  const source = `export default () => fetch('${server.mock.url}')`;
  await server.put('/functions/relay', { source, streamFetch: true, timeoutMs: 60_000 });
  const base = await server.trigger('relay', STREAM);
  const opening = openStream(`${base}/relay`);
  const upstream = await server.upstream();
  upstream.writeHead(200, { 'content-type': 'text/plain' }).write('one');
  const caller = await opening;
  expect(await caller.until('one')).toBe('one');
  upstream.end('two');
  expect(await caller.until()).toBe('onetwo');
});

const WRITERS = {
  Express: (rest: string) => `exports.write = async (req, res) => {
    const { cloud } = req, out = res.status(201).type('text');
    ${rest}
  }`,
  streamifyResponse: (
    rest: string,
  ) => `exports.handler = awslambda.streamifyResponse(async (_, raw, { cloud }) => {
    const out = awslambda.HttpResponseStream.from(raw, { statusCode: 201 });
    ${rest}
  })`,
};

test.for(Object.entries(WRITERS))('%s streams from its first write', async ([name, sourceWith]) => {
  await using server = await startStreams();
  const source = sourceWith(`out.write('one');
    const closed = new Promise((resolve) => out.on('close', () => resolve('closed')));
    const stop = new AbortController();
    const answer = fetch('${server.mock.url}', { signal: stop.signal }).then((response) => response.text());
    const how = await Promise.race([closed, answer]);
    stop.abort();
    if (how === 'fail') throw new Error('no');
    await cloud.put('how', how);
    out.end(how);`);
  const form = name === 'Express' ? 'google' : undefined;
  await server.put('/functions/f', { source, form, timeoutMs: 60_000 });
  const base = await server.trigger('f', STREAM);
  const caller = await openStream(`${base}/f`);
  expect([caller.status, await caller.until('one')]).toEqual([201, 'one']);
  (await server.upstream()).end('two');
  expect(await caller.until()).toBe('onetwo');

  const cut = await openStream(`${base}/f`);
  (await server.upstream()).end('fail');
  await expect(cut.until()).rejects.toThrow('aborted');

  await server.trigger('whole', {}, { function: 'f' });
  const whole = call(`${base}/whole`);
  (await server.upstream()).end('two');
  expect(await whole).toMatchObject({
    status: 201,
    text: 'onetwo',
    headers: { 'content-length': '6' },
  });

  const leaver = await openStream(`${base}/f`);
  await server.upstream();
  leaver.response.destroy();
  expect((await server.ended(leaver)).status).toBe('succeeded');
  expect((await server.get('keys/how')).value).toBe('closed');
});
