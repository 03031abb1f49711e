// Dry runs that hold their requests, judged by the ledger of a bank that acts once for each key.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { startTestMachines } from '../../testkit/test-machines.ts';
import { startShop } from '../../testkit/test-shop.ts';

const ASYNC = { prefer: 'respond-async' };
const ORDER = { id: 'o1', total: 30 };

/** `basket` is committed by a checkpoint before `pay` begins. The server is a cluster of one machine. */
async function start() {
  const [controller] = await startTestMachines(1);
  await controller!.cluster.supervisor.addWorker();
  const bank = { isDown: false, ledger: new Map<unknown, string>() };
  const service = await startMockService(({ method, headers, body }, response) => {
    if (method === 'GET') return void response.end('1.1');
    if (bank.isDown) return void response.writeHead(503).end('{}');
    if (!bank.ledger.has(headers['idempotency-key']))
      bank.ledger.set(headers['idempotency-key'], body);
    return void response.end(JSON.stringify({ receipt: bank.ledger.size }));
  });
  const send = async (method, path: string, body?: unknown, headers?) =>
    (await controller!.send(method, `/api/v1/${path}`, body, headers)).json();
  const define = async (name: string, code: string) =>
    expect(
      await send('PUT', `functions/${name}`, { source: `export default ${code}` }),
    ).toMatchObject({ name });
  await send('PUT', 'outbound-hosts', { hosts: [service.host] });
  await define('basket', '(order) => order');
  await define(
    'charge',
    `async (order, cloud) => {
      await fetch('${service.url}/rate');
      const init = { method: 'POST', headers: { 'idempotency-key': cloud.invocation.key }, body: JSON.stringify(order) };
      const response = await fetch('${service.url}/pay', init).catch(() => ({ status: 0 }));
      if (!response.ok) throw new Error('The bank answered ' + response.status);
      return response.json();
    }`,
  );
  const dag = {
    nodes: [
      { id: 'basket', function: 'basket' },
      { id: 'saved', wait: { timeoutMs: 0 } },
      { id: 'pay', function: 'charge' },
    ],
    edges: [
      { from: 'basket', to: 'saved' },
      { from: 'saved', to: 'pay' },
      { from: 'basket', to: 'pay', parameter: 'order' },
    ],
  };
  await send('PUT', 'dags/shop', dag);
  const run = async (body: object, query = '') => {
    const accepted = await send('POST', `dags/shop/invocations${query}`, body, ASYNC);
    return 'type' in accepted
      ? accepted
      : send('GET', `invocations/${accepted.invocation}?wait=30000`);
  };
  return {
    ...{ bank, service, send, define, run, dag },
    posts: () => service.received.filter(({ method }) => method === 'POST').length,
    order: () => run({ arguments: { basket: { order: ORDER } } }),
    tryAlone: (hold: object, order: object = ORDER, onMismatch?: string) =>
      send('POST', 'functions/charge/invocations?dryRun=hold', {
        arguments: { order },
        hold,
        onMismatch,
      }),
    requestsOf: async ({ invocation }) =>
      (await send('GET', `invocations/${invocation}/trace`)).events.filter(
        (event) => event.kind === 'fetch.finished' && event.method === 'POST',
      ),
    effectsOf: async ({ invocation }) =>
      (await send('GET', `invocations/${invocation}/effects`)).requests.filter(
        ({ isSafe }) => !isSafe,
      ),
  };
}

test('[FETCH11] a dry run that holds answers from a mock or a recording, or stops, and sends nothing', async () => {
  const { bank, service, send, define, run, dag, posts, order, tryAlone, requestsOf, effectsOf } =
    await start();
  const paid = await order();
  const like = { invocation: paid.invocation, node: 'pay' };
  const recorded = await tryAlone(like);
  expect(recorded).toMatchObject({ result: { receipt: 1 } });
  expect(await requestsOf(recorded)).toMatchObject([
    { notSent: 'recorded', status: 200, idempotencyKey: [...bank.ledger.keys()][0] },
  ]);
  expect(await effectsOf(recorded)).toEqual([]);
  expect(
    await run({ rerun: { invocation: paid.invocation, from: ['pay'] } }, '?dryRun=hold'),
  ).toMatchObject({
    result: { receipt: 1 },
  });

  // The function's `catch` does not see that the request is held.
  const held = await tryAlone(like, { ...ORDER, total: 31 });
  expect(held).toMatchObject({ type: 'request-held', node: 'charge' });
  expect(await requestsOf(held)).toMatchObject([
    { notSent: 'held', body: '{"id":"o1","total":31}' },
  ]);
  const mockResponses = [{ url: `${service.url}/*`, method: 'POST', body: { receipt: 'mock' } }];
  expect(await tryAlone({ ...like, mockResponses })).toMatchObject({ result: { receipt: 'mock' } });

  // Neither do a retry, an error edge or the caller of a function.
  await define(
    'outer',
    "(order, cloud) => cloud.invoke('charge', { order }).catch(() => 'caught')",
  );
  const guarded = {
    nodes: [
      ...dag.nodes.slice(0, 2),
      { id: 'pay', function: 'outer', retry: { maxRetries: 2 } },
      { id: 'undo', function: 'basket', arguments: { order: 0 } },
    ],
    edges: [...dag.edges, { from: 'pay', to: 'undo', when: 'error' }],
  };
  const body = { arguments: { basket: { order: ORDER } }, draft: { dag: guarded } };
  expect(await run(body, '?dryRun=hold')).toMatchObject({
    error: { type: 'request-held' },
  });

  await define(
    'hasty',
    `(cloud) => { void fetch('${service.url}/pay', { method: 'POST' }); return cloud.send('w9/e1#other.1.n', 1) }`,
  );
  const hasty = await send('POST', 'functions/hasty/invocations?dryRun=hold', {});
  expect(hasty).toMatchObject({ type: 'request-held' });
  expect(await effectsOf(hasty)).toEqual([]);
  expect(posts()).toBe(1);

  expect(
    await send('POST', 'functions/charge/invocations', { arguments: { order: 1 }, hold: {} }),
  ).toMatchObject({ status: 400 });
  expect(await send('GET', `invocations/${paid.invocation}/responses/2`)).not.toHaveProperty(
    'digest',
  );
  expect(
    await send('POST', 'functions/charge/invocations?dryRun=true', { arguments: { order: ORDER } }),
  ).toMatchObject({ type: 'request-held' });
  expect(posts()).toBe(1);
});

test('a dry run shares no module variable with any other run', async () => {
  const shop = await startShop();
  await shop.put('functions/count', { source: 'let calls = 0; export default () => (calls += 1)' });
  const counts = [];
  for (const query of ['', '?dryRun=true', '?dryRun=true', '?dryRun=true', ''])
    counts.push((await shop.send('POST', `functions/count/invocations${query}`, {})).result);
  expect(counts.slice(0, 4)).toEqual([1, 1, 1, 1]);
  // The last call may be on another worker than the first.
  expect(counts[4]).toBeLessThanOrEqual(2);
});

test('[FETCH12] a request that a dry run is told to send has the keys of its run, which counts it', async () => {
  const { bank, service, send, define, run, dag, posts, order, tryAlone, requestsOf, effectsOf } =
    await start();
  bank.isDown = true;
  const failed = await order();
  bank.isDown = false;
  const like = { invocation: failed.invocation, node: 'pay' };
  const again = await tryAlone(like);
  expect(again).toMatchObject({ error: { message: 'The bank answered 503' } });
  const [{ sendAs }] = await requestsOf(again);
  expect(await tryAlone({ ...like, send: sendAs }, { total: 99 })).toMatchObject({ status: 409 });
  expect(await tryAlone({ ...like, send: sendAs })).toMatchObject({ result: { receipt: 1 } });
  expect(await tryAlone(like)).toMatchObject({ result: { receipt: 1 } });
  expect(posts()).toBe(2);
  expect(await effectsOf(failed)).toMatchObject([
    { node: 'pay', count: 2, byDryRuns: 1, idempotencyKey: 'constant', mayRepeat: true },
  ]);

  const retry = await run({ rerun: { invocation: failed.invocation } });
  expect(retry).toMatchObject({ result: { receipt: 1 } });
  expect(bank.ledger.size).toBe(1);
  // Only the run before the retry has the result of `basket`.
  expect(
    await run({ rerun: { invocation: retry.invocation, from: ['pay'] } }, '?dryRun=hold'),
  ).toMatchObject({
    status: 'succeeded',
  });
  expect(posts()).toBe(2);

  // The handler of a run that is given up must know what there is to undo.
  bank.isDown = true;
  const givenUp = await order();
  bank.isDown = false;
  const next = { invocation: givenUp.invocation, node: 'pay', send: 'next:charge' };
  expect(await tryAlone(next, { total: 31 })).toMatchObject({ type: 'retry-does-not-fit' });
  await tryAlone(next, { total: 31 }, 'send');
  await define('undo', '(requests) => requests');
  await send('PUT', 'dags/shop', { ...dag, onFailure: { function: 'undo' } });
  await send('POST', 'invocations/cancel', { ids: [givenUp.invocation], status: 'failed' });
  const { handledBy } = await send('GET', `invocations/${givenUp.invocation}`);
  expect(await send('GET', `invocations/${handledBy}?wait=30000`)).toMatchObject({
    result: [{ node: 'pay', outcomes: [{ status: 503 }, { status: 200 }], result: { receipt: 2 } }],
  });

  await define(
    'twice',
    `async () => { for (const n of [1, 2]) await fetch('${service.url}/' + n, { method: 'POST' }) }`,
  );
  const tried = await send('POST', 'functions/twice/invocations?dryRun=hold', {
    hold: { send: 'next:twice' },
  });
  expect(tried.detail).toContain(`POST ${service.url}/2`);
  expect(posts()).toBe(5);
});
