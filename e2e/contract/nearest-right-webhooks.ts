/**
 * The nearest right programs for the corrections to retries of webhooks, to refusals, and to runs that start
 * together.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { MockBank } from '../drivers/mock-bank.ts';
import { findRuns, read } from './history-requests.ts';

interface Site {
  readonly api: ApiDriver;
  readonly run: (...args: string[]) => Promise<unknown>;
}

/** Serves a DAG of one function, and resolves with the function that posts to its endpoint. */
async function serve(api: ApiDriver, name: string, code: string, http: object = {}) {
  await api.putFunction(name, `export default async (id, cloud) => { ${code} }`);
  await api.putDag(name, { nodes: [{ id: 'a', function: name }], edges: [] });
  await api.http.send('PUT', `/api/v1/triggers/${name}`, {
    ...{ dag: name, edition: 2027 },
    http: { method: 'POST', path: `/${name}`, auth: 'none', ...http },
  });
  const { url } = await read(api, `triggers/${name}`);
  return async (id: string | number) => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ id }) });
    const run = response.headers.get('x-invocation-id') ?? '';
    return { status: response.status, text: await response.text(), run };
  };
}

/** An endpoint that drops repeats by `id`, and fails until `repair` is called. */
async function serveWebhook(api: ApiDriver, name: string) {
  const code = `if (!(await cloud.get('${name}/up'))) throw new Error('Down.');
    await cloud.update('${name}/shipped', (count = 0) => count + 1);
    return cloud.invocation.key`;
  return {
    deliver: await serve(api, name, code, { idempotencyKey: 'request.body.id' }),
    repair: async () => {
      await api.putFunction(
        `${name}_up`,
        `export default (cloud) => cloud.put('${name}/up', true)`,
      );
      await api.invokeFunction(`${name}_up`);
    },
    shipped: async () => (await api.key(`${name}/shipped`)).value,
  };
}

export const WEBHOOK_PROGRAMS: Record<string, (site: Site) => Promise<void>> = {
  async 'retry --all ships each event that was not delivered again'({ api, run }) {
    const { deliver, repair, shipped } = await serveWebhook(api, 'bulk');
    for (const id of ['a', 'b']) await deliver(id);
    await repair();
    await deliver('c');
    expect(await run('retry', '--all', 'bulk')).toMatchObject({ code: 0 });
    expect(await shipped()).toBe(3);
    expect(await findRuns(api, { dag: 'bulk', status: 'failed', retried: 'false' })).toEqual([]);
  },

  async 'a function gets a long id as a number if that keeps its digits'({ api }) {
    const deliver = await serve(api, 'long', 'return typeof id');
    expect((await deliver(17_841_405_822_304_914)).text).toContain('number');
  },

  async 'a redelivery runs after a retry that has failed, with keys of its own'({ api, run }) {
    const { deliver, repair, shipped } = await serveWebhook(api, 'again');
    const failed = await deliver('a');
    expect(await run('retry', failed.run)).toMatchObject({ code: 1 });
    await repair();
    const { status, text, run: redelivery } = await deliver('a');
    expect([status, text.startsWith(redelivery), await shipped()]).toEqual([200, true, 1]);
  },

  async 'a retry that names a run runs even after a redelivery'({ api, run }) {
    const { deliver, repair, shipped } = await serveWebhook(api, 'named');
    const failed = await deliver('a');
    await repair();
    await deliver('a');
    expect(await run('retry', failed.run)).toMatchObject({ code: 0 });
    expect(await shipped()).toBe(2);
  },

  async 'a refusal that drops the record of a payment is in To do'({ api }) {
    using bank = await MockBank.start();
    await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [bank.host] });
    const post = await serve(
      api,
      'refuses',
      `const headers = { 'idempotency-key': cloud.invocation.key };
      await fetch('http://${bank.host}/pay', { method: 'POST', headers, body: '1' });
      await cloud.put('paid', true);
      return { statusCode: 409 }`,
    );
    const { status, run } = await post('a');
    expect(status).toBe(409);
    expect(await read(api, `invocations/${run}`)).toMatchObject({
      needsPerson: [{ type: 'repeated-request' }],
    });
  },

  async 'runs that start together beside a refused one still overlap'({ api }) {
    const source =
      "export default async (cloud) => cloud.put('n', ((await cloud.get('n')) ?? 0) + 1)";
    await api.putFunction('together', source);
    const nodes = [{ id: 'a', function: 'together' }];
    await api.putDag('together', { nodes, edges: [], limits: [{ concurrent: 2 }] });
    await api.http.send('POST', '/api/v1/dags/together/concurrent-invocations', { count: 3 });
    expect((await api.key('n')).value).toBe(1);
  },
};
