/**
 * The declarations of waits, lists and endpoints, in both languages, across the loss of a server or a
 * cluster.
 */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ApiDriver } from '../drivers/api-driver.ts';
import { ServerProcess } from '../drivers/server-process.ts';
import { shareCluster } from '../fixtures/cluster-fixture.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { python, withoutPython } from './python/python-fixture.ts';

const sourcesOf = (url: string) => ({
  javascript: {
    due: `export default (cloud) => cloud.get('due')`,
    bill: `export default async (customer, month, cloud) => {
      const headers = { 'idempotency-key': cloud.invocation.key }
      await fetch('${url}/' + month + '/' + customer.id, { method: 'POST', headers })
    }`,
    close: `export default async (cloud) => { if (await cloud.get('broken')) throw new Error('Planned.') }`,
    echo: `export default (value) => value`,
    take: `export default async (id, status, cloud) => {
      await cloud.update('taken', (taken = []) => [...taken, id])
      return { statusCode: status }
    }`,
  },
  python: {
    due: `def main(cloud): return cloud.get("due")`,
    bill: `from urllib.request import Request, urlopen
def main(customer, month, cloud):
    headers = {"idempotency-key": cloud.invocation.key}
    urlopen(Request(f"${url}/{month}/{customer['id']}", b"", headers)).read()`,
    close: `def main(cloud):
    if cloud.get("broken"): raise ValueError("Planned.")`,
    echo: `def main(value): return value`,
    take: `def main(id, status, cloud):
    cloud.put("taken", (cloud.get("taken") or []) + [id])
    return {"statusCode": status}`,
  },
});

const billing = (more: object = {}, id = 'bill') => ({
  nodes: [
    { id: 'due', function: 'due' },
    { id, function: 'bill', each: 'customer', concurrency: 1, ...more },
    { id: 'close', function: 'close' },
  ],
  edges: [
    { from: 'due', to: id, parameter: 'customer' },
    { from: id, to: 'close' },
  ],
});

const asking = (timeoutMs: number) => ({
  nodes: [
    { id: 'ask', wait: { answer: 'yes-no', timeoutMs }, arguments: { question: 600 } },
    ...['yes', 'no', 'late'].map((id) => ({ id, function: 'echo' })),
  ],
  edges: Object.entries({ yes: 'result.ok', no: 'else', late: 'timeout' }).map(([to, when]) => ({
    ...{ from: 'ask', to, parameter: 'value', when },
  })),
});

/** Acts once for each key. It holds the first bill of ben in June, until `release`. */
async function startPayments() {
  const acts = new Map<unknown, string>();
  const held: ServerResponse[] = [];
  const server = createServer(({ url = '', headers }, response) => {
    const key = headers['idempotency-key'];
    if (acts.has(key)) return void response.end();
    acts.set(key, url);
    if (url.startsWith('/june') && url.endsWith('/ben')) held.push(response);
    else response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    host: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    paidIn: (month: string) =>
      [...acts.values()].flatMap((url) => url.split(`/${month}/`)[1] ?? []).toSorted(),
    whenHeld: (length: number) => expect.poll(() => held.length).toBe(length),
    release: () => held.splice(0).forEach((response) => response.end()),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

async function checkAcross(
  api: ApiDriver,
  language: 'javascript' | 'python',
  interrupt: () => Promise<void>,
): Promise<void> {
  using payments = await startPayments();
  const send = <T>(method: 'PUT' | 'POST', path: string, body: object, headers = {}) =>
    api.http.send<T>(method, `/api/v1/${path}`, body, headers);
  const put = async (path: string, body: object) => {
    const saved = await send('PUT', path, body);
    expect(saved.status, JSON.stringify(saved.body)).toBeLessThan(300);
  };
  const start = async (dag: string, body: object = {}) => {
    const accepted = await send<{ invocation: string }>(
      'POST',
      `dags/${dag}/invocations`,
      { consistency: 'serializable', ...body },
      { prefer: 'respond-async' },
    );
    expect(accepted.status, JSON.stringify(accepted.body)).toBe(202);
    return accepted.body.invocation;
  };
  // At `serializable`, a run with a held request would keep the lock of the list.
  const bill = (dag: string, month: string) =>
    start(dag, { consistency: 'lww', arguments: { bill: { month } } });
  const retry = async (dag: string, invocation: string, renamed?: object) =>
    api.awaitInvocation(await start(dag, { rerun: { invocation, renamed } }));
  const setDue = (...ids: string[]) =>
    api.putKey(
      'due',
      ids.map((id) => ({ id })),
    );
  const endpoint = async (name: string, more: object) => {
    const http = { path: `/${name}`, method: 'POST', auth: 'none', rollbackOn4xx: true, ...more };
    await put(`triggers/${name}`, {
      function: 'take',
      consistency: 'serializable',
      http,
    });
    return async (id: string, status: number) => {
      // A restart changes the port of the endpoints.
      const { url } = (await api.http.get<{ url: string }>(`/api/v1/triggers/${name}`)).body;
      const headers = { 'content-type': 'application/json' };
      const body = JSON.stringify({ id, status });
      const answer = await fetch(url, { method: 'POST', headers, body });
      return { status: answer.status, text: await answer.text() };
    };
  };

  await put('outbound-hosts', { hosts: [payments.host] });
  for (const [name, source] of Object.entries(sourcesOf(`http://${payments.host}`)[language]))
    await put(`functions/${name}`, { source, language, timeoutMs: 120_000 });
  await put('dags/placed', billing());
  await put('dags/keyed', billing({ eachKey: 'id' }));
  await put('dags/patient', asking(600_000));
  await put('dags/hasty', asking(1));
  const order = await endpoint('order', {});
  const deliver = await endpoint('hook', { async: true, idempotencyKey: 'request.body.id' });

  await setDue('ann', 'ben');
  await api.putKey('broken', true);
  const [placed, keyed] = [await bill('placed', 'may-placed'), await bill('keyed', 'may-keyed')];
  for (const id of [placed, keyed])
    expect(await api.awaitInvocation(id)).toMatchObject({ error: { node: 'close' } });
  await api.putKey('broken', false);
  const asked = await start('patient');
  await api.settled(asked);
  const first = await deliver('first', 200);
  expect(first.status).toBe(202);
  const lost = [await bill('placed', 'june-placed'), await bill('keyed', 'june-keyed')];
  await payments.whenHeld(2);
  await setDue('abe', 'ann', 'ben');
  await interrupt();
  payments.release();

  await test.step('a new attempt bills nobody twice, and skips nobody in silence', async () => {
    for (const id of lost) await api.awaitInvocation(id);
    expect(payments.paidIn('june-keyed')).toEqual(['abe', 'ann', 'ben']);
    expect(payments.paidIn('june-placed')).toEqual(['ann', 'ben']);
    expect(await api.awaitInvocation(lost[0]!)).toMatchObject({
      error: { type: expect.stringContaining('retry-does-not-fit') },
    });
  });
  await test.step('nor does a retry', async () => {
    expect(await retry('placed', placed)).toMatchObject({
      error: { type: expect.stringContaining('retry-does-not-fit') },
    });
    await put('dags/keyed', billing({ eachKey: 'id' }, 'charge'));
    expect(
      (await send('POST', 'dags/keyed/invocations', { rerun: { invocation: keyed } })).status,
    ).toBe(409);
    expect((await retry('keyed', keyed, { bill: 'charge' })).status).toBe('succeeded');
    expect(payments.paidIn('may-placed')).toEqual(['ann', 'ben']);
    expect(payments.paidIn('may-keyed')).toEqual(['abe', 'ann', 'ben']);
  });
  await test.step('a wait takes only its answers, and a timeout only its edge', async () => {
    const resume = (ok: unknown) =>
      send('POST', `invocations/${asked}/resume`, { node: 'ask', value: { ok } });
    expect([(await resume('false')).status, (await resume(false)).status]).toEqual([400, 202]);
    const resultsOf = async (id: string) =>
      (await api.http.get(`/api/v1/invocations/${id}?wait=30000`)).body;
    expect(await resultsOf(asked)).toHaveProperty('results', { no: { ok: false, question: 600 } });
    expect(await resultsOf(await start('hasty'))).toHaveProperty('results', {
      late: { question: 600 },
    });
  });
  await test.step('a refusal commits nothing, and a delivery runs once', async () => {
    expect(await deliver('first', 200)).toEqual(first);
    for (const { text } of [first, await deliver('forged', 401)])
      await api.awaitInvocation(JSON.parse(text).invocation);
    expect([(await order('none', 409)).status, (await order('mug', 201)).status]).toEqual([
      409, 201,
    ]);
    await expect.poll(async () => (await api.key('taken')).value).toEqual(['first', 'mug']);
  });
}

test('in Python, on a server that is killed', async () => {
  test.skip(...withoutPython);
  await using server = await ServerProcess.start({ env: { PYTHON: python } });
  await checkAcross(new ApiDriver(server.url), 'python', async () => {
    await server.killEverything();
    await server.start();
  });
});

test.describe('on a cluster', () => {
  const shared = shareCluster();

  test('in JavaScript, while all machines are killed', async () => {
    const { cluster } = shared();
    const controller = await cluster.controller();
    const other = cluster.machines.find((machine) => machine !== controller);
    await checkAcross(new ApiDriver(other!.url), 'javascript', async () => {
      await Promise.all(cluster.machines.map((machine) => machine.killEverything()));
      await cluster.startAll();
    });
  });
});
