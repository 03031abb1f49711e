// Runs with names, and the callbacks that find them: early, twice, late and for nobody.
import { Dispatch } from '@stormglass/control';
import { ManualClock } from '@stormglass/control/testkit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startShop } from '../../testkit/test-shop.ts';

const ORDERS = {
  runName: 'take.order.id',
  nodes: [
    { id: 'take', function: 'take' },
    { id: 'paid', wait: { timeoutMs: 60_000 } },
    { id: 'ship', function: 'ship' },
  ],
  edges: [
    { from: 'take', to: 'paid' },
    { from: 'take', to: 'ship', parameter: 'order' },
    { from: 'paid', to: 'ship', parameter: 'payment' },
  ],
};

async function start(definition: object = ORDERS) {
  const shop = await startShop();
  await shop.define('take', '(order) => order');
  await shop.define(
    'ship',
    "async (order, payment) => { if (payment == 'bad') throw new Error('no'); await post(`${order.id}/${payment}`) }",
  );
  await shop.put('dags/orders', definition);
  await shop.define(
    'hook',
    `async (steps, cloud) => { for (const [member, ...values] of steps) await cloud[member](...values) }`,
  );
  /** Calls these members of `cloud` in one run, and gives that run. */
  const hook = async (...steps: unknown[][]) => {
    const ran = await shop.send('POST', 'functions/hook/invocations', { arguments: { steps } });
    return { ...(await shop.find(ran.invocation)), code: ran.code, detail: ran.detail };
  };
  return {
    ...shop,
    hook,
    order: (id: unknown, fields?: object) =>
      shop.accept('dags/orders', { take: { order: { id } } }, fields),
    pay: (name: unknown, value = 'card', { dag = 'orders', key = '' } = {}) =>
      shop.send(
        'POST',
        `dags/${dag}/resume`,
        { name, node: 'paid', value },
        key === '' ? {} : { 'idempotency-key': key },
      ),
    named: async (name: string): Promise<string[]> =>
      (await shop.send('GET', `invocations?name=${encodeURIComponent(name)}`)).invocations.map(
        (run: { invocation: string }) => run.invocation,
      ),
  };
}

const at = (name: unknown) => ({ dag: 'orders', name });
const paying = (name: unknown, value = 'card') => ['resume', at(name), 'paid', value];
const starting = (id: unknown) => ['start', 'orders', { order: { id } }];
const MISSED = [{ type: 'missed-resume' }];

test('a name labels a run and finds it, while it waits and when it has ended', async () => {
  const { order, pay, find, named, restart, sent } = await start();
  const odd = 'Zoë / 100%25 \u001F';
  const [seven, other] = [await order(7), await order(odd)];
  await order(70);
  await restart();
  expect(await find(seven)).toMatchObject({ name: '7', status: 'suspended' });
  expect([await named('7'), await named(odd), await named('8')]).toEqual([[seven], [other], []]);
  expect(await pay('7')).toEqual({ code: 202, invocation: seven });
  await pay(odd);
  expect(sent()[0]).toBe('7/card');
  expect(await find(other)).toMatchObject({ name: odd, status: 'succeeded' });
  const again = await order('7');
  expect([await named('7'), await named(odd)]).toEqual([[again, seven], [other]]);
});

test.each([[undefined], [''], [{ a: 1 }], ['x'.repeat(201)]])(
  'a run with the wrong value %# has no name, and its log says so',
  async (id) => {
    const { order, find, send } = await start();
    const run = await order(id);
    expect(await find(run)).not.toHaveProperty('name');
    expect(JSON.stringify(await send('GET', `invocations/${run}/trace`))).toContain(
      'This run has no name',
    );
  },
);

test.each([
  [17_841_405_822_304_914, '17841405822304914'],
  [-1.23e24, '-1230000000000000000000000'],
])('the long id %d names its run by its digits', async (id, name) => {
  const { order, find } = await start();
  expect(await find(await order(id))).toMatchObject({ name });
});

test('a function names its calls too, and a path has to begin with a port', async () => {
  const { define, send, find } = await start();
  await define('greet', '(user) => 1', { runName: 'user.mail' });
  const ran = await send('POST', 'functions/greet/invocations', {
    arguments: { user: { mail: 'ann@example.com' } },
  });
  expect(await find(ran.invocation)).toMatchObject({ name: 'ann@example.com' });
  expect(await send('PUT', 'dags/orders', { ...ORDERS, runName: 'order.id' })).toMatchObject({
    code: 400,
    detail: expect.stringContaining('orders has: take.order'),
  });
  expect(await send('PUT', 'dags/orders', { ...ORDERS, runName: 'take.order.a[' })).toMatchObject({
    detail: expect.stringContaining('brackets hold a position'),
  });
});

test('a request for none or for several is refused, and its repeat reaches no later run', async () => {
  const { order, pay, sent, restart } = await start();
  expect(await pay(1)).toMatchObject({ code: 404, detail: expect.stringContaining('"1"') });
  const first = await order(1);
  expect(await pay(1, 'card', { key: 'k' })).toMatchObject({ invocation: first });
  await order(1);
  await restart();
  expect(await pay(1, 'card', { key: 'k' })).toEqual({ code: 202, invocation: first });
  await order(1);
  expect(await pay(1)).toMatchObject({ code: 409, type: 'ambiguous-name' });
  expect(sent()).toEqual(['1/card']);
});

/** An app in which the order 1 waits. `pay` resumes it by name. */
async function startWithWaitingOrder() {
  const clock = new ManualClock(Date.now);
  const server = await makeTestApp({ clock });
  onTestFinished(() => server.app.close());
  const send = (method: 'PUT' | 'POST', path: string, body: object) =>
    server.send(method, `/api/v1/${path}`, body);
  await send('PUT', 'functions/take', { source: 'export default (order) => order' });
  await send('PUT', 'functions/ship', { source: 'export default (order, payment) => payment' });
  await send('PUT', 'dags/orders', ORDERS);
  await send('POST', 'dags/orders/invocations', { arguments: { take: { order: { id: 1 } } } });
  await server.settled();
  const { notes } = server.cluster.client;
  const pay = () => send('POST', 'dags/orders/resume', { name: 1, node: 'paid', value: 'card' });
  return { clock, notes, send, pay };
}

test('a request is refused while earlier notes are undelivered, even if a run with the name waits', async () => {
  const { clock, notes, pay } = await startWithWaitingOrder();
  const asked = Promise.withResolvers<void>();
  vi.spyOn(notes, 'whenTaken').mockImplementationOnce(() => {
    asked.resolve();
    return Promise.withResolvers<void>().promise;
  });
  const refused = pay();
  await asked.promise;
  await clock.advance(3_000);
  expect((await refused).json()).toMatchObject({ status: 503, type: 'unavailable' });
  expect((await pay()).statusCode).toBe(202);
});

test('a key trigger that waits for room in the queue does not hold up a request', async () => {
  const { send, pay } = await startWithWaitingOrder();
  await send('PUT', 'functions/restock', { source: 'export default (change) => change' });
  await send('PUT', 'triggers/stock', { function: 'restock', key: { prefix: 'stock:' } });
  const refusal = Promise.withResolvers<void>();
  const admits = vi.spyOn(Dispatch.prototype, 'admits').mockImplementation(() => {
    refusal.resolve();
    return false;
  });
  onTestFinished(() => admits.mockRestore());
  await send('PUT', 'keys/stock:tea', { value: 1 });
  await refusal.promise;
  expect((await pay()).statusCode).toBe(202);
});

test('a function reaches one run, and needs attention for none or several, but not for a repeat', async () => {
  const { order, hook, sent } = await start();
  await order(1);
  expect(await hook(paying(1))).not.toHaveProperty('needsPerson');
  expect(await hook(paying('1'))).not.toHaveProperty('needsPerson');
  expect(await hook(paying(2))).toMatchObject({ status: 'succeeded', needsPerson: MISSED });
  await order(3);
  await order(3);
  expect(await hook(paying(3))).toMatchObject({
    needsPerson: [{ message: expect.stringContaining('several runs') }],
  });
  expect(await hook(paying(null))).toMatchObject({
    detail: expect.stringContaining('name must be a'),
  });
  expect(sent()).toEqual(['1/card']);
});

test('a callback that comes after the timeout needs attention', async () => {
  const { order, hook, advance, ended } = await start();
  const run = await order(1);
  await advance(61_000);
  await ended(run);
  expect(await hook(paying(1))).toMatchObject({ needsPerson: MISSED });
});

test('a late callback is no second delivery because an earlier run of the name was resumed', async () => {
  const { order, pay, hook, advance, ended } = await start();
  await order(1);
  await pay(1);
  const second = await order(1);
  await advance(61_000);
  await ended(second);
  expect(await hook(paying(1))).toMatchObject({ needsPerson: MISSED });
});

test('a start before the signal counts, and one after it is spared', async () => {
  const { hook, sent, send } = await start();
  expect(await hook(starting(1), paying(1))).not.toHaveProperty('needsPerson');
  expect(sent()).toEqual(['1/card']);
  await hook(starting(2), starting(2));
  await hook(['cancel', at(2)], starting(2), paying(2, 'cash'));
  const { invocations } = await send('GET', 'invocations?name=2');
  expect(invocations).toMatchObject([
    { status: 'succeeded' },
    { status: 'cancelled' },
    { status: 'cancelled' },
  ]);
  expect(sent()).toEqual(['1/card', '2/cash']);
});

test('of two callers that replace a run concurrently, one keeps its own', async () => {
  const { order, send, sendOnly, settled } = await start();
  await order(1);
  const body = { arguments: { steps: [['cancel', at(1)], starting(1)] } };
  await Promise.all([1, 2].map(() => sendOnly('POST', '/api/v1/functions/hook/invocations', body)));
  await settled();
  const { invocations } = await send('GET', 'invocations?name=1');
  expect(invocations.at(-1)).toMatchObject({ status: 'cancelled' });
  expect(invocations).toContainEqual(expect.objectContaining({ status: 'suspended' }));
});

test('a name follows a retry, and `failed` lets a cancellation reach a failed run', async () => {
  const { order, pay, send, find, hook, put } = await start();
  const [retried, failed] = [await order(1), await order(2)];
  await pay(1, 'bad');
  await pay(2, 'bad');
  expect(await pay(1)).toMatchObject({ code: 404 });
  await put('dags/orders', { ...ORDERS, runName: 'take.order.other' });
  await send('POST', 'dags/orders/invocations', { rerun: { invocation: retried } });
  expect(await find((await find(retried)).retriedBy)).toMatchObject({ name: '1' });
  await hook(['cancel', at(2)]);
  expect(await find(failed)).toMatchObject({ status: 'failed' });
  await hook(['cancel', at(2), { failed: true }]);
  expect(await find(failed)).toMatchObject({ status: 'cancelled' });
});

test('a move gives a name, and the address outlasts a rename and a deletion', async () => {
  const { order, pay, send, put, sent } = await start({ ...ORDERS, runName: undefined });
  for (const id of [1, 2, 3]) await order(id);
  await put('dags/orders', ORDERS);
  expect(await pay(1)).toMatchObject({ code: 404 });
  await send('POST', 'invocations/move', { dag: 'orders' });
  expect(await send('PATCH', 'dags/orders', { name: 'shop' })).toMatchObject({ code: 200 });
  await pay(1, 'new', { dag: 'shop' });
  await pay(2, 'former');
  await put('dags/other', ORDERS);
  expect(await pay(3, 'wrong', { dag: 'other' })).toMatchObject({ code: 404 });
  await send('DELETE', 'dags/shop');
  await pay(3, 'deleted', { dag: 'shop' });
  expect(sent()).toEqual(['1/new', '2/former', '3/deleted']);
});

test('a draft has a name and no address', async () => {
  const { order, pay, named } = await start();
  const run = await order(1, { draft: { dag: ORDERS } });
  expect(await named('1')).toEqual([run]);
  expect(await pay(1)).toMatchObject({ code: 404 });
});

test('a misspelt error type is refused with the nearest type', async () => {
  const { send, put } = await start();
  const onFailure = { function: 'undo', when: "error.type == 'canceled'" };
  await put('functions/undo', { source: 'export default () => 1' });
  const refusal = { code: 400, detail: expect.stringContaining("'cancelled'?") };
  const source = 'export default () => 1';
  expect(await send('PUT', 'functions/one', { source, onFailure })).toMatchObject(refusal);
  const dags = [{ ...ORDERS, name: 'orders', onFailure }];
  const bundle = { stormglass: 1, deploy: true, onConflict: 'replace', dags };
  expect(await send('POST', 'bundles', bundle)).toMatchObject(refusal);
  const right = { ...onFailure, when: "error.type == 'cancelled' || error.code == 'canceled'" };
  expect(await put('functions/one', { source, onFailure: right })).not.toHaveProperty('warnings');
});
