/**
 * `npm run bench -- queries --keys 1000000`: whether a page costs more among many keys than among 1,000,
 * and what two indexes add to a write. Each pair is measured in turns, so that other load meets both alike.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { assert } from '@stormglass/core';
import type { ChildServer } from '../harness/child-server.ts';
import { startStormglass } from '../harness/servers.ts';
import { callBatch, WARM_UP_CALLS, warmUp } from '../harness/warm-up.ts';

const SMALL = 1_000;
const PUTS = 500;
const ROUNDS = 300;
const PER_CUSTOMER = 100;

const WRITE = `export default async (cloud, prefix, from, count, salt) => {
  for (let at = from; at < from + count; at++)
    await cloud.put(prefix + at, { customer: Math.floor(at / ${PER_CUSTOMER}), at: at + salt, total: salt });
}`;
const PAGE = `export default async (cloud, index, customer) =>
  (await cloud.query({ index, where: { customer }, order: 'desc', limit: 50 })).rows.length`;

const median = (all: readonly number[]): number =>
  all.toSorted((a, b) => a - b)[Math.floor(all.length / 2)] ?? Number.NaN;

type Step = (round: number) => Promise<unknown>;

async function compare(what: string, rounds: number, steps: readonly [Step, Step]): Promise<void> {
  const times = steps.map((): number[] => []);
  for (let round = 0; round < rounds; round += 1)
    for (const at of round % 2 === 0 ? [0, 1] : [1, 0]) {
      const startMs = performance.now();
      await steps[at]?.(round);
      times[at]?.push(performance.now() - startMs);
    }
  const [base = 0, other = 0] = times.map(median);
  console.log(
    `${what}: ${base.toFixed(2)} and ${other.toFixed(2)} ms, ${(other / base).toFixed(2)} times`,
  );
}

function clientOf({ url }: ChildServer) {
  const send = async (
    method: string,
    path: string,
    body?: object,
  ): Promise<Record<string, unknown>> => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${url}/api/v1${path}`, {
      method,
      ...(body && { headers, body: JSON.stringify(body) }),
    });
    const text = await response.text();
    assert(response.ok, text);
    return JSON.parse(text);
  };
  const invoke = (name: string, args: object) =>
    send('POST', `/functions/${name}/invocations`, { arguments: args });
  return {
    send,
    invoke,
    write: (prefix: string, from: number, count: number, salt = 0) =>
      invoke('write', { prefix, from, count, salt }),
    declare: async (name: string, prefix: string, fields: readonly string[]): Promise<void> => {
      await send('PUT', `/indexes/${name}`, { prefix, fields });
      while ((await send('GET', `/indexes/${name}`))['status'] !== 'ready') await sleep(20);
    },
  };
}

async function measure(
  smallServer: ChildServer,
  largeServer: ChildServer,
  keys: number,
): Promise<void> {
  const [small, large] = [clientOf(smallServer), clientOf(largeServer)];
  for (const [api, count] of [
    [small, SMALL],
    [large, keys],
  ] as const) {
    await api.send('PUT', '/functions/write', { source: WRITE });
    await api.send('PUT', '/functions/page', { source: PAGE });
    for (let from = 0; from < count; from += PUTS) await api.write('order:', from, PUTS);
  }
  const putOf =
    (api: typeof small, prefix: string): Step =>
    (round) =>
      api.write(prefix, round, 1, round + 1);
  const others = [putOf(small, 'other:'), putOf(large, 'other:')] as const;
  // The filling has warmed up only the larger server.
  await warmUp(others, { calls: WARM_UP_CALLS.heavy, clients: 8 }, (put, batch) =>
    callBatch(batch, put),
  );
  await compare('A put of another key, on two servers without indexes', ROUNDS, others);
  const startMs = performance.now();
  await large.declare('orders', 'order:', ['customer', 'at']);
  console.log(
    `The build over ${keys} keys: ${((performance.now() - startMs) / 1_000).toFixed(1)} s`,
  );
  await large.declare('totals', 'order:', ['total']);
  await compare('The same, when the second has two indexes', ROUNDS, others);
  await small.declare('orders', 'order:', ['customer', 'at']);
  const pageOf =
    (api: typeof small, count: number): Step =>
    async (round) => {
      const customer = (round * 7_919) % (count / PER_CUSTOMER);
      assert(
        (await api.invoke('page', { index: 'orders', customer }))['result'] === 50,
        'a page is full',
      );
    };
  await compare(`A page of 50 among ${SMALL} and ${keys} keys`, ROUNDS, [
    pageOf(small, SMALL),
    pageOf(large, keys),
  ]);
  await compare('A put without and with two indexes', ROUNDS, [
    putOf(large, 'other:'),
    putOf(large, 'order:'),
  ]);
  const putsOf =
    (prefix: string): Step =>
    (round) =>
      large.write(prefix, 0, PUTS, round + 1);
  await compare(`${PUTS} puts without and with two indexes`, 15, [
    putsOf('other:'),
    putsOf('order:'),
  ]);
}

export async function measureQueries(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: { keys: { type: 'string', default: '100000' } },
  });
  const keys = Number(values.keys);
  if (!(keys >= SMALL && keys % SMALL === 0)) throw new Error('--keys takes a multiple of 1000.');
  await using small = await startStormglass(undefined, { WORKERS: '1' });
  await using large = await startStormglass(undefined, { WORKERS: '1' });
  await measure(small, large, keys);
}
