// Succeeded runs that need attention: in To do, and for failure triggers.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

const wait = (id: string, more: object = {}) => ({ id, wait: { timeoutMs: 1e7, ...more } });
const chain = (...nodes: { id: string }[]) => ({
  nodes,
  edges: nodes.slice(1).map(({ id }, at) => ({ from: nodes[at]!.id, to: id })),
});

async function start() {
  const shop = await startShop();
  const { define, put, send } = shop;
  await define('hook', '(id, at, cloud, value = { ok: true }) => cloud.resume(id, at, value)');
  await define(
    'page',
    "async (failure) => { await post('page/' + encodeURIComponent(JSON.stringify(failure))) }",
  );
  await define('old', "async (failure) => { await post('old') }");
  await put('triggers/page', { function: 'page', failure: {} });
  await put('triggers/old', { function: 'old', failure: { status: 'failed' } });
  await put('dags/order', {
    nodes: [wait('paid', { timeoutMs: 1_000, answer: 'yes-no' }), wait('sent')],
    edges: [{ from: 'paid', to: 'sent', when: 'result.ok' }],
  });
  return {
    ...shop,
    hook: async (id: string, at: string, value?: unknown): Promise<string> =>
      (await send('POST', 'functions/hook/invocations', { arguments: { id, at, value } }))
        .invocation,
    toDo: () => send('GET', 'invocations/groups?with=succeeded'),
    notifications: () =>
      shop.sent().flatMap((text) => (text.startsWith('page/') ? JSON.parse(text.slice(5)) : [])),
  };
}

test('a resume that reaches no wait is in To do for those who ask, until it is dismissed', async () => {
  const { accept, hook, toDo, send, find } = await start();
  const orders = [await accept('dags/order'), await accept('dags/order')];
  const hooks = [await hook(orders[0]!, 'settled'), await hook(orders[1]!, 'settled')];
  const cause = 'cloud.resume(…, "settled") had no effect: the run has no such wait.';
  const list = await toDo();
  expect(list).toMatchObject({
    succeeded: 2,
    groups: [{ status: 'succeeded', function: 'hook', cause, runs: 2 }],
  });
  const [{ id: group }] = list.groups;
  const page = await send('GET', `invocations/groups/${group}?with=succeeded`);
  expect(page.invocations.map(({ invocation }) => invocation)).toEqual(hooks);
  expect(page.invocations[0].needsPerson).toMatchObject([
    { type: 'missed-resume', group, message: expect.stringContaining(orders[0]!) },
  ]);
  expect(await send('PATCH', `invocations/${hooks[0]}`, { dismissed: true })).toMatchObject({
    status: 'succeeded',
    dismissed: true,
  });
  expect(await toDo()).toMatchObject({ succeeded: 1, dismissed: 1 });

  const unasked = await send('GET', 'invocations/groups?needsPerson=true');
  expect(unasked).toMatchObject({ groups: [], failed: 0, dismissed: 0 });
  expect(unasked).not.toHaveProperty('succeeded');
  expect(await send('GET', `invocations/groups/${group}`)).toMatchObject({ invocations: [] });
  expect(await find(hooks[1]!)).not.toHaveProperty('group');
});

test('a dropped value needs attention, also after its run has timed out, but a second delivery does not', async () => {
  const { accept, hook, find, send, advance } = await start();
  const reasonOf = async (...resume: Parameters<typeof hook>) =>
    (await find(await hook(...resume))).needsPerson?.[0].message.split('effect: ')[1];
  const [paid, late] = [await accept('dags/order'), await accept('dags/order')];
  expect(await reasonOf(paid, 'paid', 'yes')).toBe('the wait does not take this value.');
  expect(await reasonOf(paid, 'paid')).toBeUndefined();
  expect(await reasonOf(paid, 'paid')).toBeUndefined();
  await send('PUT', 'dags/order', {
    ...chain(wait('paid', { timeoutMs: 1_000 }), wait('sent')),
    edges: [{ from: 'paid', to: 'sent', when: 'timeout' }],
  });
  const timedOut = await accept('dags/order');
  await advance(2_000);
  expect(await reasonOf(timedOut, 'paid')).toBe('the wait had timed out.');
  expect(await reasonOf(late, 'paid')).toBe('the wait had timed out.');
  await send('DELETE', `invocations/${paid}`);
  expect(await reasonOf(paid, 'paid')).toBeUndefined();
  const plain = await hook('nobody', 'paid');
  expect(await find(plain)).not.toHaveProperty('needsPerson');
  expect(await send('PATCH', `invocations/${plain}`, { dismissed: true })).toMatchObject({
    code: 400,
  });
});

test('only a failure trigger without a status is notified, once, and when the run has succeeded', async () => {
  const { accept, put, resume, notifications, sent, toDo, restart, advance } = await start();
  await put('dags/relay', chain({ id: 'hook', function: 'hook' }, wait('end')));
  const id = await accept('dags/order');
  const relay = await accept('dags/relay', { hook: { id, at: 'settled' } });
  await restart();
  expect([notifications(), (await toDo()).succeeded]).toEqual([[], 0]);
  await resume(relay, 'end');
  const error = { type: 'missed-resume', node: 'hook', message: expect.stringContaining(id) };
  const [{ id: group }] = (await toDo()).groups;
  expect(notifications()).toMatchObject([{ invocation: relay, group, count: 1, error }]);
  await put('triggers/old', { function: 'old', failure: {}, enabled: false });
  await resume(id, 'paid');
  await restart();
  await advance(120_000);
  expect(sent()).toHaveLength(1);
});

test('a missed resume stays in To do when its run is retried, until it is dismissed', async () => {
  const { accept, put, define, resume, send, find } = await start();
  await define(
    'check',
    "async (cloud) => { if (!(await cloud.get('fine'))) throw new Error('No.') }",
  );
  const nodes = [{ id: 'hook', function: 'hook' }, wait('end'), { id: 'check', function: 'check' }];
  await put('dags/relay', chain(...nodes));
  const id = await accept('dags/relay', {
    hook: { id: await accept('dags/order'), at: 'settled' },
  });
  await resume(id, 'end');
  await put('keys/fine', { value: true });
  await accept('dags/relay', undefined, { rerun: { invocation: id } });
  const toDo = () => send('GET', 'invocations/groups?with=concerns');
  expect(await find(id)).toMatchObject({
    retriedBy: expect.any(String),
    needsPerson: [{ type: 'missed-resume' }],
  });
  const { groups } = await toDo();
  expect(groups).toMatchObject([{ concern: 'missed-resume', runs: 1 }]);
  await send('PATCH', `invocations/${id}`, { dismissed: true, group: groups[0].id });
  expect((await toDo()).groups).toEqual([]);
});

test('the run of a failure trigger that needs attention does not start that trigger again', async () => {
  const { accept, define, hook, notifications, toDo, advance, put } = await start();
  await put('dags/long', chain(wait('end')));
  const id = await accept('dags/long');
  await define(
    'page',
    `async (failure, cloud) => { await post('page/{}'); await cloud.resume('${id}', 'none') }`,
  );
  await hook(id, 'settled');
  await advance(120_000);
  expect([notifications().length, (await toDo()).succeeded]).toEqual([1, 2]);
});

test.each([{}, { prefer: 'respond-async' }])(
  'a run with the mark repeated-request is in To do, and is reported: %j',
  async (headers) => {
    const { define, sendOnly, arrived, settled, toDo, notifications, find } = await start();
    await define(
      'pay',
      "async (cloud) => { const n = await cloud.update('n', (last = 0) => last + 1); if (n === 1) await post('slow') }",
    );
    // Only a run at a weaker level writes a key that another run has locked.
    await define('overtake', "(cloud) => cloud.put('n', 5)", { consistency: 'lww' });
    const called = sendOnly('POST', '/api/v1/functions/pay/invocations', {}, headers);
    const response = await arrived('/slow');
    await sendOnly('POST', '/api/v1/functions/overtake/invocations', {});
    response.end();
    const { invocation } = (await called).json();
    await settled();
    expect(await find(invocation)).toMatchObject({
      status: 'succeeded',
      needsPerson: [{ type: 'repeated-request' }],
    });
    expect(await toDo()).toMatchObject({ succeeded: 1 });
    expect(notifications()).toMatchObject([{ invocation, error: { type: 'repeated-request' } }]);
  },
);
