/**
 * A server with a history, and a ticket shop on it, for the tests of replay, compare and reach.
 */
import { EventEmitter } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { makeTestApp, type TestApp } from './test-app.ts';
import { startTestCluster } from './test-cluster.ts';

type Method = Parameters<TestApp['send']>[0];

/** The steps that tests take on a server. Each fails the test if the server refuses it. */
export function stepsOn({ send }: Pick<TestApp, 'send'>) {
  const ok = async (method: Method, path: string, body?: unknown) => {
    const answer = await send(method, `/api/v1${path}`, body);
    if (answer.statusCode >= 300) throw new Error(answer.body);
    return answer.body === '' ? undefined : answer.json();
  };
  const functionsOf = (sources: Record<string, string>) =>
    Object.entries(sources).map(([name, source]) => ({ name, source: `export default ${source}` }));
  return {
    ok,
    functionsOf,
    define: async (sources: Record<string, string>) => {
      for (const { name, source } of functionsOf(sources))
        await ok('PUT', `/functions/${name}`, { source });
    },
    put: async (key: string, value: unknown): Promise<string> => {
      await ok('PUT', `/keys/${key}`, { value });
      return (await ok('GET', `/keys/${key}`)).etag;
    },
    /** Resolves with the run's id, also if the run fails. @param path such as `functions/hold` */
    run: async (path: string, args: unknown = {}, options: object = {}): Promise<string> => {
      const answer = await send('POST', `/api/v1/${path}/invocations`, {
        arguments: args,
        ...options,
      });
      const { invocation } = answer.json();
      if (invocation === undefined) throw new Error(answer.body);
      return invocation;
    },
    /** The verdict on one run, with these functions as the draft. */
    replay: async (id: string, sources: Record<string, string> = {}, dags: object[] = []) =>
      (
        await ok('POST', '/replays', {
          invocations: [id],
          draft: { functions: functionsOf(sources), dags },
        })
      ).runs[0],
  };
}

export async function startServerWithPast(options: Parameters<typeof makeTestApp>[0] = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-past-'));
  const server = await makeTestApp({
    cluster: await startTestCluster({ valueChanges: new EventEmitter() }),
    history: { path: join(folder, 'history.sqlite'), bytesMax: 64 * 2 ** 20 },
    ...options,
  });
  onTestFinished(async () => {
    await server[Symbol.asyncDispose]();
    await rm(folder, { recursive: true, force: true });
  });
  return { ...server, ...stepsOn(server) };
}

export const discountOf = (percent: string): string =>
  `async (base, code, cloud) => { const percent = ${percent}; return { percent, net: base * (100 - percent) / 100 }; }`;

export const STORED_DISCOUNT = "(await cloud.get('discount:' + code)) ?? 0";

/** `hold` reserves a seat, and invokes the DAG `price`. */
export async function openTicketShop({
  define,
  ok,
  put,
}: ReturnType<typeof stepsOn>): Promise<void> {
  await define({
    basePrice: "(cloud) => cloud.get('price:base')",
    applyDiscount: discountOf(STORED_DISCOUNT),
    addTax:
      "async (price, cloud) => ({ total: Math.round(price.net * (1 + await cloud.get('price:tax'))) })",
  });
  await ok('PUT', '/dags/price', {
    nodes: [
      { id: 'base', function: 'basePrice' },
      { id: 'discount', function: 'applyDiscount' },
      { id: 'tax', function: 'addTax' },
    ],
    edges: [
      { from: 'base', to: 'discount', parameter: 'base' },
      { from: 'discount', to: 'tax', parameter: 'price' },
    ],
  });
  await define({
    hold: `async (seat, code, cloud) => {
      if (await cloud.get('seat:' + seat)) throw new Error('sold');
      await cloud.put('seat:' + seat, 'held');
      const { total } = await cloud.invoke('price', { code });
      await cloud.put('order:' + seat, { seat, total });
      return { total };
    }`,
  });
  const prices = {
    'price:base': 5000,
    'price:tax': 0.19,
    'discount:EARLY': 10,
    'discount:CLUB': 25,
  };
  for (const [key, value] of Object.entries(prices)) await put(key, value);
}
