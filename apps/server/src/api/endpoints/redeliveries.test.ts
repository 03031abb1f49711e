// Deliveries of one event and retries of its failed runs, in every order, against a service's ledger.
import type { ServerResponse } from 'node:http';
import { ManualClock } from '@stormglass/control/testkit';
import { describe, expect, test } from 'vitest';
import { call, postJson } from '../../testkit/test-endpoints.ts';
import { startStreams } from '../../testkit/test-streams.ts';

const SHIP = `export default async (request, cloud) => {
  const response = await fetch(request.body.url, {
    method: 'POST', headers: { 'idempotency-key': cloud.invocation.key }, body: 'parcel',
  });
  if (response.status === 409) return { statusCode: 409 };
  if (!response.ok) throw new Error('The carrier is down.');
  await cloud.merge('shipped', cloud.lattice.counter(1));
  return 'shipped' }`;

const BY_FIELD = { idempotencyKey: 'request.body.id' };
const ENDPOINTS = {
  'by a field': BY_FIELD,
  'by the header': {},
  'with stable keys': { ...BY_FIELD, stableKeys: true },
};

async function startShop(
  http: object,
  { clock = undefined as ManualClock | undefined, waits = false } = {},
) {
  const server = await startStreams({ clock });
  await server.put('/functions/ship', { source: SHIP, timeoutMs: 60_000 });
  await server.put('/dags/order', {
    nodes: [{ id: 'ship', function: 'ship' }, ...(waits ? [{ id: 'ok', wait: {} }] : [])],
    edges: waits ? [{ from: 'ship', to: 'ok' }] : [],
  });
  const base = await server.trigger('order', { rollbackOn4xx: true, ...http }, { dag: 'order' });
  const keys: string[] = [];
  const respond = (response: ServerResponse, status: number): void => {
    keys.push(String(response.req.headers['idempotency-key']));
    response.writeHead(status).end();
  };
  /** Answers the carrier's request with this status, if the action leads to one. */
  async function withCarrier<T>(status: number, action: Promise<T>): Promise<T> {
    carrier.status = status;
    const result = await action;
    await server.settled();
    return result;
  }
  const carrier = { status: 200, held: undefined as PromiseWithResolvers<() => void> | undefined };
  void (async () => {
    for (;;) {
      const response = await server.upstream();
      const { held } = carrier;
      carrier.held = undefined;
      if (held === undefined) respond(response, carrier.status);
      else held.resolve(() => respond(response, 200));
    }
  })();
  let deliveries = 0;
  const send = (id = 'e9') =>
    call(
      `${base}/order`,
      postJson(
        { id, url: server.mock.url },
        {
          'idempotency-key': id,
          'x-try': String((deliveries += 1)),
          authorization: 'Bearer sender',
        },
      ),
    );
  const sendRetry = async (invocation: string, more = {}, headers = {}) => {
    const body = { rerun: { invocation, ...more } };
    const response = await server.send('POST', '/api/v1/dags/order/invocations', body, headers);
    const outcome: Record<string, unknown> = { status: response.statusCode, ...response.json() };
    return outcome;
  };
  return {
    ...server,
    keys,
    sendDelivery: send,
    sendRetry,
    deliver: (status: number, id?: string) => withCarrier(status, send(id)),
    retry: (status: number, ...request: Parameters<typeof sendRetry>) =>
      withCarrier(status, sendRetry(...request)),
    /** Resolves when the next request has reached the carrier, with the function that answers it. */
    holdNext: () => (carrier.held = Promise.withResolvers()).promise,
    shipped: async () => (await server.get('keys/shipped')).value ?? 0,
    toDo: async () => (await server.get('invocations/groups')).failed,
    /** The runs that a bulk retry takes, oldest first. */
    unretried: async (): Promise<string[]> =>
      (await server.get('invocations?status=failed&retried=false')).invocations
        .map(({ invocation }) => invocation)
        .toReversed(),
  };
}

const idOf = ({ headers }: { headers: Record<string, string> }) => headers['x-invocation-id']!;

const STEPS = ['D', 'd', 'R', 'r'];
const ORDERS = STEPS.flatMap((a) => STEPS.flatMap((b) => STEPS.map((c) => a + b + c)));

describe.each(Object.entries(ENDPOINTS))('an endpoint that drops repeats %s', (_, http) => {
  test('ships once in every order of deliveries (D) and bulk retries (R), also of failing ones (d, r)', async () => {
    await using shop = await startShop(http);
    const hasAllOrders = 'stableKeys' in http;
    for (const order of ORDERS.filter((_order, index) => hasAllOrders || index % 7 === 0)) {
      const [before, sentBefore] = [await shop.shipped(), shop.keys.length];
      await shop.deliver(500, order);
      // Each order ends with a delivery that can succeed, so no failed retry may keep that from running.
      for (const step of `${order}D`) {
        const status = step === step.toUpperCase() ? 200 : 500;
        if (step.toUpperCase() === 'D') await shop.deliver(status, order);
        else
          for (const id of await shop.unretried())
            await shop.retry(status, id, { unlessSuperseded: true });
      }
      expect([order, (await shop.shipped()) - before, await shop.toDo()]).toEqual([order, 1, 0]);
      expect(await shop.unretried()).toEqual([]);
      const keys = new Set(shop.keys.slice(sentBefore));
      expect([order, keys.size]).toEqual([order, 1]);
    }
    if (hasAllOrders) expect(new Set(shop.keys).size).toBe(ORDERS.length);
  });
});

test('a redelivery gets the response of a successful retry', async () => {
  await using shop = await startShop(BY_FIELD);
  const retry = await shop.retry(200, idOf(await shop.deliver(500)));
  expect(await shop.deliver(200)).toMatchObject({
    status: 200,
    text: 'shipped',
    headers: { 'idempotent-replayed': 'true', 'x-invocation-id': retry['invocation'] },
  });
});

test('a superseded run links to the redelivery, and only an explicit retry runs it again', async () => {
  await using shop = await startShop(BY_FIELD);
  const failed = idOf(await shop.deliver(500));
  expect(await shop.toDo()).toBe(1);
  const redelivery = idOf(await shop.deliver(200));
  const run = await shop.get(`invocations/${failed}`);
  expect([run.status, run.supersededBy, run.group]).toEqual(['failed', redelivery, undefined]);
  expect(shop.keys.map((key) => key.slice(0, -25))).toEqual([failed, failed]);
  expect(await shop.retry(200, failed, { unlessSuperseded: true })).toMatchObject({
    status: 409,
    type: 'already-handled',
  });
  expect(await shop.retry(200, failed)).toMatchObject({ status: 200, result: 'shipped' });
  expect(await shop.shipped()).toBe(2);
  expect(idOf(await shop.deliver(200))).toBe(redelivery);
});

test('of a retry and a redelivery that overlap, only the first runs', async () => {
  await using shop = await startShop(BY_FIELD);
  const failed = idOf(await shop.deliver(500, 'a'));
  const held = shop.holdNext();
  const delivery = shop.sendDelivery('a');
  const release = await held;
  const retry = shop.sendRetry(failed);
  // The retry's request has arrived once a later request is answered.
  await shop.toDo();
  release();
  expect([(await delivery).status, (await retry)['type']]).toEqual([200, 'already-handled']);

  const other = idOf(await shop.deliver(500, 'b'));
  const heldRetry = shop.holdNext();
  const first = shop.sendRetry(other);
  const releaseRetry = await heldRetry;
  const late = shop.sendDelivery('b');
  await shop.toDo();
  releaseRetry();
  expect(idOf(await late)).toBe((await first)['invocation']);
  expect([await shop.shipped(), shop.keys.length]).toEqual([2, 4]);
});

test('a refusal supersedes nothing, and a refused retry leaves the key free', async () => {
  await using shop = await startShop(BY_FIELD);
  const failed = idOf(await shop.deliver(500));
  expect((await shop.deliver(409)).status).toBe(409);
  expect(await shop.unretried()).toEqual([failed]);
  expect(await shop.retry(409, failed)).toMatchObject({ result: { statusCode: 409 } });
  expect((await shop.deliver(200)).text).toBe('shipped');
});

test('a repeated request for a retry does not retry the retry', async () => {
  await using shop = await startShop(BY_FIELD);
  const failed = idOf(await shop.deliver(500));
  const headers = { 'idempotency-key': 'press' };
  const first = await shop.retry(500, failed, {}, headers);
  const repeat = await shop.retry(200, failed, {}, headers);
  expect(repeat).toMatchObject({ type: 'function-failed', invocation: first['invocation'] });
  expect(await shop.retry(200, failed, { renamed: {} }, headers)).toMatchObject({
    type: 'idempotency-key-reused',
  });
  expect(await shop.retry(200, failed)).toMatchObject({ result: 'shipped' });
});

test('a queued delivery that failed before it sent anything shares its work with later deliveries', async () => {
  await using shop = await startShop({ ...BY_FIELD, async: true });
  const deploy = (source: string) => shop.put('/functions/ship', { source });
  const broken = 'export default (request) => { throw new Error("A bug.") }';
  for (const [event, shipped] of [
    ['retried', 1],
    ['redelivered', 2],
  ] as const) {
    await deploy(broken);
    await shop.deliver(200, event);
    await shop.deliver(200, event);
    const failed = await shop.unretried();
    expect(failed).toHaveLength(2);
    await deploy(SHIP);
    if (event === 'redelivered') await shop.deliver(200, event);
    for (const id of failed) await shop.retry(200, id, { unlessSuperseded: true });
    await shop.deliver(200, event);
    expect([await shop.shipped(), await shop.toDo()]).toEqual([shipped, 0]);
  }
});

test.each([
  ['queued', { async: true }, false],
  ['in a DAG with a wait', {}, true],
])(
  'a failed delivery that is %s leaves its key to a redelivery, which has its keys',
  async (_, http, waits) => {
    await using shop = await startShop({ ...BY_FIELD, ...http }, { waits });
    await shop.deliver(500);
    const [failed = ''] = await shop.unretried();
    await shop.retry(500, failed);
    expect(await shop.shipped()).toBe(0);
    await shop.deliver(200);
    await shop.deliver(200);
    expect([await shop.shipped(), await shop.toDo(), new Set(shop.keys).size]).toEqual([1, 0, 1]);
  },
);

test('the link is saved although nobody looks at the failed run', async () => {
  const clock = new ManualClock(() => Date.now());
  await using shop = await startShop(BY_FIELD, { clock });
  const failed = idOf(await shop.deliver(500));
  await shop.deliver(200);
  await shop.advance(20 * 60_000);
  await expect.poll(() => shop.cluster.ownStore.load(`superseded/${failed}`)).toBeDefined();
});

test('the retry of a queued function takes unlessSuperseded, as the command and the studio send it', async () => {
  await using shop = await startShop(BY_FIELD);
  const base = await shop.trigger('queue', { ...BY_FIELD, async: true }, { function: 'ship' });
  async function deliver(id: string, attempt: string): Promise<string> {
    const request = postJson({ id, url: shop.mock.url }, { 'x-try': attempt });
    const response = await call(`${base}/queue`, request);
    await shop.settled();
    return idOf(response);
  }
  async function retry(invocation: string): Promise<number> {
    const body = { rerun: { invocation, unlessSuperseded: true } };
    return (await shop.send('POST', '/api/v1/functions/ship/invocations', body)).statusCode;
  }
  await shop.put('/functions/ship', {
    source: "export default (request) => { throw new Error('Bug.') }",
  });
  const [retried, superseded] = [await deliver('e1', '1'), await deliver('e2', '1')];
  await shop.put('/functions/ship', { source: SHIP });
  // The first run has neither committed nor sent anything, so a request with other headers runs.
  await deliver('e2', '2');
  expect(await shop.get(`invocations/${superseded}`)).toHaveProperty('supersededBy');
  expect([await retry(retried), await retry(superseded)]).toEqual([200, 409]);
  expect([await shop.shipped(), await shop.toDo()]).toEqual([2, 0]);
});
