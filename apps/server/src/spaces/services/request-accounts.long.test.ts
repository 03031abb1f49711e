// Keyed requests that no committed call has accounted for, and the entries that their runs get.
import { startMockService } from '@stormglass/outbound/testkit';
import { describe, expect, test } from 'vitest';
import { startBusyShop, startShop } from '../../testkit/test-shop.ts';

const CALL_KEY = 'cloud.invocation.key';
const wait = (id: string, timeoutMs = 1e8) => ({ id, wait: { timeoutMs } });
const call = (id: string, more: object = {}) => ({ id, function: id, ...more });
const chain = (...nodes: { id: string }[]) => ({
  nodes,
  edges: nodes.slice(1).map(({ id }, at) => ({ from: nodes[at]!.id, to: id })),
});
const orElse = (node: object & { id: string }, ...rest: { id: string }[]) => {
  const { nodes, edges } = chain(call('release'), ...rest);
  return {
    nodes: [node, ...nodes],
    edges: [{ from: node.id, to: 'release', when: 'error' }, ...edges],
  };
};

/** A service that acts once for each key. It gives the next `statuses` first, and acts unless one says no. */
async function startLedger() {
  const acted = new Map<unknown, string>();
  const statuses: number[] = [];
  const service = await startMockService(({ method, headers, body }, response) => {
    const status = method === 'GET' ? 404 : (statuses.shift() ?? 200);
    const key = headers['idempotency-key'];
    if ((status < 400 || status === 500) && !acted.has(key)) acted.set(key, body);
    response.writeHead(status, { location: '/receipt' }).end(JSON.stringify(key));
  });
  const post = (key: string, body = "'5'") =>
    `fetch('${service.url}/', { method: 'POST', headers: { 'idempotency-key': ${key} }, body: ${body} })`;
  return { ...service, acted, statuses, post };
}

async function start(settings: object = {}) {
  const [shop, bank, mail] = [await startShop(), await startLedger(), await startLedger()];
  const { put, define, send, find } = shop;
  await put('outbound-hosts', { hosts: [bank.host, mail.host] });
  await define('release', "(cloud) => cloud.put('state', 'not paid')");
  await define(
    'page',
    "(failure, cloud) => cloud.update('told', (all = []) => [...all, failure.error.message])",
  );
  await put('triggers/page', { function: 'page', failure: {} });
  const [accept, payWith] = [
    async (dag: object) => {
      await put('dags/d', { ...dag, ...settings });
      return shop.accept('dags/d');
    },
    /**
     * `pay` fails after its request for as long as the key `broken` is set, or unless that has received 200.
     */
    (request: string, more: object = {}) =>
      define(
        'pay',
        `async (cloud) => {
          const response = await ${request};
          if (!response.ok || (await cloud.get('broken'))) throw new Error('Not paid.');
          return response.json();
        }`,
        { ...settings, ...more },
      ),
  ];
  await payWith(bank.post("'invoice:1'"));
  return {
    ...{ ...shop, bank, mail, accept, payWith },
    setBroken: (value: boolean) => put('keys/broken', { value }),
    hostsOf: async (id: string): Promise<string[]> =>
      ((await find(id)).needsPerson ?? []).map(({ host }) => host),
    toDo: (which = 'concerns') => send('GET', `invocations/groups?with=${which}`),
    notifications: async (): Promise<string[]> => (await send('GET', 'keys/told')).value ?? [],
    marksOf: async (id: string) =>
      (await send('GET', `invocations/${id}/trace`)).events.flatMap(
        (event) => event.repeatedRequest?.host ?? [],
      ),
    retry: (invocation: string) => shop.accept('dags/d', undefined, { rerun: { invocation } }),
  };
}

describe.each([{ onMismatch: 'send' }, {}])('with %j', (settings) => {
  test.each([
    ['an error edge', orElse(call('pay'))],
    ['catch', chain(call('catches'))],
    [
      'continueOnError',
      chain(call('pay', { each: 'item', arguments: { item: [1] }, continueOnError: true })),
    ],
    ['the failure of a node around it', orElse({ id: 'inner', dag: 'inner' })],
    ['the failure of its caller', orElse(call('throws'))],
  ])('[JUDGE5] a payment whose writes are dropped needs attention: %s', async (how, dag) => {
    const { bank, define, put, accept, find, setBroken, marksOf, notifications } =
      await start(settings);
    const isOwnFailure = !how.startsWith('the failure');
    await define(
      'pay',
      `async (cloud, item = 0) => { await ${bank.post("'invoice:1'")}; if (${isOwnFailure}) throw new Error('Late.') }`,
    );
    await define('catches', "(cloud) => cloud.invoke('pay').catch(() => 'not paid')");
    await define(
      'throws',
      "async (cloud) => { await cloud.invoke('pay'); throw new Error('Late.') }",
    );
    await define('fails', "() => { throw new Error('Late.') }");
    await put('dags/inner', chain(call('pay'), call('fails')));
    await setBroken(true);
    const id = await accept(dag);
    const message = expect.stringMatching(/accepted a POST .*"invoice:1"/u);
    expect(await find(id)).toMatchObject({
      status: 'succeeded',
      needsPerson: [{ type: 'repeated-request', host: bank.host, message }],
    });
    expect([await marksOf(id), await notifications()]).toEqual([[bank.host], [message]]);
  });

  test('[JUDGE5] rounds that pay again after each failure are marked, also without a trace', async () => {
    const { bank, define, put, send, hostsOf } = await start(settings);
    await define(
      'pay',
      `async (cloud) => { await ${bank.post(CALL_KEY)}; if (!cloud.invocation.node.includes('2')) throw new Error('Late.') }`,
    );
    await put('dags/d', { ...chain(call('pay', { repeat: { while: 'error' } })), ...settings });
    for (const body of [{}, { trace: 'off' }])
      expect(await hostsOf((await send('POST', 'dags/d/invocations', body)).invocation)).toEqual([
        bank.host,
      ]);
    expect(bank.acted.size).toBe(6);
  });

  test('[JUDGE6] a decline, an outage, a saga and a second try need no action', async () => {
    const { bank, accept, define, find, toDo, notifications, advance, marksOf } =
      await start(settings);
    await define(
      'ship',
      `async () => { if (!(await ${bank.post("'parcel'")}).ok) throw new Error('No parcel.') }`,
    );
    await define('refund', `async () => void (await ${bank.post("'refund'")})`);
    const saga = chain(call('pay'), call('ship'));
    const programs = [
      [[402], orElse(call('pay'))],
      [[503], orElse(call('pay'))],
      [
        [200, 422],
        {
          nodes: [...saga.nodes, call('refund')],
          edges: [...saga.edges, { from: 'ship', to: 'refund', when: 'error' }],
        },
      ],
      [[500], chain(call('pay', { repeat: { while: 'error' } }))],
      [[500], chain(call('pay', { repeat: { while: 'error', waitMs: 100 } }))],
    ] as const;
    for (const [statuses, dag] of programs) {
      bank.statuses.push(...statuses);
      const id = await accept(dag);
      await advance(200);
      const { status, needsPerson } = await find(id);
      expect([status, needsPerson, await marksOf(id)]).toEqual(['succeeded', undefined, []]);
    }
    await advance(60_000);
    expect([(await toDo()).groups, await notifications()]).toEqual([[], []]);
  });
});

test("[JUDGE5] an endpoint's rollback leaves its payment to a person only if it drops a write", async () => {
  const { bank, define, put, settled, toDo } = await start();
  const { url } = await put('triggers/buy', {
    function: 'pay',
    http: { method: 'POST', path: '/buy', auth: 'none', rollbackOn4xx: true },
  });
  const concernsAfter = async (step: string) => {
    await define(
      'pay',
      `async (cloud) => { await ${bank.post(CALL_KEY)}; ${step}; return { statusCode: 409 } }`,
    );
    expect((await fetch(url, { method: 'POST' })).status).toBe(409);
    await settled();
    return (await toDo()).concerns;
  };
  const write = "await cloud.put('paid', true)";
  expect(await concernsAfter(`${write}; await cloud.commit()`)).toBe(0);
  expect(await concernsAfter('')).toBe(0);
  expect(await concernsAfter(write)).toBe(1);
});

test('[JUDGE7] a waiting run needs attention, and still does when it is cancelled', async () => {
  const { bank, define, accept, find, send, advance, restart, notifications, toDo, hostsOf } =
    await start();
  await define(
    'pay',
    `async (cloud) => { const ref = crypto.randomUUID(); await ${bank.post('ref', 'ref')}; if (!cloud.id.includes('~1')) throw new Error('Late.') }`,
  );
  const id = await accept(
    chain(call('pay', { retry: { maxRetries: 1, delayMs: 0 } }), wait('days')),
  );
  const { status, needsPerson } = await find(id);
  expect([status, needsPerson, bank.acted.size]).toMatchObject([
    'suspended',
    [{ host: bank.host }],
    2,
  ]);
  const [{ group }] = needsPerson;
  expect(await toDo()).toMatchObject({
    concerns: 1,
    succeeded: 0,
    groups: [{ id: group, status: 'suspended', concern: 'repeated-request', host: bank.host }],
  });
  expect(
    (await send('GET', `invocations/groups/${group}?with=concerns`)).invocations,
  ).toMatchObject([{ invocation: id }]);
  expect((await toDo('succeeded')).groups).toEqual([]);
  await restart();
  await advance(5_000);
  expect(await notifications()).toHaveLength(1);
  await send('DELETE', `invocations/${id}`);
  await advance(120_000);
  expect([await hostsOf(id), (await toDo()).groups, (await notifications()).length]).toMatchObject([
    [bank.host],
    [{ id: group, status: 'cancelled' }],
    1,
  ]);
});

test('[JUDGE7] a later committed repeat withdraws the entry', async () => {
  const { bank, accept, resume, hostsOf, marksOf, toDo } = await start();
  bank.statuses.push(500);
  const id = await accept(orElse(call('pay'), wait('later'), { id: 'again', function: 'pay' }));
  expect(await hostsOf(id)).toEqual([bank.host]);
  await resume(id, 'later');
  expect([await hostsOf(id), await marksOf(id), (await toDo()).groups]).toEqual([[], [], []]);
});

test('[JUDGE7] each host has its entry, which is dismissed alone, and reopened by a new case', async () => {
  const { bank, mail, define, accept, find, send, resume, toDo, notifications, advance } =
    await start();
  await define(
    'both',
    `async (cloud) => { await ${mail.post(CALL_KEY)}; await ${bank.post(CALL_KEY)}; throw new Error('Late.') }`,
  );
  await define(
    'once',
    `async (cloud) => { await ${mail.post(CALL_KEY)}; throw new Error('Late.') }`,
  );
  await define('catches', "(cloud) => cloud.invoke('once').catch(() => null)");
  const id = await accept(orElse(call('both'), wait('a'), wait('b'), call('catches')));
  await advance(5_000);
  const [ofMail, ofBank] = (await find(id)).needsPerson;
  expect([ofMail.host, ofBank.host, (await notifications()).length]).toEqual([
    mail.host,
    bank.host,
    2,
  ]);
  const patch = (body: object) => send('PATCH', `invocations/${id}`, body);
  const listed = async () => (await toDo()).groups.map(({ host }) => host);
  expect(await patch({ dismissed: true, group: 'g0' })).toMatchObject({ code: 400 });
  const dismissed = await patch({ dismissed: true, group: ofMail.group });
  expect([dismissed.dismissed, dismissed.needsPerson.map((one) => one.dismissed)]).toEqual([
    undefined,
    [true, undefined],
  ]);
  await resume(id, 'a');
  expect(await listed()).toEqual([bank.host]);
  expect(await patch({ dismissed: true })).toMatchObject({ dismissed: true });
  expect(await listed()).toEqual([]);
  await resume(id, 'b');
  await advance(120_000);
  expect([await listed(), (await notifications()).length]).toEqual([[mail.host], 3]);
});

describe('[JUDGE7] the open requests of a run that does not succeed', () => {
  const failing = (more: object = {}) => ({ ...chain(call('pay')), ...more });

  test('go to its retry, or to a person once it is cancelled', async () => {
    const { bank, payWith, accept, retry, setBroken, hostsOf, cancel, toDo } = await start();
    await payWith(bank.post(CALL_KEY));
    await setBroken(true);
    const [retried, cancelled] = [await accept(failing()), await accept(failing())];
    expect([await hostsOf(retried), (await toDo()).concerns]).toEqual([[], 0]);
    await setBroken(false);
    expect(await hostsOf(await retry(retried))).toEqual([]);
    await cancel({ ids: [cancelled], status: 'failed' });
    expect([await hostsOf(cancelled), (await toDo()).groups]).toMatchObject([
      [bank.host],
      [{ status: 'cancelled' }],
    ]);
  });

  test.each([
    ['(requests, cloud) => cloud.put("undone", requests[0].deliveries.acted)', 0, 1],
    ['(cloud) => cloud.put("undone", 0)', 1, 0],
  ])('go to a handler only if it takes them: %s', async (handler, entries, undone) => {
    const { define, accept, send, setBroken, hostsOf } = await start();
    await define('undo', handler);
    await setBroken(true);
    const accepted = await accept(failing({ onFailure: { function: 'undo' } }));
    const called = (await send('POST', 'dags/d/invocations', {})).invocation;
    const counts = [(await hostsOf(accepted)).length, (await hostsOf(called)).length];
    expect([counts, (await send('GET', 'keys/undone')).value]).toEqual([
      [entries, entries],
      undone,
    ]);
  });

  test("a checkpoint's entry goes to the retry, which can withdraw it", async () => {
    const { bank, accept, resume, retry, setBroken, hostsOf, toDo } = await start();
    await setBroken(true);
    const id = await accept(orElse(call('pay'), wait('later'), { id: 'again', function: 'pay' }));
    await resume(id, 'later');
    expect(await hostsOf(id)).toEqual([bank.host]);
    await setBroken(false);
    const retried = await retry(id);
    expect([await hostsOf(id), await hostsOf(retried), (await toDo()).groups]).toEqual([
      [],
      [],
      [],
    ]);
  });
});

test('[JUDGE7] a call that pays and then meets a fault of the platform needs attention', async () => {
  const { put, define, accept, arrived, send, ended } = await startBusyShop();
  const bank = await startLedger();
  await put('outbound-hosts', {
    hosts: [...(await send('GET', 'outbound-hosts')).hosts, bank.host],
  });
  const take = "await cloud.update('stock', (n = 0) => n - 1)";
  await define('hold', `async (cloud) => { ${take}; await post('slow') }`);
  await define('pay', `async (cloud) => { await ${bank.post(CALL_KEY)}; ${take} }`);
  const holder = await accept('functions/hold');
  const held = await arrived('/slow');
  const { type } = await send('POST', 'functions/pay/invocations', { timeoutMs: 3_000 });
  held.end();
  await ended(holder);
  expect([type, bank.acted.size]).toEqual([expect.stringContaining('serialization-failure'), 1]);
  expect(await send('GET', 'invocations/groups?with=concerns&needsPerson=true')).toMatchObject({
    hidden: 1,
    groups: [{ host: bank.host }],
  });
});

test('[JUDGE6] a harmless host gives no mark, and a retry does not ask about it', async () => {
  const { bank, mail, put, send, payWith, accept, setBroken, hostsOf } = await start();
  const hosts = [bank.host, mail.host];
  expect(await send('PUT', 'outbound-hosts', { hosts, harmless: ['a.example'] })).toMatchObject({
    code: 400,
  });
  await put('outbound-hosts', { hosts, harmless: [mail.host] });
  expect(await put('outbound-hosts', { hosts })).toMatchObject({ harmless: [mail.host] });
  await payWith(`${mail.post(CALL_KEY)}.then(() => ${bank.post(CALL_KEY)})`);
  await setBroken(true);
  const id = await accept(orElse(call('pay')));
  const { requests } = await send('GET', `invocations/${id}/effects`);
  expect([await hostsOf(id), requests.map(({ isHarmless }) => isHarmless)]).toEqual([
    [bank.host],
    [true, undefined],
  ]);
  await put('outbound-hosts', { hosts: [bank.host] });
  expect(await put('outbound-hosts', { hosts })).toMatchObject({ harmless: [] });
});

test.each([
  ['own', 2, 'continued without that request'],
  [undefined, 2, 'continued without that request'],
  ['drawn', 1, undefined],
])(
  '[JUDGE8] an equal request under another key, with the keys %s',
  async (idempotencyKeys, refunds, words) => {
    const { bank, put, payWith, accept, retry, find, setBroken } = await start();
    await payWith(bank.post("await cloud.get('ticket')"), { idempotencyKeys });
    await put('keys/ticket', { value: 'ticket-1' });
    await setBroken(true);
    const failed = await accept(chain(call('pay')));
    await put('keys/ticket', { value: 'ticket-4' });
    await setBroken(false);
    const { status, needsPerson } = await find(await retry(failed));
    const message = words && expect.stringMatching(words);
    expect([status, bank.acted.size, needsPerson?.[0].message]).toEqual([
      'succeeded',
      refunds,
      message,
    ]);
  },
);

test('[JUDGE1] a payment that was answered with a redirect has acted, whatever follows', async () => {
  const { bank, put, send, payWith, accept, retry, find } = await start();
  await payWith(bank.post(CALL_KEY, "await cloud.get('customer')"));
  await put('keys/customer', { value: 'ann' });
  bank.statuses.push(303);
  const failed = await accept(chain(call('pay')));
  await put('keys/customer', { value: 'ben' });
  expect(await find(await retry(failed))).toMatchObject({ error: { type: 'retry-does-not-fit' } });
  expect((await send('GET', `invocations/${failed}/effects`)).requests).toMatchObject([
    { outcomes: [{ status: 404 }], deliveries: { acted: 1, rejected: 0 } },
  ]);
});
