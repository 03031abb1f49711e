// The repeat guard of a run's keyed requests, held against a service that acts once for each key.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const CALL_KEY = 'cloud.invocation.key';
const OWN_KEY = "'bill-' + customer";
const DRAWN_KEY = 'crypto.randomUUID()';

const JOB = `async (cloud) => {
  const receipts = [];
  for (const customer of await cloud.get('due')) receipts.push(await cloud.invoke('bill', { customer }));
  if (await cloud.get('broken')) throw new Error('Planned.');
  return receipts;
}`;

async function startService() {
  const acted = new Map<string, string>();
  /** The statuses of the next answers. The service acts before a 5xx, and not before a 4xx. */
  const statuses: number[] = [];
  const received: string[] = [];
  const answer = async (request, response) => {
    const { pathname } = new URL(request.url, 'http://service');
    if (request.method === 'GET')
      return response.end(JSON.stringify([...acted.values()].includes(pathname.slice(1))));
    const { customer, key = request.headers['idempotency-key'] } = await json(request);
    received.push(customer);
    const status = statuses.shift() ?? 200;
    if ((status < 400 || status >= 500) && !acted.has(key)) acted.set(key, customer);
    return response.writeHead(status).end(`receipt of ${acted.get(key)}`);
  };
  const server = createServer((...both) => void answer(...both)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const host = `127.0.0.1:${server.address().port}`;
  const paid = () => [...acted.values()].toSorted((a, b) => a.localeCompare(b)).join('');
  return { host, statuses, received, paid };
}

async function start(settings: object) {
  const [server, service] = [await makeTestApp(), await startService()];
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) =>
    (await server.send(method, `/api/v1/${path}`, body, headers)).json();
  const put = async (path: string, body: object) =>
    expect(await send('PUT', path, body)).not.toHaveProperty('detail');
  const define = (name: string, code: string) =>
    put(`functions/${name}`, { source: `export default ${code}`, ...settings });
  const post = (key: string, body = '{ customer }') =>
    `fetch('http://${service.host}/', { method: 'POST', headers: { 'idempotency-key': ${key} }, body: JSON.stringify(${body}) })`;
  const billWith = (request: string, first = '') =>
    define(
      'bill',
      `async (customer, cloud) => {
        ${first}
        const response = await ${request};
        if (!response.ok) throw new Error('Refused.');
        return response.text();
      }`,
    );
  await put('outbound-hosts', { hosts: [service.host] });
  await billWith(post(CALL_KEY));
  await define('job', JOB);
  await define(
    'close',
    "async (cloud) => { if (await cloud.get('broken')) throw new Error('Planned.') }",
  );
  let target = 'functions/job';
  const run = async (body: object = {}, query = '') => {
    const options = { consistency: 'serializable', ...body };
    const accepted = await send('POST', `${target}/invocations${query}`, options, {
      prefer: 'respond-async',
    });
    const path = `invocations/${accepted.invocation}`;
    const ended = await send('GET', `${path}?wait=30000`);
    const { events } = await send('GET', `${path}/trace`);
    return {
      ...ended,
      marks: events.flatMap((event) => (event.repeatedRequest ? event.text : [])),
    };
  };
  const setDue = (due: string) => put('keys/due', { value: due.split('') });
  return {
    ...service,
    ...{ send, put, define, post, billWith, run, setDue },
    useDag: async (dag: object) => {
      await put('dags/d', { ...dag, ...settings });
      target = 'dags/d';
    },
    /** Runs until the planned failure, and fixes that. */
    fail: async (due: string, body?: object): Promise<string> => {
      await setDue(due);
      await put('keys/broken', { value: true });
      const { invocation, error } = await run(body);
      expect(error?.type).toBe('function-failed');
      await put('keys/broken', { value: false });
      return invocation;
    },
    retry: async (invocation: string, due?: string, body?: object, query?: string) => {
      if (due !== undefined) await setDue(due);
      return run({ rerun: { invocation }, ...body }, query);
    },
  };
}

const GREEN = { status: 'succeeded', marks: [] };
const STOPPED = { error: { type: 'retry-does-not-fit' } };
const markedFor = (text: string) => ({
  status: 'succeeded',
  marks: [expect.stringContaining(text)],
});

/** Bills pages of three, with a checkpoint between them. `close` fails the first page after its payments. */
async function usePages({ define, put, useDag }: Awaited<ReturnType<typeof start>>) {
  await define('page', "async (at, cloud) => (await cloud.get('due')).slice(at, at + 3)");
  await define(
    'next',
    "async (at, cloud) => (at + 3 < (await cloud.get('due')).length ? at + 3 : 0)",
  );
  await define('from', '(at) => at');
  await put('dags/page', {
    nodes: [
      { id: 'from', function: 'from' },
      { id: 'page', function: 'page' },
      { id: 'bill', function: 'bill', each: 'customer', eachKey: '.' },
      { id: 'close', function: 'close' },
      { id: 'next', function: 'next' },
    ],
    edges: [
      { from: 'from', to: 'page', parameter: 'at' },
      { from: 'page', to: 'bill', parameter: 'customer' },
      { from: 'bill', to: 'close' },
      { from: 'close', to: 'next' },
      { from: 'from', to: 'next', parameter: 'at' },
    ],
  });
  const repeat = { while: 'result > 0', into: 'at', waitMs: 1 };
  await useDag({ nodes: [{ id: 'pages', dag: 'page', arguments: { at: 0 }, repeat }] });
}

/** Retries a run after a deploy has renamed the node that paid, in a DAG that `cloud.invoke` calls. */
async function retryWithRenamedCallee({ define, put, fail, retry }) {
  const putCallee = (id: string) =>
    put('dags/pay', { nodes: [{ id, function: 'bill' }], edges: [] });
  await putCallee('take');
  await define('job', JOB.replace("'bill'", "'pay'"));
  const failed = await fail('ab');
  await putCallee('charge');
  return retry(failed);
}

describe('by default', () => {
  test('[JUDGE1] a key that would go to another customer stops the retry, and an own key then sends only what is missing', async () => {
    const { fail, retry, send, billWith, post, received, paid } = await start({});
    const failed = await fail('bcd');
    const stopped = await retry(failed, 'abcd');
    expect(stopped).toMatchObject({ error: { ...STOPPED.error, node: 'job/bill[0]' } });
    const { mismatch, requests } = await send('GET', `invocations/${stopped.invocation}/effects`);
    expect(mismatch).toMatchObject({
      kind: 'reused-key',
      earlier: { body: '{"customer":"b"}', status: 200 },
      stopped: { body: '{"customer":"a"}', idempotencyKey: mismatch.earlier.idempotencyKey },
    });
    expect(requests.map(({ count }) => count)).toEqual([1, 1, 1]);
    await billWith(post(OWN_KEY));
    const result = ['a', 'b', 'c', 'd'].map((one) => `receipt of ${one}`);
    expect(await retry(failed)).toMatchObject({ ...GREEN, result });
    expect([received.join(''), paid()]).toEqual(['bcda', 'abcd']);
  });

  test('[JUDGE2] a request that has moved behind a checkpoint gets its response there', async () => {
    const world = await start({});
    await usePages(world);
    expect(await world.retry(await world.fail('bcd'), 'abcd')).toMatchObject(GREEN);
    expect(world.paid()).toBe('abcd');
  });

  test('[JUDGE2] a request whose node was renamed in a DAG of `cloud.invoke` gets its earlier response', async () => {
    const world = await start({});
    const retried = await retryWithRenamedCallee(world);
    expect(retried).toMatchObject({ ...GREEN, result: ['receipt of a', 'receipt of b'] });
    expect(world.received).toEqual(['a', 'b']);
  });

  test('[JUDGE2] a request without a response is sent again with the key that was drawn for it', async () => {
    const { billWith, post, statuses, fail, retry, paid } = await start({});
    await billWith(post(DRAWN_KEY));
    statuses.push(200, 503);
    expect([await retry(await fail('ab')), paid()]).toMatchObject([GREEN, 'ab']);
  });

  test('[JUDGE2] a UUID that the run has not drawn is a key of its own', async () => {
    const { billWith, post, fail, retry, received } = await start({});
    await billWith(post("'0b5e1a52-7c1d-4e0f-9a3b-52c8d7e6f10' + customer", "{ customer: 'x' }"));
    await retry(await fail('a'), 'b');
    expect(received).toEqual(['x', 'x']);
  });

  test('[JUDGE2] a key in the body does not change hands either', async () => {
    const { billWith, post, fail, retry, received } = await start({});
    await billWith(post("''", `{ customer, key: ${CALL_KEY} }`));
    const failed = await fail('bc');
    expect([await retry(failed, 'c'), received]).toMatchObject([STOPPED, ['b', 'c']]);
    expect(await retry(failed, 'bca')).toMatchObject(GREEN);
  });

  test('[JUDGE1] a hash of the key that has changed hands is never green', async () => {
    const { billWith, post, fail, retry } = await start({});
    await billWith(post(`${CALL_KEY}.slice(-12)`));
    expect(await retry(await fail('bc'), 'abc')).toMatchObject(
      markedFor('used for a different request'),
    );
  });

  test('[JUDGE1] the retry of a node is judged like that of a run', async () => {
    const { define, useDag, run, received } = await start({});
    await define(
      'job',
      `async (cloud) => {
        for (const customer of cloud.id.includes('~1') ? 'ab' : 'b') await cloud.invoke('bill', { customer });
        throw new Error('Planned.');
      }`,
    );
    await useDag({ nodes: [{ id: 'job', function: 'job', retry: { maxRetries: 1, delayMs: 0 } }] });
    expect([await run(), received]).toMatchObject([STOPPED, ['b']]);
  });

  test('[JUDGE3] of two equal items, the one that has taken the response to the other is sent', async () => {
    const { define, useDag, billWith, post, fail, retry, paid } = await start({});
    await define('due', "(cloud) => cloud.get('due')");
    await billWith(post(CALL_KEY), "if (customer === '-') return null;");
    await useDag({
      nodes: [
        { id: 'due', function: 'due' },
        { id: 'bill', function: 'bill', each: 'customer', concurrency: 1 },
        { id: 'close', function: 'close' },
      ],
      edges: [
        { from: 'due', to: 'bill', parameter: 'customer' },
        { from: 'bill', to: 'close' },
      ],
    });
    expect(await retry(await fail('-a'), 'aa')).toMatchObject({ ...GREEN, attempts: 2 });
    expect(paid()).toBe('aa');
  });

  test('the requests that a failed run keeps have no secret, and a response with one is not lent', async () => {
    const { put, send, billWith, post, fail, retry, paid } = await start({});
    const value = 'made-up-token-0123456789';
    await put('secrets/TOKEN', { value, hosts: [], readable: true });
    await billWith(post(DRAWN_KEY, "{ customer: cloud.secret('TOKEN') }"));
    const failed = await fail('a');
    expect([await retry(failed), paid()]).toMatchObject([{ status: 'succeeded' }, value]);
    const trace = JSON.stringify(await send('GET', `invocations/${failed}/trace`));
    expect([trace.includes('keyedRequests'), trace.includes(value)]).toEqual([true, false]);
  });

  test('[JUDGE4] a retry without a trace of the failed run sends no key of a call', async () => {
    const { fail, retry, received } = await start({});
    const failed = await fail('b', { trace: 'off' });
    expect([await retry(failed, 'ab'), received]).toMatchObject([STOPPED, ['b']]);
  });

  test('[JUDGE4] the request that a dry run sends is judged, and remembered', async () => {
    const { fail, retry, billWith, post, paid } = await start({});
    const failed = await fail('b');
    const sendFor = (due: string, call: number) =>
      retry(failed, due, { hold: { send: `next:job/bill[${call}]` } }, '?dryRun=hold');
    expect(await sendFor('ab', 0)).toMatchObject(STOPPED);
    await sendFor('bc', 1);
    await billWith(post(OWN_KEY));
    expect([await retry(failed, 'abc'), paid()]).toMatchObject([GREEN, 'abc']);
  });
});

describe('with onMismatch send', () => {
  test('[JUDGE5] a key that has gone to another customer marks the retry', async () => {
    const { fail, retry, paid } = await start({ onMismatch: 'send' });
    expect(await retry(await fail('bcd'), 'abcd')).toMatchObject(
      markedFor('used for a different request'),
    );
    expect(paid()).toBe('bcdd');
  });

  test('[JUDGE5] a request that has moved behind a checkpoint marks the retry', async () => {
    const world = await start({ onMismatch: 'send' });
    await usePages(world);
    expect(await world.retry(await world.fail('bcd'), 'abcd')).toMatchObject(
      markedFor('a different idempotency key'),
    );
  });

  test('[JUDGE5] a request whose node was renamed in a DAG of `cloud.invoke` marks the retry', async () => {
    const retried = await retryWithRenamedCallee(await start({ onMismatch: 'send' }));
    expect(retried).toMatchObject(markedFor('a different idempotency key'));
  });
});

describe.each([{ onMismatch: 'send' }, {}])('with %j', (settings) => {
  test('[JUDGE6] ordinary programs are neither stopped nor marked', async () => {
    const { fail, retry, billWith, post, define, statuses, paid, host } = await start(settings);
    expect(await retry(await fail('aa'))).toMatchObject(GREEN);
    await billWith(post(OWN_KEY));
    expect(await retry(await fail('cd'), 'bcd')).toMatchObject(GREEN);
    await billWith(
      post(CALL_KEY),
      `if (await (await fetch('http://${host}/' + customer)).json()) return null;`,
    );
    expect(await retry(await fail('ef'))).toMatchObject(GREEN);
    await define(
      'bill',
      `async (customer, cloud) => (await ${post(CALL_KEY, '{ customer, wrong: 1 }')}).ok || (await ${post(CALL_KEY)}).ok`,
    );
    statuses.push(400, 200, 400, 200);
    expect(await retry(await fail('g'))).toMatchObject(GREEN);
    expect(paid()).toBe('aabcdefg');
  });

  test('[JUDGE5] a request that the retry no longer makes marks it', async () => {
    const { fail, retry } = await start(settings);
    expect(await retry(await fail('ab'), 'a')).toMatchObject(
      markedFor('continued without that request'),
    );
  });

  test('[JUDGE5] a round that repeats a request after a 500 under another key marks the run', async () => {
    const { useDag, billWith, post, statuses, run } = await start(settings);
    const repeat = { while: 'error', waitMs: 1 };
    await useDag({
      nodes: [{ id: 'bill', function: 'bill', arguments: { customer: 'a' }, repeat }],
    });
    statuses.push(500);
    expect((await run()).marks[0]).toContain('although the first may have taken effect');
    await billWith(post(OWN_KEY));
    statuses.push(500);
    expect(await run()).toMatchObject(GREEN);
  });
});
